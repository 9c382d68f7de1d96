// Returns the message of any thrown value. The module does no I/O.

export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
