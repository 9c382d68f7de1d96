// The format of a drill file: YAML, checked against this schema, from which docs/drill.schema.json is generated. Errors
// name the line and the solution. plan-drill.ts checks the names of topics and roles.

import * as v from 'valibot';
import { nearest } from '../../core/nearest.ts';
import { drillCharactersMax } from '../../contract/drill-source.ts';
import { count, duration, name, role, valueOrSettings } from './drill-values.ts';
import { faultSteps, oldFaultSteps } from './fault-steps.ts';
import { disturbSchema, programSchema } from './program-schema.ts';
import { causeKinds } from '../../contract/incident-views.ts';
import { LineCounter, parseDocument, visit, type Document } from 'yaml';

/** As Kafka takes them; the run's own name stands in front. */
const topicName = v.pipe(
  v.string(),
  v.regex(/^(?!\.{1,2}$)[A-Za-z0-9._-]{1,200}$/, 'a topic name has letters, digits, ".", "_" and "-", at most 200'),
);
const partition = v.pipe(v.string(), v.regex(/^.+-\d+$/, 'a partition is written TOPIC-N, like payments-0'));
const setting = v.union([v.string(), v.number(), v.boolean()]);

const keys = v.union([
  v.literal('none'),
  count,
  v.strictObject({
    count,
    hot: v.optional(
      v.array(v.strictObject({ key: v.string(), share: v.pipe(v.number(), v.minValue(0), v.maxValue(1)) })),
    ),
    /** Spreads each hot key over so many composite keys. */
    suffixes: v.optional(count),
  }),
]);

const topic = v.strictObject({
  partitions: v.optional(count, 1),
  replicationFactor: v.optional(count, 3),
  /** Who leads its partitions at first: `active controller`, `other voter`, `broker N`. */
  leadBy: v.optional(role),
  /** Who holds no replica of it. */
  without: v.optional(role),
  configs: v.optional(v.record(v.string(), setting), {}),
});

const producer = v.strictObject({
  topic: topicName,
  preset: v.optional(v.string(), 'durable'),
  settings: v.optional(v.record(v.string(), setting), {}),
  rate: v.optional(v.pipe(v.number(), v.minValue(1), v.maxValue(20_000)), 200),
  keys: v.optional(keys, 100),
  valueBytes: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(65_536)), 100),
  /** False: begins with a `startProducer` step. */
  atStart: v.optional(v.boolean(), true),
});

const group = v.strictObject({
  topic: topicName,
  members: v.optional(count, 1),
  /** `consumer` is KIP-848: the coordinator assigns, and its configs say when a session ends. */
  protocol: v.optional(v.picklist(['classic', 'consumer']), 'classic'),
  assignor: v.optional(v.picklist(['range', 'cooperative-sticky']), 'range'),
  sessionTimeout: v.optional(duration, '6s'),
  /** What one record costs a member: its ceiling is 1 s divided by this. */
  workPerRecord: v.optional(duration, 0),
  /** `read_committed` waits where a transaction is open. */
  isolation: v.optional(v.picklist(['read_uncommitted', 'read_committed']), 'read_uncommitted'),
  /** `auto.offset.reset`: where the group begins without a committed offset. */
  offsetReset: v.optional(v.picklist(['earliest', 'latest']), 'earliest'),
  /** Another thread does the work, while poll and auto-commit go on. */
  background: v.optional(v.boolean(), false),
  /** `max.poll.interval.ms`: a member that works longer on what one poll returned leaves its group. */
  maxPollInterval: v.optional(duration),
  /** The topic for records that the members can't handle; used from a `sendDeadLetters` step on. */
  deadLetters: v.optional(topicName),
});

/** Reads a topic and writes a copy of each record to another one. */
const copier = v.strictObject({
  from: topicName,
  to: topicName,
  mode: v.picklist(['at-most-once', 'at-least-once', 'exactly-once']),
  batch: v.optional(v.pipe(count, v.maxValue(500)), 50),
  /** `transaction.timeout.ms`: after it the coordinator aborts what is still open. */
  transactionTimeout: v.optional(duration, '60s'),
  /** False: begins with a `startCopier` step. */
  atStart: v.optional(v.boolean(), true),
});

/** Registers new versions of its schema. */
const registrar = v.strictObject({
  subject: v.pipe(v.string(), v.minLength(1), v.maxLength(200)),
  /** Versions a second. */
  rate: v.optional(v.pipe(v.number(), v.minValue(0.1), v.maxValue(100)), 5),
});

const byPartition = v.strictObject({ of: v.string(), size: v.pipe(v.number(), v.integer(), v.minValue(0)) });
const more = v.strictObject({ by: name, more: count });

