// Checks a user's own producer configuration without a cluster. This is the folder's public interface. It does no I/O.
//
// A result never holds an address or a secret. Values are reduced to numbers as they are read, and a name is repeated
// only if it is, or resembles, the name of a producer setting.

import type {
  ProducerConfigCheckView,
  ProducerConfigInput,
  ProducerConfigProblem,
  ProducerLibrary,
} from '../../contract/producer-config-views.ts';
import type { ProducerActivityView } from '../../contract/request-views.ts';
import { ClientConfigError } from '../../serde/client-config/config-entry.ts';
import { compressionTypeFromId } from '../../wire/records/compression-type.ts';
import { assumeRelease, clientLibraries, selectRelease, type ClientLibrary } from '../common/library-table.ts';
import { producerPropertyNames, type ProducerSettings } from '../../drills/clients/producer-presets.ts';
import { removeComments } from './code-text.ts';
import { detectLibraries, isSourceCode, listMarkedLibraries, unsupportedLibrary } from './detect-library.ts';
import { doubtAt, lineAt, wayForward } from './doubt.ts';
import {
  decisiveValues,
  describeRisks,
  describeSafety,
  duplicatesAfterTimeout,
  findRisks,
  findSmallestChange,
  findTopicChange,
  listOutcomes,
  type Resolver,
} from './judge.ts';
import { libraries } from './libraries.ts';
import {
  describeSetting,
  int32Max,
  resolveSettings,
  type GivenValues,
  type Library,
  type SettingKey,
  type SettingValues,
} from './library.ts';
import { readCode } from './read-code.ts';
import { readFile } from './read-file.ts';
import { readLog } from './read-log.ts';
import { findVersion, olderReleases } from './releases.ts';
import { listEffective, type ProducerSource, type SourceSetting } from './source.ts';
import { findAllowedRelease } from './version-range.ts';
import { judgeWeakAcks } from './weak-acks.ts';
import { listFixNotes, writeFix } from './write-fix.ts';

export type ProducerConfigCheck = ProducerConfigCheckView & {
  /** The equivalent settings for Highwater's own producer. Null unless the verdict is `safe` or `unsafe`. */
  readonly given: ProducerSettings | null;
  /** The same after the fix. Null if there is no fix. It equals `given` if only the topic has to change. */
  readonly recommended: ProducerSettings | null;
};

const textLengthMax = 262_144;
const firstIdempotentKafkaPython = '2.2.0';

function cannotTell(summary: string, details: Partial<ProducerConfigCheck> = {}): ProducerConfigCheck {
  const lists = {
    risks: [],
    candidates: [],
    profiles: [],
    settings: [],
    problems: [],
    assumptions: [],
    notes: [],
    notImitated: [],
  };
  return {
    verdict: 'unknown',
    summary,
    library: null,
    profile: null,
    fix: null,
    given: null,
    recommended: null,
    ...lists,
    ...details,
  };
}

const unreadable = (message: string): ProducerConfigCheck =>
  cannotTell(message, { problems: [{ kind: 'unreadable', message, isInSummary: true }] });

