// Describes how a user's program is run and checked during fault-injection tests.

import { compileValueExpression } from '../../records/io/filter-expression.ts';
import type { RecordIdKind } from '../../contract/program-settings.ts';
import { errorMessage } from '../../core/error-message.ts';

export type ProgramPlan = {
  readonly name: string;
  /** The program and its arguments. See placeholders.ts for the placeholders in commands and in `env`. */
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Further variables by name. Their values are those of `service` in the project `file`, or else of the shell. */
  readonly variables: readonly string[];
  /** The declared service that the program is. */
  readonly service: string | null;
  /** The working directory of all commands. Relative paths in `file` and `schema` are resolved against it. */
  readonly directory: string | null;
  /**
   * The input topics of the program under test, to which numbered test records are written. Empty if the records are
   * delivered by the `send` command instead.
   */
  readonly inputs: readonly string[];
  /**
   * The topics to which the program writes its output. Empty if it writes only to another system, which the `check`
   * command queries.
   */
  readonly outputs: readonly string[];
  /** The first of `inputs`, or an empty string if there is none. */
  readonly from: string;
  /** The first output topic, or null if there is none. */
  readonly to: string | null;
  /**
   * An expression, such as `value.orderId`, that is evaluated on each output record. It yields the id of the input
   * record that caused that output. Null to use the record key.
   */
  readonly match: string | null;
  /** For a program that writes outside Kafka: a command that prints the ids of all records that it has processed. */
  readonly check: readonly string[] | null;
  /** A command that exits with 0 if the program's results match the inputs in the file `{inputs}`. */
  readonly verify: readonly string[] | null;
  /** A command that runs once before the program starts, for example to clear a database. */
  readonly reset: readonly string[] | null;
  /**
   * For a program without an input topic: a command that passes one record to the program. Exit code 0 acknowledges the
   * record.
   */
  readonly send: readonly string[] | null;
  /** The template for record values. If there is a schema, fields that the template omits get generated values. */
  readonly record: string;
  /** The template for record keys. */
  readonly key: string;
  /** Templates for record headers, by header name. */
  readonly headers: Readonly<Record<string, string>>;
  readonly ids: RecordIdKind;
  /** The path of the Avro, Protobuf or JSON Schema file used to encode record values for all input topics. */
  readonly schema: string | null;
  /** The Protobuf message type in `schema`, or null for the first one. */
  readonly message: string | null;
  /**
   * The path of a Highwater project file. Its topics, schemas and seed records are created before the program starts.
   * The input and output topics are not seeded.
   */
  readonly file: string | null;
  /** The first broker's port, or null to use a free port. */
  readonly port: number | null;
  /** The schema registry's port, or null to use a free port. */
  readonly registryPort: number | null;
  /** If not null, no input records are written until the program prints this text. */
  readonly ready: string | null;
  /** Whether the program is restarted when it exits on its own. */
  readonly restarts: boolean;
};

export const defaultRecordTemplate = '{"id":"{id}","number":{number}}';
export const defaultKeyTemplate = '{id}';

type Topics = string | readonly string[];
type PlainSetting = Exclude<keyof ProgramPlan, 'name' | 'command' | 'from' | 'to' | 'inputs' | 'outputs'>;

/** A program's settings as the user gives them, before defaults are filled in. */
export type ProgramUnderTestSettings = {
  readonly command: readonly string[];
  readonly from?: Topics | undefined;
  readonly to?: Topics | null | undefined;
} & { readonly [Setting in PlainSetting]?: ProgramPlan[Setting] | undefined };

export function createProgramPlan(name: string, settings: ProgramUnderTestSettings): ProgramPlan {
  const inputs = [...new Set([settings.from ?? []].flat())];
  const outputs = [...new Set([settings.to ?? []].flat())];
  return {
    name,
    command: settings.command,
    env: settings.env ?? {},
    variables: settings.variables ?? [],
    service: settings.service ?? null,
    directory: settings.directory ?? null,
    inputs,
    outputs,
    from: inputs[0] ?? '',
    to: outputs[0] ?? null,
    match: settings.match ?? null,
    check: settings.check ?? null,
    verify: settings.verify ?? null,
    reset: settings.reset ?? null,
    send: settings.send ?? null,
    record: settings.record ?? defaultRecordTemplate,
    key: settings.key ?? defaultKeyTemplate,
    headers: settings.headers ?? {},
    ids: settings.ids ?? 'text',
    schema: settings.schema ?? null,
    message: settings.message ?? null,
    file: settings.file ?? null,
    port: settings.port ?? null,
    registryPort: settings.registryPort ?? null,
    ready: settings.ready ?? null,
    restarts: settings.restarts ?? true,
  };
}

