// A person's program as a probe or a drill runs it.

export type ProgramPlan = {
  readonly name: string;
  /** `{bootstrap}` in it is the cluster's address, also given as HIGHWATER_BOOTSTRAP. */
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly directory: string | null;
  /** The topic that it reads, and into which numbered records are written. */
  readonly from: string;
  /** Where its results are; null: only `check` knows. */
  readonly to: string | null;
  /** An expression for the id of the record that a result belongs to; null: the result's key. */
  readonly match: string | null;
  /** A command that prints the id of every result, for effects outside Kafka. */
  readonly check: readonly string[] | null;
  /** The value of the records that it is given; `{id}` and `{number}` are filled in. */
  readonly record: string;
  /** It is ready once it prints a line with these words; null: once it has handled records. */
  readonly ready: string | null;
  /** Whether it is started again when it ends by itself. */
  readonly restarts: boolean;
};

export const recordDefault = '{"id":"{id}","number":{number}}';

/** As a person writes it: what is left out is absent. */
export type ProgramInput = Pick<ProgramPlan, 'command' | 'from'> &
  Partial<{ readonly [Setting in keyof ProgramPlan]: NonNullable<ProgramPlan[Setting]> | undefined }>;

export function programPlan(name: string, input: ProgramInput): ProgramPlan {
  const { command, from, env = {}, directory = null, to = null, match = null, check = null } = input;
  const { record = recordDefault, ready = null, restarts = true } = input;
  return { name, command, env, directory, from, to, match, check, record, ready, restarts };
}

export function filledIn(text: string, values: Readonly<Record<string, string>>): string {
  return text.replace(/\{(\w+)\}/g, (whole, name: string) => values[name] ?? whole);
}