/** Undoes the changes that editors and chats make. Very long runs are shortened, because they make the parsers slow. */
function cleanText(text: string): string {
  return text
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/[\u200b\ufeff]/g, '')
    .replaceAll(/^```\w*$/gm, '')
    .replaceAll(/[‘’]/g, "'")
    .replaceAll(/[“”]/g, '"')
    .replaceAll('\u00a0', ' ')
    .replaceAll(/\s{200,}|[\w.]{1000,}/g, (run) => run.slice(0, 1) + run.slice(-100));
}

const undecidable = (message: string): ProducerConfigCheck => unreadable(`${message} ${wayForward}`);

export function checkProducerConfig(input: ProducerConfigInput): ProducerConfigCheck {
  if (input.text.length > textLengthMax)
    return unreadable('The text is longer than 256 KiB. Keep only the producer’s settings.');
  const text = cleanText(input.text);
  // The text may be a configuration file, in which `/*` after the start of a line is a wildcard, as in `/api/**`.
  const withoutWildcards = text.replaceAll(/(^[ \t]*\/\*)|\/\*/gm, (_, comment?: string) => comment ?? '/ ');
  const code = removeComments(withoutWildcards).replaceAll(/^[ \t]*[!;].*/gm, '');
  const logged = readLog(text);
  const foreign = logged.length > 0 ? -1 : code.search(unsupportedLibrary);
  const weak = foreign >= 0 ? judgeWeakAcks(code) : null;
  if (weak !== null) return cannotTell(weak.summary, weak);
  if (foreign >= 0)
    return undecidable(`Line ${lineAt(code, foreign)} names a client library whose defaults Highwater does not know.`);
  const chosen = logged.length > 0 ? 'java' : input.library;
  const candidates = chosen === undefined ? detectLibraries(code, input.fileName) : [chosen];
  const [name] = candidates;
  if (name === undefined || candidates.length > 1) return judgeCandidates(input, candidates);
  const library = { name, title: libraries[name].title, release: libraries[name].release };
  const marked = logged.length > 0 ? [] : listMarkedLibraries(code);
  if (marked.length > 0 && !marked.includes(name))
    return cannotTell(`The text is not for ${library.title}. Choose its own library.`, { library, candidates: marked });
  let sources: readonly ProducerSource[];
  try {
    sources = logged.length > 0 ? logged : isSourceCode(name, code) ? [readCode(name, text)] : readFile(name, text);
  } catch (error) {
    if (!(error instanceof ClientConfigError)) throw error;
    return { ...unreadable(`The text can’t be read: ${error.message}.`), library };
  }
  // An in-memory channel has no producer, so it is no alternative to the channels that have one.
  const producers = sources.every((each) => each.isInMemory) ? sources : sources.filter((each) => !each.isInMemory);
  const signatures = producers.map((each) =>
    JSON.stringify([
      each.frameworkDefaults,
      each.problems,
      each.doubt === null,
      listEffective(each)
        .map(({ definition, value }) => [definition.key, value])
        .toSorted((one, other) => String(one).localeCompare(String(other))),
    ]),
  );
  const profiles = new Set(signatures).size > 1 ? producers.map((each) => each.name) : [];
  const source = input.profile === undefined ? producers[0] : sources.find((each) => each.name === input.profile);
  if (source === undefined)
    return cannotTell('The text has no such profile.', { library, profiles: sources.map((each) => each.name) });
  if (input.profile === undefined && profiles.length > 0)
    return cannotTell('Choose a profile, because the text configures several different producers.', {
      library,
      profiles,
    });
  const profile = input.profile ?? (source === sources[0] ? null : source.name);
  const doubt = source.problems.find(({ kind }) => kind === 'unreadable')?.message;
  if (doubt !== undefined) return { ...undecidable(doubt), library, profile, profiles };
  return { ...judgeStatedReleases(name, text, source, input.topic), candidates: [], profile, profiles };
}

/** A text that can be for several libraries has a verdict only if it can lose records whichever of them it is for. */
function judgeCandidates(input: ProducerConfigInput, candidates: readonly ProducerLibrary[]): ProducerConfigCheck {
  const checks = candidates.map((library) => checkProducerConfig({ ...input, library }));
  const losing = checks.filter(({ risks }) => risks.includes('loss'));
  const others = checks.filter((check) => !losing.includes(check));
  // No default makes up for acks=0 or acks=1, so the libraries whose syntax the text does not fit cannot change that.
  const isDecided = others.length === 0 || (losing.every(setsWeakAcks) && others.every(isUnusable));
  if (losing.length === 0 || !isDecided)
    return cannotTell('Choose the client library, because the same settings have different defaults in each.', {
      candidates,
    });
  const scope = losing.every(setsWeakAcks) ? 'any library, because acks is not “all”' : 'any of these libraries';
  const summary = `When a leader fails, records can be lost with ${scope}. Choose your library to see the fix.`;
  const fitting = losing.flatMap(({ library }) => library?.name ?? []);
  return { ...cannotTell(summary, { candidates: fitting }), verdict: 'unsafe', risks: ['loss'] };
}