/**
 * Whether each input record is followed to results that carry its id. With `verify`, the output topics need no ids, so
 * they are searched for ids only if `match` is given.
 */
export function countsIds({ outputs, match, check, verify }: ProgramPlan): boolean {
  return check !== null || (outputs.length > 0 && (verify === null || match !== null));
}

/**
 * Uses the broker's timestamps, so that write times do not depend on the program. The inputs of a `verify` command keep
 * their own, which its file lists.
 */
export function chooseTopicConfigs({ inputs, verify }: ProgramPlan, topic: string): Readonly<Record<string, string>> {
  return { 'message.timestamp.type': verify !== null && inputs.includes(topic) ? 'CreateTime' : 'LogAppendTime' };
}

/** Whether every input record has a key of its own, so that compaction removes none of them. */
export function hasUniqueKeys({ key }: Pick<ProgramPlan, 'key'>): boolean {
  return key.includes('{id}');
}

export function hasInput({ inputs, send }: ProgramPlan): boolean {
  return inputs.length > 0 || send !== null;
}

/**
 * Converts a plan back to the settings that are written under `programs` in a drill's YAML file. Default values and the
 * cluster's port are omitted.
 */
export function toDrillFileProgramSettings(plan: ProgramPlan): Readonly<Record<string, unknown>> {
  const topics = (names: readonly string[]): Topics | undefined => (names.length > 1 ? names : names[0]);
  const defaults = new Map(Object.entries(createProgramPlan(plan.name, { command: [] })));
  const entry = { ...plan, from: topics(plan.inputs), to: topics(plan.outputs) };
  const isWritten = ([setting, value]: [string, unknown]): boolean =>
    !['inputs', 'outputs', 'port'].includes(setting) &&
    value !== undefined &&
    JSON.stringify(value) !== JSON.stringify(defaults.get(setting));
  return Object.fromEntries(Object.entries(entry).filter(isWritten));
}

export type ProgramSettingName = Exclude<keyof ProgramUnderTestSettings, 'command'>;
export type ProgramSettingProblem = {
  readonly code: string;
  readonly setting: ProgramSettingName;
  readonly message: string;
};

/**
 * Finds settings that are missing, invalid or contradictory. `nameOf` returns the label to use for a setting in
 * messages, such as its command-line flag. A drill may run a program without judging it, which a probe cannot.
 */
export function findPlanProblems(
  plan: ProgramPlan,
  nameOf: (setting: ProgramSettingName) => string,
  { mustJudge = true } = {},
): readonly ProgramSettingProblem[] {
  const { inputs, outputs, send, check, verify, schema, message, match } = plan;
  const problems: ProgramSettingProblem[] = [];
  const add = (code: string, setting: ProgramSettingName, text: string): void =>
    void problems.push({ code, setting, message: text });
  const isJudged = outputs.length > 0 || check !== null || verify !== null;
  if (!hasInput(plan) && (mustJudge || isJudged)) {
    add('NO_INPUT', 'from', `a program needs ${nameOf('from')} or ${nameOf('send')}`);
  }
  if (inputs.length > 0 && send !== null) {
    add('TWO_INPUTS', 'send', `${nameOf('from')} and ${nameOf('send')} cannot be used together`);
  }
  if (mustJudge && !isJudged) {
    add('NO_RESULTS', 'to', `a program needs ${nameOf('to')}, ${nameOf('check')} or ${nameOf('verify')}`);
  }
  if (outputs.some((topic) => inputs.includes(topic))) {
    add('SAME_TOPIC', 'to', `${nameOf('from')} and ${nameOf('to')} must be different topics`);
  }
  if (send !== null && schema !== null) add('NO_INPUT', 'schema', `${nameOf('schema')} needs ${nameOf('from')}`);
  if (send !== null && Object.keys(plan.headers).length > 0) {
    add('NO_INPUT', 'headers', `${nameOf('headers')} needs ${nameOf('from')}`);
  }
  if (message !== null && schema === null)
    add('NO_SCHEMA', 'message', `${nameOf('message')} needs ${nameOf('schema')}`);
  try {
    if (match !== null) compileValueExpression(match);
  } catch (error) {
    add('BAD_FILTER', 'match', `${nameOf('match')}: ${errorMessage(error)}`);
  }
  return problems;
}

/**
 * Matches Kafka Streams changelogs and topics that start with an underscore, such as `_schemas`. They are not searched
 * for the output of the program under test, unless they are configured as output topics.
 */
export const isStateTopic = (topic: string): boolean => /^_|-changelog$/.test(topic);