const wait = v.strictObject({
  acknowledged: v.optional(more),
  consumed: v.optional(more),
  copied: v.optional(more),
  copierFenced: v.optional(name),
  registered: v.optional(more),
  refused: v.optional(v.strictObject({ by: name, error: v.optional(v.string()), more: v.optional(count, 1) })),
  failed: v.optional(more),
  /** Every record of the last second was acknowledged within this time. */
  answered: v.optional(v.strictObject({ by: name, within: duration })),
  writesResume: v.optional(name),
  writesStall: v.optional(v.strictObject({ by: name, for: duration })),
  newLeader: v.optional(partition),
  leader: v.optional(v.strictObject({ of: partition, is: role })),
  offline: v.optional(partition),
  newController: v.optional(v.boolean()),
  inSync: v.optional(byPartition),
  fenced: v.optional(role),
  unfenced: v.optional(role),
  ended: v.optional(role),
  lag: v.optional(
    v.strictObject({
      of: name,
      atLeast: v.optional(v.number()),
      atMost: v.optional(v.number()),
    }),
  ),
  groupStable: v.optional(v.strictObject({ of: name, members: count })),
  /** A journal event since the last fault, with these fields. */
  event: v.optional(v.looseObject({ kind: v.string() })),
  within: v.optional(duration),
});

/** Each step has exactly one of these, and may have `as` and `note`. */
const actions = {
  /** A condition, or a time. */
  wait: valueOrSettings(duration, wait),
  kill: role,
  stop: role,
  start: role,
  restart: role,
  pause: role,
  resume: role,
  rollingRestart: v.strictObject({ between: v.optional(wait) }),
  ...faultSteps,
  /** A message; earlier files have `hold: 10s` for `wait: 10s`. */
  hold: valueOrSettings(duration, faultSteps.hold),
  /** What `hold` has caught never arrives. */
  dropMessages: v.literal(true),
  powerLoss: role,
  heal: v.optional(v.nullable(role)),
  startProducer: name,
  stopProducer: name,
  rate: v.strictObject({ of: name, perSecond: v.pipe(v.number(), v.minValue(1), v.maxValue(20_000)) }),
  keys: v.strictObject({ of: name, keys }),
  addMember: name,
  stopMember: name,
  crashMember: name,
  hangMember: name,
  /** The next record that this group gets is one that its members can't handle: they crash, one after the other. */
  poison: name,
  sendDeadLetters: name,
  work: v.strictObject({ of: name, perRecord: duration }),
  restartClient: name,
  rollBackClient: name,
  startCopier: name,
  crashCopier: name,
  freezeCopier: name,
  thawCopier: name,
  /** Something happens to a program at one of its requests; done when it works again. */
  disturb: disturbSchema,
  killProgram: name,
  /** Done when it handles new records of every partition again. */
  programWorks: name,
  config: v.strictObject({ topic: topicName, set: v.record(v.string(), setting) }),
  /** Null: none. */
  quota: v.strictObject({ of: name, bytesPerSecond: v.nullable(count) }),
  electPreferred: partition,
  electUnclean: partition,
} as const;

const allActions = { ...actions, ...oldFaultSteps };
const optionalActions = Object.fromEntries(
  Object.entries(allActions).map(([key, schema]) => [key, v.optional(schema as v.GenericSchema)]),
) as { [Key in keyof typeof allActions]: v.OptionalSchema<(typeof allActions)[Key], undefined> };

const step = v.strictObject({ ...optionalActions, as: v.optional(name), note: v.optional(v.string()) });

/** Makes the drill an incident: its steps break something in secret, and whoever is on call finds out what. */
const incident = v.strictObject({
  cause: v.strictObject({
    kind: v.picklist(causeKinds),
    /** A role, a topic or a client, as the kind has it; several where each is right. */
    at: v.union([v.string(), v.array(v.string())]),
  }),
  /** Told afterwards: what happened and why it looked like that. */
  why: v.string(),
  /** All of them hold while the clients are well. */
  well: v.pipe(v.array(wait), v.minLength(1)),
  /** Where it stood to be read, and from when. */
  signals: v.pipe(
    v.array(
      v.strictObject({
        when: wait,
        sees: v.string(),
        screen: v.string(),
        metric: v.optional(v.string()),
        command: v.optional(v.string()),
      }),
    ),
    v.minLength(1),
  ),
  /** Steps that mend it: `drill run` takes them, and the report tells them. */
  cure: v.pipe(v.array(step), v.minLength(1)),
});

const bound = v.union([
  v.number(),
  v.strictObject({ atLeast: v.optional(v.number()), atMost: v.optional(v.number()) }),
]);