const setsWeakAcks = ({ settings }: ProducerConfigCheck): boolean =>
  settings.some(({ name, value, origin }) => name === 'acks' && origin === 'given' && ['0', '1'].includes(value));

const isUnusable = ({ verdict, problems }: ProducerConfigCheck): boolean =>
  verdict === 'rejected' || problems.some(({ kind }) => kind === 'unreadable');

/**
 * Applies a range of versions in the text. Pipelines rely on the exit code, so a range changes the verdict only by
 * deciding whether an idempotent kafka-python producer has the fault of version 2. Otherwise it only refines the advice.
 */
function judgeStatedReleases(
  name: ProducerLibrary,
  text: string,
  source: ProducerSource,
  topic: ProducerConfigInput['topic'],
) {
  const judge = (version: string | null) => judgeReleases(name, { version, isCertain: true }, source, topic);
  const { fault } = clientLibraries[name];
  const allowed = fault === undefined ? null : findAllowedRelease(fault, text);
  const isCertain = allowed === null || allowed.version !== null;
  const named = judgeReleases(name, { version: findVersion(name, text), isCertain }, source, topic);
  if (allowed === null) return named;
  const ranged = judge(allowed.version);
  if (ranged.verdict === named.verdict) return ranged;
  const { verdict, given } = judge(firstIdempotentKafkaPython);
  return name === 'kafka-python' && verdict === 'unsafe' && given?.enableIdempotence === true ? ranged : named;
}

/**
 * Judges the release that the text names. Without one, the summary names a release that gets another verdict. A version
 * that is not certain selects the defaults, but does not prove that the library's fault is fixed.
 */
function judgeReleases(
  name: ProducerLibrary,
  { version, isCertain }: { readonly version: string | null; readonly isCertain: boolean },
  source: ProducerSource,
  topic: ProducerConfigInput['topic'],
) {
  const [current, older = []] = [libraries[name], olderReleases[name]];
  const client =
    version === null || !isCertain
      ? assumeRelease(clientLibraries[name])
      : selectRelease(clientLibraries[name], version);
  const judge = (library: Library) => {
    const problems = source.problems.filter(({ rejectedName = '' }) => !library.removedNames?.includes(rejectedName));
    const { title, release } = library;
    const judged = judgeProducer(name, library, client, { ...source, problems }, topic);
    return { ...judged, library: { name, title, release } };
  };
  if (version !== null) return judge(older.find(({ versions }) => versions.test(version)) ?? current);
  // A name that only older releases accept shows that the program uses one of them.
  const implied = older.find(({ removedNames }) =>
    source.problems.some(({ rejectedName = '' }) => removedNames?.includes(rejectedName)),
  );
  const result = judge(implied ?? current);
  if (result.verdict === 'unknown') return result;
  const other = [current, ...older]
    .map(judge)
    .find(({ verdict }) => verdict !== result.verdict && verdict !== 'unknown');
  if (other === undefined) return result;
  const dependence = `The verdict depends on the version: ${result.verdict} with ${result.library.release}, but ${other.verdict} with some others, such as ${other.library.release}.`;
  // An older release that is unsafe despite idempotence has the library's fault, which `requiredVersion` already reports.
  const hasUnsafeDefaults = other.verdict === 'unsafe' && other.given?.enableIdempotence !== true;
  if (current.versionExample === undefined || !hasUnsafeDefaults)
    return { ...result, summary: `${result.summary} ${dependence}` };
  const summary = `${dependence} State yours in a comment, such as “${current.versionExample}”.`;
  const { requiredVersion: _, ...unconditional }: Omit<ProducerConfigCheck, 'candidates' | 'profile' | 'profiles'> =
    result;
  return {
    ...unconditional,
    verdict: 'unknown' as const,
    summary,
    given: null,
    fix: other.fix,
    notes: other.notes,
    recommended: other.recommended,
  };
}

