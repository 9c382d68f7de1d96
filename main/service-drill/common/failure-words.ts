// Names the failures of a drill of the user's services, and estimates how long they take.

import {
  isRestart,
  isRestartKind,
  type FailureKind,
  type PlannedFailure,
  type ServiceDrill,
} from '../../contract/service-drill.ts';
import { formatList, plural } from '../../core/text/format.ts';

type KindWords = {
  readonly title: string;
  /** A noun phrase. */
  readonly noun: string;
  /** The state of its targets during the failure. */
  readonly state: string;
  /** A predicate for a coordinator that had this failure. */
  readonly event: string;
};

export const kindWords: Readonly<Record<FailureKind, KindWords>> = {
  restart: { title: 'Rolling restart', noun: 'a rolling restart', state: 'stopped for a restart', event: 'restarted' },
  crash: { title: 'Crash', noun: 'a crash', state: 'down after a crash', event: 'crashed' },
  cut: { title: 'Network cut', noun: 'a network cut', state: 'cut off from the other brokers', event: 'was cut off' },
  freeze: { title: 'Freeze', noun: 'a freeze', state: 'frozen', event: 'froze' },
  rack: { title: 'Loss of a rack', noun: 'the loss of a rack', state: 'down with their rack', event: 'crashed' },
  deploy: { title: 'Deploy', noun: 'a deploy', state: 'being restarted, as in a deploy', event: 'restarted' },
  kill: { title: 'Crash', noun: 'a crash of its own', state: 'being killed, as in a crash', event: 'crashed' },
};

/** Returns a title that needs no heading above it, because both a broker and a service can crash. */
export const nameKind = (kind: FailureKind): string => (kind === 'kill' ? 'Service crash' : kindWords[kind].title);

/** Completes a sentence such as "It loses records". */
export const nameOccasion = (kind: FailureKind): string =>
  kind === 'deploy' ? 'in a deploy' : kind === 'kill' ? 'in a crash of the service' : 'when a broker fails';

/** The time from one failure to the next, including the recovery, until drills of this cluster have measured it. */
const assumedFailureMs = { laptop: 30_000, kafka: 40_000 };
const assumedRestartMs = 15_000;
/** The wait for the services before the first failure, and the comparison after the last. */
const overheadMs = { start: 12_000, end: 5000 };
/** The earlier figure counts as this many failures, so that one slow recovery does not multiply the estimate. */
const earlierWeight = 3;

export function nameBrokers(brokerIds: readonly number[]): string {
  const ids = [...new Set(brokerIds)].sort((one, other) => one - other);
  return `${ids.length === 1 ? 'broker' : 'brokers'} ${formatList(ids)}`;
}

const servicesNamedMax = 4;

export function nameTargets(failure: PlannedFailure): string {
  if (!isRestart(failure)) return nameBrokers(failure.brokerIds);
  const { serviceNames } = failure;
  return serviceNames.length > servicesNamedMax ? plural(serviceNames.length, 'service') : formatList(serviceNames);
}

/** Returns a phrase such as "a crash of broker 2". Where a sentence is about one service, its restart is just "a deploy". */
export function nameFailure(failure: PlannedFailure): string {
  const { kind } = failure;
  if (isRestartKind(kind)) return kindWords[kind].noun;
  return `${kind === 'restart' ? 'a restart' : kind === 'rack' ? 'the loss' : kindWords[kind].noun} of ${nameTargets(failure)}`;
}

const listDurations = ({ failures }: ServiceDrill, ofRestarts = false): number[] =>
  failures.flatMap((each) => (isRestart(each) === ofRestarts ? (each.durationMs ?? []) : []));
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Returns the mean duration of a drill's failures of brokers, or undefined if none has been measured. */
export function measureUsualFailureMs(drill: ServiceDrill): number | undefined {
  const durations = listDurations(drill);
  return durations.length === 0 ? undefined : Math.round(sum(durations) / durations.length);
}

/** Returns the time that is left, such as "about 4 minutes". */
export function describeTimeLeft(drill: ServiceDrill): string {
  const { upcoming, failures, profile, usualFailureMs = assumedFailureMs[profile] } = drill;
  const estimate = (failure: PlannedFailure): number => {
    const durations = listDurations(drill, isRestart(failure));
    const earlierMs = isRestart(failure) ? assumedRestartMs : usualFailureMs;
    return (earlierWeight * earlierMs + sum(durations)) / (earlierWeight + durations.length);
  };
  const left = [...failures.filter(({ state }) => state === 'running'), ...upcoming];
  const leftMs = (failures.length === 0 ? overheadMs.start : 0) + sum(left.map(estimate)) + overheadMs.end;
  const minutes = Math.round(leftMs / 60_000);
  if (minutes === 0) return 'less than a minute';
  return minutes === 1 ? 'about a minute' : `about ${plural(minutes, 'minute')}`;
}

export const describeProfile = ({ profile }: ServiceDrill): string =>
  profile === 'kafka'
    ? 'The brokers had Kafka’s default timeouts.'
    : 'The brokers had short timeouts, and Kafka’s defaults give longer waits.';
