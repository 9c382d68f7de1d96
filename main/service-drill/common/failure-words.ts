// Names the failures of a drill of the user's services, and estimates how long they take.

import type { FailureKind, PlannedFailure, ServiceDrill } from '../../contract/service-drill.ts';
import { formatList, plural } from '../../core/text/format.ts';

type KindWords = {
  readonly title: string;
  /** A noun phrase. */
  readonly noun: string;
  /** The state of the brokers during the failure. */
  readonly state: string;
  /** A predicate for a coordinator that had this failure. */
  readonly event: string;
};

export const kindWords: Readonly<Record<FailureKind, KindWords>> = {
  restart: { title: 'Rolling restart', noun: 'a rolling restart', state: 'stopped for a restart', event: 'restarted' },
  crash: { title: 'A broker crashes', noun: 'a crash', state: 'down after a crash', event: 'crashed' },
  cut: { title: 'A network cut', noun: 'a network cut', state: 'cut off from the other brokers', event: 'was cut off' },
  freeze: { title: 'A broker freezes', noun: 'a freeze', state: 'frozen', event: 'froze' },
  rack: { title: 'A rack is lost', noun: 'the loss of a rack', state: 'down with their rack', event: 'crashed' },
};

/** The usual time from one failure to the next. A service that takes long to come back adds to it. */
const failureMs = { laptop: 27_000, kafka: 38_000 };

export function nameBrokers(brokerIds: readonly number[]): string {
  const ids = [...new Set(brokerIds)].sort((one, other) => one - other);
  return `${ids.length === 1 ? 'broker' : 'brokers'} ${formatList(ids)}`;
}

/** Returns a phrase such as "a crash of broker 2". */
export const nameFailure = ({ kind, brokerIds }: PlannedFailure): string =>
  `${kind === 'restart' ? 'a restart' : kind === 'rack' ? 'the loss' : kindWords[kind].noun} of ${nameBrokers(brokerIds)}`;

/** Returns the time that is left, such as "about 4 minutes". */
export function describeTimeLeft({ upcoming, failures, profile }: ServiceDrill): string {
  const count = upcoming.length + (failures.at(-1)?.state === 'running' ? 0.5 : 0);
  const minutes = Math.round((count * failureMs[profile]) / 60_000);
  if (minutes === 0) return 'less than a minute';
  return minutes === 1 ? 'about a minute' : `about ${plural(minutes, 'minute')}`;
}

export const describeProfile = ({ profile }: ServiceDrill): string =>
  profile === 'kafka'
    ? 'The brokers had Kafka’s default timeouts.'
    : 'The brokers had short timeouts, and Kafka’s defaults give longer waits.';