function describeValueProblem({
  definition,
  value,
  placeholder,
  requiredType,
}: SourceSetting): readonly ProducerConfigProblem[] {
  const { name, words = {}, range } = definition;
  if (value === 'unknown')
    return [
      {
        kind: 'placeholder',
        message: `The value of ${name} is ${placeholder ?? 'a placeholder, a variable or conditional'}, which the text does not resolve to one value.`,
      },
    ];
  if (value !== 'invalid') return [];
  if (requiredType !== undefined) return [{ kind: 'invalid', message: `${name} must be ${requiredType}.` }];
  const numbers =
    range === undefined
      ? []
      : [range[1] === Infinity ? `a number of at least ${range[0]}` : `a number from ${range[0]} to ${range[1]}`];
  const allowed = [...Object.keys(words), ...numbers].join(', ') || 'a text that is not empty';
  return [{ kind: 'invalid', message: `${name} has an invalid value. It accepts ${allowed}.` }];
}

function judgeProducer(
  name: ProducerLibrary,
  library: Library,
  client: ClientLibrary,
  source: ProducerSource,
  topic: ProducerConfigInput['topic'],
) {
  const effective = listEffective(source);
  const keysWith = (state: SourceSetting['value']) =>
    effective.flatMap(({ definition, value }) => (value === state ? definition.key : []));
  const [invalid, unknown] = [keysWith('invalid'), keysWith('unknown')];
  const given: GivenValues = new Map(
    effective.flatMap(({ definition, value }) => (typeof value === 'number' ? [[definition.key, value] as const] : [])),
  );
  const resolve: Resolver = (values) => resolveSettings(library, values, source.frameworkDefaults);
  const resolution = resolve(given);
  const hasOwnRisk =
    (given.get('acks') ?? -1) !== -1 || given.get('retries') === 0 || given.get('enableIdempotence') === 0;
  const outcomes = listOutcomes(resolve, given, unknown);
  const accepted = outcomes.filter(({ rejections }) => rejections.length === 0);
  if (accepted.length === 0 && source.mixedDoubt !== undefined) return undecidable(source.mixedDoubt.message);
  const problems = [
    ...(accepted.length > 0 ? [] : (outcomes[0]?.rejections ?? [])).map((message) => ({
      kind: 'rejected' as const,
      message,
    })),
    ...effective.flatMap(describeValueProblem),
    ...[...new Map(source.problems.map(({ kind, message }) => [message, { kind, message }])).values()],
  ];
  const refusal =
    problems.find(({ kind }) => kind === 'rejected' || kind === 'invalid') ??
    source.problems.find((each) => each.rejectedName !== undefined);
  const topicChange = findTopicChange(topic);
  const emptyId = effective.find(({ mayBeEmpty }) => mayBeEmpty === true);
  const timeout = effective.find(({ definition }) => definition.key === 'deliveryTimeoutMs');
  const doubt =
    source.doubt ??
    (timeout?.value === 'unknown' && duplicatesAfterTimeout(resolution.values)
      ? doubtAt(timeout.line, 'has an unknown timeout, and a short one can duplicate records')
      : null) ??
    (emptyId !== undefined && findRisks(resolve(new Map([...given, ['transactionalId', 0]])).values).length > 0
      ? doubtAt(emptyId.line, 'has a transactional id that may be empty, which would leave idempotence off')
      : null);
  if (doubt?.hidesDefaults === true && !hasOwnRisk) return undecidable(doubt.message);
  // A risk is certain only if it exists for every value that the unknown settings can have.
  const riskLists = accepted.map(
    ({ values }) => new Set([...(topicChange === null ? [] : (['loss'] as const)), ...findRisks(values)]),
  );
  const risks =
    refusal === undefined ? [...(riskLists[0] ?? [])].filter((risk) => riskLists.every((each) => each.has(risk))) : [];
  const verdict: ProducerConfigCheck['verdict'] =
    refusal !== undefined
      ? 'rejected'
      : risks.length > 0
        ? 'unsafe'
        : riskLists.some(({ size }) => size > 0) || doubt !== null
          ? 'unknown'
          : 'safe';
  const undecided = unknown.filter((key) => decisiveValues.has(key));
  const nameOf = (key: string): string => library.settings.find((each) => each.key === key)?.name ?? key;
  const lines = effective.flatMap(({ definition, line }) => (undecided.includes(definition.key) ? line : []));
  const unresolved = `The verdict depends on ${undecided.map(nameOf).join(' and ')}, which line ${lines[0]} does not resolve.`;
  const ignored =
    source.problems.length > 0
      ? '; some settings have no effect'
      : effective.length === 0
        ? '; the text has no delivery settings, so only the defaults were judged'
        : '';
  const summary = {
    rejected: `${library.title} refuses this configuration: ${refusal?.message}`,
    unknown: `${doubt?.message ?? unresolved} ${wayForward}`,
    unsafe: `${describeRisks(risks, undecided.includes('acks') ? null : resolution.values, topic)}${ignored}.`,
    safe: `${describeSafety(library, client, resolution.values, topic)}${ignored}.`,
  }[verdict];
  const { hasPassed, fault } = client;
  // Where the defaults differ between common releases, a fix must name the setting on which it relies.
  const relied: SettingKey = hasPassed ? 'enableIdempotence' : 'acks';
  const isSettled = given.has(relied) || given.get('enableIdempotence') === 1;
  const explicit = library.versionExample === undefined || isSettled ? [] : [relied];
  const mayUseIdempotence =
    hasPassed || resolution.values.enableIdempotence === 1 || resolution.values.transactionalId === 1;
  const smallest =
    verdict === 'safe' || (verdict === 'unknown' && doubt !== null)
      ? null
      : findSmallestChange(library, resolve, given, [...invalid, ...undecided, ...explicit], mayUseIdempotence);
  const changes = smallest?.size === 0 && topicChange === null && refusal === undefined ? null : smallest;
  const settings = library.settings.map((definition) => {
    const { key } = definition;
    const isVariable = outcomes.some(({ values }) => values[key] !== outcomes[0]?.values[key]);
    if (!invalid.includes(key) && !unknown.includes(key) && !isVariable)
      return describeSetting(definition, resolution, given.has(key));
    return {
      name: definition.name,
      value: invalid.includes(key) ? 'invalid' : 'unknown',
      origin: 'unknown' as const,
      reason: null,
    };
  });
  const condition =
    fault === undefined ? { dependsOnSending: true as const } : { requiredVersion: fault.lowestGoodVersion };
  const summarized = verdict === 'unknown' ? doubt : refusal;
  const isRunnable = (verdict === 'safe' || verdict === 'unsafe') && resolution.rejections.length === 0;
  return {
    verdict,
    summary,
    risks,
    settings,
    problems: problems.map((each) =>
      each.message === summarized?.message ? { ...each, isInSummary: true as const } : each,
    ),
    assumptions: [
      ...(topic === undefined
        ? ['The topic has 3 replicas and min.insync.replicas=2. Kafka’s default of 1 can lose acknowledged records.']
        : []),
      'Nothing outside this text changes the settings, and the program handles failed sends.',
      ...new Set(source.assumptions),
      ...library.assumptions,
    ],
    fix:
      changes === null || (source.isClosed && [...changes.keys()].some((key) => !given.has(key)))
        ? null
        : writeFix(name, source, changes, topicChange),
    notes: listFixNotes(client, changes, topicChange),
    ...(verdict === 'safe' && (!hasPassed || fault !== undefined) && condition),
    given: isRunnable ? toProducerSettings(name, resolution.values) : null,
    recommended: changes === null ? null : toProducerSettings(name, resolve(new Map([...given, ...changes])).values),
    notImitated: [
      ...library.notImitated,
      ...(resolution.values.transactionalId === 1
        ? ['Highwater’s producer runs these settings without transactions.']
        : []),
      ...(resolution.values.gaplessGuarantee === 1 ? ['Highwater’s producer has no enable.gapless.guarantee.'] : []),
      ...unknown.map((key) => `The value of ${nameOf(key)} is unknown, so Highwater’s producer uses the default.`),
      ...source.others
        .filter(({ written }) => !/serializer/i.test(written))
        .map(({ written }) => `Highwater’s producer does not apply ${written}.`),
    ],
  };
}