const question = v.strictObject({
  ask: v.string(),
  /** From bottom to top: each answer holds up to its bound, the last one beyond. */
  answers: v.pipe(
    v.array(v.strictObject({ say: v.string(), upTo: v.optional(v.number()) })),
    v.minLength(2),
    v.maxLength(5),
  ),
  measure: v.string(),
});

export const drillSchema = v.pipe(
  v.strictObject({
    name,
    title: v.string(),
    teaches: v.string(),
    story: v.string(),
    level: v.optional(v.picklist(['first', 'basic', 'advanced']), 'basic'),
    tags: v.optional(v.array(v.string()), []),
    cluster: v.optional(
      v.strictObject({
        brokers: v.optional(v.pipe(count, v.maxValue(9)), 3),
        profile: v.optional(v.picklist(['laptop', 'kafka']), 'laptop'),
        configs: v.optional(v.record(v.string(), setting), {}),
        /** For programs of your own that work on the cluster meanwhile; a drill with registrars has one in any case. */
        schemaRegistry: v.optional(v.boolean(), false),
      }),
      {},
    ),
    topics: v.record(topicName, topic),
    producers: v.optional(v.record(name, producer), {}),
    groups: v.optional(v.record(name, group), {}),
    copiers: v.optional(v.record(name, copier), {}),
    programs: v.optional(v.record(name, programSchema), {}),
    registrars: v.optional(v.record(name, registrar), {}),
    predict: v.optional(v.array(question), []),
    steps: v.pipe(v.array(step), v.minLength(1), v.maxLength(200)),
    incident: v.optional(incident),
    expect: v.optional(v.record(v.string(), bound), {}),
  }),
  v.title('Highwater drill'),
);

export type DrillFile = v.InferOutput<typeof drillSchema>;
export type FileStep = DrillFile['steps'][number];
export type FileWait = v.InferOutput<typeof wait>;
export type Bound = v.InferOutput<typeof bound>;

/** Without old spellings. */
export const actionNames = Object.keys(actions);
export const isActionName = (key: string): boolean => Object.hasOwn(allActions, key);

const problemsShownMax = 20;

/** The file can't be used: each problem names the line, what is wrong and the way out. */
export class DrillFileError extends Error {
  override readonly name = 'ClusterError';
  readonly code = 'BAD_DRILL';
  readonly advice = 'docs/DRILLS.md describes the format; docs/drill.schema.json gives editors completion';
  readonly problems: readonly string[];
  constructor(where: string, found: readonly string[]) {
    // One slip can break the grammar of a line several times.
    const problems = [...new Set(found)];
    const more = problems.length - problemsShownMax;
    const shown = more <= 0 ? problems : [...problems.slice(0, problemsShownMax), `… and ${more} more`];
    super(`${where} is not a valid drill file:\n${shown.map((problem) => `  ${problem}`).join('\n')}`);
    this.problems = shown;
  }
}

/** Where something stands in a drill file: `['steps', 3, 'kill']`. */
export type FilePath = readonly (string | number)[];

export type LocatedFile = {
  readonly file: DrillFile;
  /** `line N` of a path in the document. */
  at(path: FilePath): string;
};

const aliasesMax = 100;

/** Parses and checks; `where` names the file in errors. Throws DrillFileError. */
export function parseDrillFile(source: string, where: string): LocatedFile {
  if (source.length > drillCharactersMax) {
    throw new DrillFileError(where, [`it has ${source.length} characters, ${drillCharactersMax} are allowed`]);
  }
  const text = plainYaml(source);
  const lines = new LineCounter();
  const document = orRefuse(where, () =>
    parseDocument(text, { lineCounter: lines, prettyErrors: false, strict: true, logLevel: 'error', merge: true }),
  );
  const syntax = document.errors.map((error) => {
    const { line } = lines.linePos(error.pos[0]);
    return `line ${line}: ${syntaxText(error, text.split('\n').slice(line - 1, line + 1))}`;
  });
  if (syntax.length > 0) throw new DrillFileError(where, syntax);
  const at = (path: readonly (string | number)[]) => `line ${lineOf(document, lines, path)}`;
  const value = orRefuse(where, (): unknown => {
    keepDigits(document);
    return document.toJS({ maxAliasCount: aliasesMax });
  });
  const parsed = v.safeParse(drillSchema, value);
  if (parsed.success) return { file: parsed.output, at };
  throw new DrillFileError(
    where,
    parsed.issues.map((issue) => {
      const path = (issue.path ?? []).map((item) => item.key as string | number);
      return `${at(path)}: ${path.join('.') || 'the file'}${explain(issue, path)}`;
    }),
  );
}

