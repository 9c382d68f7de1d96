// Finds what differed between two runs of a failure: each service's settings as the brokers saw them, the roles of the
// failing broker, and the traffic.

import type { ClientResult, Episode, StoredResult } from '../../contract/episode-views.ts';
import type { FailureRecording, FailureRun, StatedChange } from '../../contract/failure-runs.ts';
import { listServiceWrites, nameWriter } from '../../contract/service-views.ts';
import type { ProducerView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import { formatDuration, formatList, formatPeriod, plural } from '../../core/text/format.ts';
import { nameService } from '../history/service-trouble.ts';

export type RecordedRun = FailureRun & {
  readonly result: StoredResult;
  readonly recording: FailureRecording & { readonly episode: Episode };
};

export type ServiceChanges = {
  /** The changes of its producer, as phrases such as "acks 1 → all". */
  readonly seen: readonly string[];
  readonly stated: readonly StatedChange[];
  readonly hasRestarted: boolean;
  readonly nowWaitsForReplicas: boolean;
};

/** Rates and durations differ if one exceeds the other by this factor. */
const differentFactor = 1.5;

export const isRecorded = (run: FailureRun): run is RecordedRun =>
  run.result !== null && Boolean(run.recording?.episode);

/** A restarted service keeps the entry of its former process for a topic that it has not written to again. */
function listWrites({ recording }: RecordedRun, service: string): readonly ProducerView[] {
  const all = listServiceWrites(recording.snapshot).filter((each) => nameWriter(each) === service);
  const active = all.filter(({ recordsPerSecond, averagePerSecond }) => (averagePerSecond ?? recordsPerSecond) !== 0);
  return active.length > 0 ? active : all;
}

const seenSettings: Readonly<Record<string, (writes: ProducerView) => string | undefined>> = {
  acks: ({ acks }) => (acks === -1 ? 'all' : String(acks)),
  idempotence: ({ isIdempotent }) => (isIdempotent === undefined ? undefined : isIdempotent ? 'on' : 'off'),
  'request timeout': ({ timeoutMs }) => (timeoutMs === undefined ? undefined : formatPeriod(timeoutMs)),
  library: ({ software }) => software,
};

function compareSettings(before: readonly ProducerView[], now: readonly ProducerView[]): string[] {
  return Object.entries(seenSettings).flatMap(([name, read]) => {
    const [earlier, later] = [before, now].map((writes) =>
      [...new Set(writes.flatMap((each) => read(each) ?? []))].sort().join(' and '),
    );
    return earlier === '' || later === '' || earlier === later ? [] : `${name} ${earlier} → ${later}`;
  });
}

/** Returns the name of the service to which a row of a result belongs. */
export const nameRowService = ({ recording }: RecordedRun, row: StoredResult['clients'][number]): string =>
  nameService(row, recording.snapshot.services);

export function listChanges(before: RecordedRun, now: RecordedRun): ReadonlyMap<string, ServiceChanges> {
  const names = new Set([before, now].flatMap((run) => run.result.clients.map((row) => nameRowService(run, row))));
  return new Map(
    [...names].map((service): [string, ServiceChanges] => {
      const [earlier, later] = [listWrites(before, service), listWrites(now, service)];
      const [oldIds = [], newIds = []] = [before, now].map(
        ({ recording }) => recording.snapshot.services?.find(({ name }) => name === service)?.processIds,
      );
      const changes = {
        seen: compareSettings(earlier, later),
        stated: (now.repeats?.statedChanges ?? []).filter((each) => each.service === service),
        hasRestarted: oldIds.length > 0 && newIds.length > 0 && !newIds.some((id) => oldIds.includes(id)),
        nowWaitsForReplicas:
          earlier.some(({ acks }) => acks !== -1) && later.length > 0 && later.every(({ acks }) => acks === -1),
      };
      return [service, changes];
    }),
  );
}

export function describeChanges(changes: ServiceChanges | undefined, wasTested: boolean): string {
  const { seen = [], stated = [], hasRestarted = false } = changes ?? {};
  const all = [...seen, ...new Set(stated.map(({ change }) => `${change}, as you stated`))];
  if (!wasTested) all.push('not tested');
  return all.join(' · ') || (hasRestarted ? 'restarted, no change seen' : 'no change seen');
}

const differs = (one: number, other: number): boolean => Math.max(one, other) > Math.min(one, other) * differentFactor;

function describeRoles({ recording: { episode, snapshot } }: RecordedRun) {
  const failures = episode.failures.filter(({ kind }) => kind !== 'client');
  const brokerId = failures[0]?.brokerId;
  const internal = new Set(snapshot.topics.flatMap(({ topic, internal }) => (internal ? topic : [])));
  const led = snapshot.partitions.filter(({ topic, leader }) => leader === brokerId && !internal.has(topic));
  return {
    isController: snapshot.quorum.leaderId === brokerId,
    leaderships: led.length,
    topics: [...new Set(led.map(({ topic }) => topic))],
    groupIds: snapshot.groups.flatMap((each) =>
      each.coordinator === brokerId && each.members.length > 0 ? each.groupId : [],
    ),
    failureCount: failures.length,
    durationMs: Math.max(...failures.map(({ repairedAtMs }) => repairedAtMs ?? Infinity)) - episode.startMs,
  };
}

/** Whether the repetition was shorter than the first failure, so that every wait in it may be shorter for that reason. */
export function wasShorter(before: RecordedRun, now: RecordedRun): boolean {
  const [earlier, later] = [describeRoles(before).durationMs, describeRoles(now).durationMs];
  return later < earlier && differs(earlier, later);
}

const namesMax = 3;
const nameSome = (names: readonly string[]): string =>
  formatList(
    names.length > namesMax ? [...names.slice(0, namesMax - 1), `${names.length - namesMax + 1} others`] : names,
  );

/**
 * Whether a client was harmed, or was at work on a partition that lost its leader or in a group that lost its coordinator.
 * Any other client proves nothing about its settings.
 */
export function hasMetFailure(run: RecordedRun, row: ClientResult): boolean {
  const { role, name, periods = [], pauseMs, lost, duplicated, rejected, fetchedAgain, retried } = row;
  const isHarmed = [pauseMs, lost, duplicated, rejected, fetchedAgain].some((each) => (each?.least ?? 0) > 0);
  if (isHarmed || periods.length > 0 || (retried ?? 0) > 0) return true;
  if (role !== 'group') return false;
  const { episode, snapshot } = run.recording;
  const { partitions = [], coordinator, members } = snapshot.groups.find(({ groupId }) => groupId === name) ?? {};
  if (members?.length === 0) return false;
  const moved = new Set(episode.elections.map(({ of }) => of));
  return (
    partitions.some(({ topic, partition }) => moved.has(partitionName(topic, partition))) ||
    episode.failures.some(({ brokerId }) => brokerId === coordinator)
  );
}

/** Returns a sentence for the roles and one for the traffic, if they differed. */
export function describeCircumstances(before: RecordedRun, now: RecordedRun, services: readonly string[]): string[] {
  const [earlier, later] = [describeRoles(before), describeRoles(now)];
  const gained = later.groupIds.filter((id) => !earlier.groupIds.includes(id));
  const given = earlier.groupIds.filter((id) => !later.groupIds.includes(id));
  const gainedTopics = later.topics.filter((topic) => !earlier.topics.includes(topic));
  const givenTopics = earlier.topics.filter((topic) => !later.topics.includes(topic));
  const roles = [
    earlier.isController !== later.isController && `was ${later.isController ? 'also' : 'not'} the controller`,
    earlier.leaderships !== later.leaderships &&
      `led ${plural(later.leaderships, 'partition')} instead of ${earlier.leaderships}`,
    gainedTopics.length > 0 && `also led partitions of ${nameSome(gainedTopics)}`,
    givenTopics.length > 0 && `led no partition of ${nameSome(givenTopics)}`,
    gained.length > 0 && `also coordinated ${nameSome(gained)}`,
    given.length > 0 && `did not coordinate ${nameSome(given)}`,
  ].filter((each) => each !== false);
  const traffic = services.flatMap((service) => {
    const [old, current] = [before, now].map((run) => {
      const rates = listWrites(run, service).map((each) => each.averagePerSecond ?? each.recordsPerSecond);
      // A connected producer without a rate can be between two bursts.
      return rates.includes(null) || (rates.length > 0 && rates.every((rate) => rate === 0))
        ? null
        : rates.reduce((sum: number, rate) => sum + (rate ?? 0), 0);
    });
    if (typeof old !== 'number' || typeof current !== 'number' || Math.abs(old - current) < 1) return [];
    return differs(old, current)
      ? `${service} wrote ${Math.round(current)} records/s instead of ${Math.round(old)}`
      : [];
  });
  const hasDurations = Number.isFinite(earlier.durationMs) && Number.isFinite(later.durationMs);
  return [
    roles.length > 0 && `This time, the failing broker ${formatList(roles)}.`,
    later.failureCount > earlier.failureCount && 'Another failure overlapped with the repetition.',
    hasDurations &&
      differs(earlier.durationMs, later.durationMs) &&
      `The failure lasted ${formatDuration(later.durationMs)} instead of ${formatDuration(earlier.durationMs)}.`,
    traffic.length > 0 && `Just before the failure, ${formatList(traffic)}.`,
  ].filter((each) => each !== false);
}