function toProducerSettings(name: ProducerLibrary, values: SettingValues): ProducerSettings {
  const clamp = (value: number, least = 0): number => Math.max(least, Math.min(Math.round(value), int32Max));
  const lingerMs = clamp(values.lingerMs);
  // In librdkafka and franz-go, a timeout of 0 means no limit. In sarama, a batch size of 0 does.
  const deliveryTimeoutMs = clamp(values.deliveryTimeoutMs || Infinity, lingerMs + 1);
  return {
    acks: values.acks === -1 ? 'all' : values.acks === 0 ? 0 : 1,
    enableIdempotence: values.enableIdempotence === 1,
    retries: clamp(values.retries),
    maxInFlightRequestsPerConnection: clamp(values.maxInFlightRequestsPerConnection),
    lingerMs,
    batchSize: clamp(name === 'sarama' && values.batchSize === 0 ? 1_000_000 : values.batchSize),
    compressionType: compressionTypeFromId(values.compressionType),
    deliveryTimeoutMs,
    requestTimeoutMs: clamp(Math.min(values.requestTimeoutMs, deliveryTimeoutMs - lingerMs)),
    bufferMemory: clamp(values.bufferMemory * (name === 'librdkafka' ? 1024 : 1)),
    retryBackoffMs: clamp(values.retryBackoffMs),
    // A library without a maximum waits equally long before every retry.
    retryBackoffMaxMs: clamp(values.retryBackoffMaxMs || values.retryBackoffMs),
  };
}