/** In the words of whoever writes a drill, where the library has those of YAML's grammar. */
function syntaxText({ code, message }: Document['errors'][number], lines: readonly string[]): string {
  // The library's own report of nesting that it can't follow.
  if (message.includes('call stack')) return 'nested too deep';
  if (code === 'BLOCK_AS_IMPLICIT_KEY')
    return 'a text with ": " in it must be in quotes, or YAML takes it for a setting';
  if (lines.some((line) => /^ *\t/.test(line))) return 'there is a tab in the indentation: YAML takes spaces only';
  if (lines.some((line) => line.includes('\u00a0'))) return 'there is a no-break space: write a plain one';
  return message;
}

/** Without the fence of a block that was copied out of Markdown, and with line ends of today. Lines keep their numbers. */
function plainYaml(source: string): string {
  const text = source.replaceAll(/\r(?!\n)/g, '\n');
  return /^\s*```/.test(text) ? text.replace(/```.*/, '').replace(/```\s*$/, '') : text;
}

/** Kafka's longest times are beyond what a number holds exactly: 9223372036854775807 stays as it was written. */
function keepDigits(document: Document): void {
  visit(document, {
    Scalar(_, node) {
      const { value, source } = node;
      if (typeof value !== 'number' || Number.isSafeInteger(value)) return;
      if (source !== undefined && /^[-+]?\d+$/.test(source)) node.value = source;
    },
  });
}

/** The YAML library throws plain errors for an alias without an anchor, aliases without end and nesting too deep. */
function orRefuse<T>(where: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    const reason = error instanceof RangeError ? 'it is nested too deep' : String((error as Error).message);
    throw new DrillFileError(where, [reason]);
  }
}

function lineOf(document: Document, lines: LineCounter, path: readonly (string | number)[]): number {
  for (let length = path.length; length >= 0; length--) {
    const node: unknown = length === 0 ? document.contents : document.getIn(path.slice(0, length), true);
    const range = (node as { range?: readonly number[] } | null | undefined)?.range;
    if (range?.[0] !== undefined) return lines.linePos(range[0]).line;
  }
  return 1;
}

/** What follows the name of the setting. */
function explain(issue: v.BaseIssue<unknown>, path: readonly (string | number)[]): string {
  if (issue.type === 'strict_object' && issue.expected === 'never') {
    const known = settingsAt(drillSchema, path.slice(0, -1));
    const near = nearest(String(path.at(-1)), known);
    const hint = near === null ? `; there are ${known.join(', ')}` : `; did you mean "${near}"?`;
    return `: there is no such setting here${known.length === 0 ? '' : hint}`;
  }
  if (issue.type === 'check') return `: ${issue.message}`;
  if (issue.received === 'undefined') return ' is missing';
  if (path.length === 0) return ` must have the settings of a drill: ${settingsAt(drillSchema, []).join(', ')}`;
  const wanted = issue.message.startsWith('Invalid') ? `must be ${wordsOf(issue.expected)}` : issue.message;
  return `: ${wanted}, not ${issue.received === 'null' ? 'empty' : wordsOf(issue.received)}`;
}

/** Of the names that the library has for what it expects: those that a person would not use. */
function wordsOf(type: string | null): string {
  return (type ?? 'something else')
    .replace('>=', 'at least ')
    .replace('<=', 'at most ')
    .replace(/\bObject\b/g, 'settings of its own')
    .replace(/\bArray\b/g, 'a list')
    .replace(/\b(number|string|boolean)\b/g, 'a $1')
    .replace(/^\((.*)\)$/, '$1')
    .replaceAll(' | ', ' or ');
}

type AnySchema = {
  readonly entries?: Readonly<Record<string, AnySchema>>;
  readonly wrapped?: AnySchema;
  readonly item?: AnySchema;
  readonly value?: AnySchema;
  readonly options?: readonly AnySchema[];
};

/** The settings that may stand at a place of the file. */
function settingsAt(schema: unknown, path: readonly (string | number)[]): readonly string[] {
  const { entries, wrapped, item, value, options } = schema as AnySchema;
  if (wrapped !== undefined) return settingsAt(wrapped, path);
  // Of several forms that a setting may have, the one that has settings itself.
  if (Array.isArray(options))
    return options.map((each) => settingsAt(each, path)).find((each) => each.length > 0) ?? [];
  const [key, ...rest] = path;
  if (key === undefined) return Object.keys(entries ?? {});
  const next = entries?.[key] ?? item ?? value;
  return next === undefined ? [] : settingsAt(next, rest);
}
