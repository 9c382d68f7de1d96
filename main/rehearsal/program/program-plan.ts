// Describes how a probe or a drill runs a user's program.

export type ProgramPlan = {
  readonly name: string;
  /** `{bootstrap}` is replaced by the cluster's address, which is also set as HIGHWATER_BOOTSTRAP. */
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly directory: string | null;
  /** The input topic, to which numbered records are written. */
  readonly from: string;
  /** The output topic, or null if results are available only through `check`. */
  readonly to: string | null;
  /** An expression that extracts the input record's id from a result, or null to use the key. */
  readonly match: string | null;
  /** A command that prints the id of every result, for effects outside Kafka. */
  readonly check: readonly string[] | null;
  /** The template for record values, in which `{id}` and `{number}` are replaced. */
  readonly record: string;
  /** The program is ready once it prints this text. If null, it is ready once it has processed records. */
  readonly ready: string | null;
  /** Whether the program is restarted when it exits on its own. */
  readonly restarts: boolean;
};

export const defaultRecordTemplate = '{"id":"{id}","number":{number}}';

/** A program's settings as the user gives them, with the optional ones omitted. */
export type ProgramSettings = Pick<ProgramPlan, 'command' | 'from'> &
  Partial<{ readonly [Setting in keyof ProgramPlan]: NonNullable<ProgramPlan[Setting]> | undefined }>;

export function createProgramPlan(name: string, input: ProgramSettings): ProgramPlan {
  const { command, from, env = {}, directory = null, to = null, match = null, check = null } = input;
  const { record = defaultRecordTemplate, ready = null, restarts = true } = input;
  return { name, command, env, directory, from, to, match, check, record, ready, restarts };
}

export function fillPlaceholders(text: string, values: Readonly<Record<string, string>>): string {
  return text.replace(/\{(\w+)\}/g, (whole, name: string) => values[name] ?? whole);
}