/** Returns how often and how quickly a library retries by default, as settings of Highwater's own producer. */
export function findDefaultRetries(
  name: ProducerLibrary,
): Pick<ProducerSettings, 'retries' | 'retryBackoffMs' | 'retryBackoffMaxMs'> {
  const { values } = resolveSettings(libraries[name], new Map(), []);
  const { retries, retryBackoffMs, retryBackoffMaxMs } = toProducerSettings(name, values);
  return { retries, retryBackoffMs, retryBackoffMaxMs };
}

/** Writes settings as a Java properties file, as a starting point for the user's own configuration. */
export function formatProducerSettings(settings: ProducerSettings): string {
  const values = new Map(Object.entries(settings));
  return Object.entries(producerPropertyNames)
    .map(([key, name]) => `${name}=${values.get(key)}\n`)
    .join('');
}

/** Writes the settings that an attached client's requests reveal. If it used several `acks`, the weakest is written. */
export function formatObservedSettings({ acks, delivery }: Pick<ProducerActivityView, 'acks' | 'delivery'>): string {
  const weakest = [0, 1, -1].find((each) => acks.includes(each));
  return [
    '# Requests reveal only these settings. Add the others that the program sets, such as retries.',
    `acks=${weakest === undefined ? '<not observed>' : weakest === -1 ? 'all' : weakest}`,
    `enable.idempotence=${delivery === null ? '<not observed>' : delivery !== 'plain' && weakest === -1}`,
    '',
  ].join('\n');
}
