// The settings that shorten a wait for a replaced leader, by library. Only a change that was measured to do no harm is
// advised (`npm run campaign -- producer-fixes --part pause`). Timeouts of 5 s stall producers on slow links.

import type { ClientLibrary } from './library-table.ts';

export type PauseConditions = {
  readonly activity: 'writes' | 'reads';
  /** The library's name in ApiVersions. KafkaJS sends none. */
  readonly software: string | undefined;
  /** The title of the library, which can also be known from the client id or the assignor. */
  readonly library?: ClientLibrary['title'];
  /** The service's script, jar or executable, if it is known. */
  readonly program?: string | null | undefined;
  /** The changes that the user has reported for this client, such as `metadata.max.age.ms=5000`. */
  readonly statedChanges?: readonly string[];
  /** Whether the partitions that the client used had more than one leader. */
  readonly hasSeveralLeaders: boolean;
  /** A frozen leader holds requests. One that is cut off from the other brokers keeps responding to fetches. */
  readonly isLeaderFrozen: boolean;
  /** These describe a producer. */
  readonly acks?: number | undefined;
  readonly isIdempotent?: boolean | undefined;
  readonly timeoutMs?: number | undefined;
};

export type PauseSetting = { readonly name: string; readonly value: string };

export type PauseAdvice =
  | {
      readonly kind: 'settings';
      readonly settings: readonly PauseSetting[];
      /** Whether the brokers can see the change in the client's requests. */
      readonly isVisible: boolean;
      readonly effect: string;
      readonly price: string;
    }
  /** `needsSafeProducer` is set if the producer's own fix, which is acks=all with idempotence, must come first. */
  | {
      readonly kind: 'none';
      readonly reason: string;
      readonly needsSafeProducer?: true;
      /** Set if the client is known to have the setting that would be advised. */
      readonly isInPlace?: true;
    };

const advisedTimeoutMs = 10_000;
const requestTimeout = { name: 'request.timeout.ms', value: String(advisedTimeoutMs) };
const refreshIntervalMs = '5000';
const promise = 'The wait then usually ends within about 10 s.';
const refreshPrice = 'The client sends a metadata request every 5 s.';

const none = (reason: string): PauseAdvice => ({ kind: 'none', reason });
const inPlace = (reason: string): PauseAdvice => ({ kind: 'none', reason, isInPlace: true });
const fixFirst = (reason: string): PauseAdvice => ({ kind: 'none', reason, needsSafeProducer: true });

function adviseLibrdkafka({ activity, software, hasSeveralLeaders, isIdempotent }: PauseConditions): PauseAdvice {
  if (!hasSeveralLeaders)
    return none(
      'All its partitions had one leader, so librdkafka asked no other broker for metadata. A shorter refresh helps only if the partitions have several leaders, and a shorter socket timeout can stall the client on a slow link.',
    );
  if (activity === 'writes' && isIdempotent !== true)
    return fixFirst(
      'Without idempotence, a producer with a shorter metadata refresh wrote duplicates under load. Turn on enable.idempotence first.',
    );
  const isDotNet = software?.includes('dotnet') === true;
  const name = isDotNet ? 'TopicMetadataRefreshIntervalMs' : 'topic.metadata.refresh.interval.ms';
  const risk =
    ' In one of two tests with a frozen coordinator, such a consumer lost its partition, which the default did not.';
  return {
    kind: 'settings',
    settings: [{ name, value: refreshIntervalMs }],
    isVisible: false,
    effect: `librdkafka then learns of the new leader from another broker. ${promise}`,
    price: refreshPrice + (activity === 'reads' ? risk : ''),
  };
}

function adviseJavaConsumer({ hasSeveralLeaders, isLeaderFrozen }: PauseConditions): PauseAdvice {
  if (isLeaderFrozen)
    return none(
      'It waited for its request timeout. A timeout of 10 s shortens that wait, but stopped a consumer with a backlog on a slow link. A shorter metadata refresh alone does not help reliably.',
    );
  if (!hasSeveralLeaders)
    return none(
      'All its partitions had one leader, which kept responding while it was cut off. No tested setting ended such a wait.',
    );
  return {
    kind: 'settings',
    settings: [{ name: 'metadata.max.age.ms', value: refreshIntervalMs }],
    isVisible: false,
    effect: `The consumer then asks for the leaders more often. ${promise}`,
    price: refreshPrice,
  };
}

function adviseJavaProducer({ isIdempotent, timeoutMs = Infinity }: PauseConditions): PauseAdvice {
  if (isIdempotent !== true)
    return fixFirst(
      'Without idempotence, a shorter request timeout writes duplicates. Turn on enable.idempotence first.',
    );
  if (timeoutMs <= advisedTimeoutMs)
    return inPlace('Its request timeout is already 10 s or less. A shorter one can stall a producer on a slow link.');
  return {
    kind: 'settings',
    settings: [requestTimeout],
    isVisible: true,
    effect: 'The producer then gives up on the old leader sooner. The wait usually ends within 10 to 20 s.',
    price:
      'A request that takes longer than 10 s is sent again, which idempotence makes safe. Keep delivery.timeout.ms as it is.',
  };
}

function adviseUntested({ software, library, program, activity }: PauseConditions): PauseAdvice {
  const harm = 'in Highwater’s own tests, shorter timeouts made a producer fail sends and lose records.';
  if (library === 'KafkaJS' && activity === 'writes') return none(`Keep the settings of KafkaJS: ${harm}`);
  const name = library?.replace(/^Probably (.*)/, '$1, which it probably uses') ?? software;
  if (name !== undefined) return none(`No setting has been tested for ${name}.`);
  const isJavaScript = activity === 'writes' && /\.[cm]?[jt]s$/.test(program ?? '');
  const unknown = 'The brokers did not see its library';
  return none(
    isJavaScript ? `${unknown}. If it is KafkaJS, keep its settings: ${harm}` : `${unknown}, so no setting is advised.`,
  );
}

function adviseLibrary(conditions: PauseConditions): PauseAdvice {
  const { activity, software, acks } = conditions;
  if (activity === 'writes' && acks !== -1)
    return fixFirst('It writes without acks=all, so a failover can also lose its records. Fix that first.');
  if (/rdkafka|confluent-kafka/.test(software ?? '')) return adviseLibrdkafka(conditions);
  if (software === 'apache-kafka-java')
    return activity === 'writes' ? adviseJavaProducer(conditions) : adviseJavaConsumer(conditions);
  if (software === 'kgo') return none('No tested setting shortened this wait for franz-go.');
  return adviseUntested(conditions);
}

export function advisePause(conditions: PauseConditions): PauseAdvice {
  const advice = adviseLibrary(conditions);
  if (advice.kind === 'none') return advice;
  const change = formatSettings(advice.settings).join(' and ');
  return conditions.statedChanges?.includes(change) === true
    ? inPlace(`It already has ${change}, as you stated. No other setting is advised.`)
    : advice;
}

export const formatSettings = (settings: readonly PauseSetting[]): readonly string[] =>
  settings.map(({ name, value }) => `${name}=${value}`);
