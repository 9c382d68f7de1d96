/**
 * Runs all steps in order, even if some fail, and then throws the first error. This ensures that brokers are stopped
 * even when an earlier shutdown step hits a full disk.
 */
export async function runAllSteps(steps: readonly (() => unknown)[]): Promise<void> {
  const errors: unknown[] = [];
  for (const step of steps) {
    try {
      await step();
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors[0];
}
