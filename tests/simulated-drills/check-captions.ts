// Compares the caption at each stop of a replay with the witnesses. Every sentence is counted: one that no rule covers
// is reported under the kind `unchecked caption`, so that the coverage is known.

import { ReplayStageBuilder } from '../../renderer/features/stage/replay-stage.ts';
import { brokerIds, partitions, topic } from './generate-drill.ts';
import { findLostIds, type Judge, type WitnessedDrill } from './witnessed-drill.ts';

/** `atMs` is on the world's clock, and `ids` are the nodes that the sentence names before its verb. */
type Claim = { readonly atMs: number; readonly match: RegExpExecArray; readonly ids: readonly number[] };
type Rule = readonly [kind: string, pattern: RegExp, isTrue: (claim: Claim) => boolean];

const nodes = String.raw`(?:[Bb]rokers?|[Cc]ontrollers?) ([\d, and]+?)`;
const toNumber = (text = ''): number => Number(text.replaceAll(',', ''));
/** Parses `payments-1` or `2 partitions of payments`, and checks that enough partitions pass `isTrue`. */
function holdsFor(text = '', isTrue: (partition: number) => boolean): boolean {
  const named = /-(\d+)$/.exec(text)?.[1];
  return named === undefined ? partitions.filter(isTrue).length >= parseInt(text) : isTrue(Number(named));
}

function buildRules(drill: WitnessedDrill): readonly Rule[] {
  const { run, samples, writes } = drill;
  const lostIds = findLostIds(drill);
  const sampleAt = (atMs: number) => samples.find((each) => each.atMs >= atMs) ?? samples.at(-1);
  const isAlive = (id: number, atMs: number): boolean => sampleAt(atMs)?.alive.has(id) === true;
  const isAliveNear = (id: number, atMs: number, expected: boolean): boolean =>
    [-20, 1].some((shiftMs) => isAlive(id, atMs + shiftMs) === expected);
  const logEndOf = (id: number, partition: number, atMs: number): number =>
    sampleAt(atMs)?.logEnds.get(`${id} ${partition}`) ?? -1;
  const acknowledgedBetween = (fromMs: number, toMs: number) =>
    writes.filter(({ isAcknowledged, endMs }) => isAcknowledged && endMs >= fromMs && endMs <= toMs);
  const lostBy = (atMs: number): number =>
    new Set(acknowledgedBetween(0, atMs + 1).flatMap(({ ids }) => ids.filter((id) => lostIds.has(id)))).size;
  /** The brokers that the controller has made the partition's leader, each with the time of its election. */
  const electionsOf = (partition: number, atMs: number) =>
    run.events.flatMap(({ entry, monotonicMs }) =>
      entry.kind === 'partition.leaderElected' &&
      entry.topic === topic &&
      entry.partition === partition &&
      monotonicMs <= atMs + 1
        ? entry.leader
        : [],
    );
  const leaderIn = (partition: number, leaderEpoch: number): number | undefined =>
    run.events.flatMap(({ entry }) =>
      entry.kind === 'partition.leaderElected' &&
      entry.topic === topic &&
      entry.partition === partition &&
      entry.leaderEpoch === leaderEpoch
        ? entry.leader
        : [],
    )[0];
  const hasCaughtUp = (id: number, partition: number, atMs: number): boolean => {
    // Before its rejoining, the broker must have copied from another one. Its log must reach the last committed record.
    const last = acknowledgedBetween(0, atMs - 100).findLast(
      (each) => each.partition === partition && each.acks === -1 && !lostIds.has(each.ids[0] ?? ''),
    );
    const wasFollower = run.events.some(
      ({ entry, monotonicMs }) =>
        entry.kind === 'partition.isrExpanded' &&
        entry.topic === topic &&
        entry.partition === partition &&
        entry.changed.includes(id) &&
        monotonicMs <= atMs + 1 &&
        // A controller that was frozen can report a change after later elections.
        leaderIn(partition, entry.leaderEpoch) !== id,
    );
    return (
      wasFollower &&
      (!isAlive(id, atMs) ||
        logEndOf(id, partition, atMs) > (last?.offset ?? -1) ||
        (logEndOf(id, partition, atMs) >= 0 && last?.brokerId === undefined))
    );
  };
  const stepsOn = (id: number, verb: RegExp, atMs: number) =>
    run.steps.filter(
      ({ text, brokerId, startMs }) => brokerId === id && verb.test(text) && run.originMs + startMs <= atMs + 1,
    );
  const isFrozen = (id: number, atMs: number): boolean =>
    /^Freeze/.test(stepsOn(id, /^(Freeze|Resume|Kill)/, atMs).at(-1)?.text ?? '');
  const each =
    (isTrue: (id: number, atMs: number) => boolean) =>
    ({ ids, atMs }: Claim): boolean =>
      ids.every((id) => isTrue(id, atMs));
  return [
    [
      'down',
      new RegExp(
        `^${nodes}(?:, the active controller,)? (?:was killed|were killed|lost power|crashed|is down|are down)`,
      ),
      each((id, atMs) => isAliveNear(id, atMs, false)),
    ],
    [
      'starting',
      new RegExp(`^${nodes} (?:is|are) (?:starting again|sending heartbeats again|shutting down|no longer frozen)`),
      each((id, atMs) => isAliveNear(id, atMs, true)),
    ],
    ['frozen', new RegExp(`^${nodes} (?:is|are) frozen`), each(isFrozen)],
    [
      'caught up',
      new RegExp(`^${nodes} caught up and joined the ISR of (.*)\\.`),
      ({ ids, atMs, match }) => holdsFor(match[2], (partition) => ids.every((id) => hasCaughtUp(id, partition, atMs))),
    ],
    [
      'took over',
      new RegExp(`^${nodes} took over (.*?)(?: in epoch \\d+)?\\.`),
      ({ ids, atMs, match }) =>
        holdsFor(match[2], (partition) => ids.some((id) => electionsOf(partition, atMs).includes(id))),
    ],
    [
      'no leader',
      /^No (?:replica leads|in-sync replica is left to lead) (.*?)[,.]/,
      ({ atMs, match }) => holdsFor(match[1], (partition) => electionsOf(partition, atMs).at(-1) === -1),
    ],
    [
      'writing again',
      /^Producer (\w+) is (?:writing again,|now writing) to \S+ on broker (\d+)/,
      ({ atMs, match }) =>
        acknowledgedBetween(atMs - 200, atMs + 2).some(
          ({ client, brokerId }) => client === match[1] && brokerId === Number(match[2]),
        ),
    ],
    [
      'found the leader',
      /^Producer (\w+) found the new leader of \S+-(\d+), broker (\d+)/,
      ({ atMs, match }) => {
        const [partition, id] = [Number(match[2]), Number(match[3])];
        const hasWritten = writes.some(
          ({ client, brokerId, sentMs }) => client === match[1] && brokerId === id && sentMs >= atMs - 200,
        );
        // A producer may have nothing to send, or no room for another request, before the leader fails in turn.
        return hasWritten || !isAlive(id, atMs + 100) || electionsOf(partition, atMs).at(-1) === id;
      },
    ],
    [
      'blocked',
      /^Writes from (.*) are paused/,
      ({ atMs, match }) =>
        (match[1] ?? '')
          .split(' and ')
          .every((name) =>
            partitions.some(
              (partition) =>
                !acknowledgedBetween(atMs - 1000, atMs - 130).some(
                  (write) => write.client === name && write.partition === partition,
                ),
            ),
          ),
    ],
    [
      'waiting',
      /^Writes to (.*?) are waiting/,
      ({ atMs, match }) =>
        holdsFor(
          match[1],
          (partition) =>
            !acknowledgedBetween(atMs + 2, atMs + 5).some(
              (write) =>
                write.partition === partition &&
                write.acks === -1 &&
                // An election or a thaw just after the frame ends the wait, which does not refute it.
                electionsOf(partition, write.endMs - 1).length === electionsOf(partition, atMs - 1).length &&
                !isFrozen(write.brokerId, atMs - 1),
            ),
        ),
    ],
    [
      'left the ISR',
      new RegExp(`^${nodes} left the ISR of (.*)\\.`),
      ({ ids, atMs, match }) =>
        holdsFor(match[2], (partition) =>
          ids.every((id) =>
            run.events.some(
              ({ entry, monotonicMs }) =>
                entry.kind === 'partition.isrShrunk' &&
                entry.topic === topic &&
                entry.partition === partition &&
                monotonicMs <= atMs + 1 &&
                !entry.inSyncReplicas.includes(id),
            ),
          ),
        ),
    ],
    [
      'elected',
      new RegExp(`^${nodes} won a majority`),
      each((id, atMs) => isAliveNear(id, atMs, true) && !(isFrozen(id, atMs - 2) && isFrozen(id, atMs))),
    ],
    [
      'quorum lost',
      /^The quorum is lost/,
      ({ atMs }) => {
        const voterIds = run.snapshot.controllers?.map(({ id }) => id) ?? brokerIds;
        const working = voterIds.filter((id) => !isAliveNear(id, atMs, false) && !isFrozen(id, atMs));
        // A live process may be starting, stopping or cut off, which the disk does not show.
        const isChanging = run.events.some(
          ({ entry, monotonicMs }) =>
            monotonicMs <= atMs && /^(fault\.added|process\.(started|stopping))/.test(entry.kind),
        );
        return working.length < 2 || isChanging;
      },
    ],
    ['no loss', /None of them had been acknowledged|^No acknowledged record/, ({ atMs }) => lostBy(atMs) === 0],
    [
      'loss so far',
      /^(?:It lacks|The topic has lost) ([\d,]+)/,
      ({ atMs, match }) => toNumber(match[1]) <= lostBy(atMs),
    ],
    [
      'final loss',
      /^Producer “(.*)” .* lost ([\d,]+) acknowledged/,
      ({ match }) => {
        const own = new Set(
          writes.flatMap(({ client, ids }) => (client === match[1] ? ids.filter((id) => lostIds.has(id)) : [])),
        );
        const isPartial = drill.verdict.producers.some(({ unverified = 0 }) => unverified > 0);
        return isPartial ? toNumber(match[2]) <= own.size : toNumber(match[2]) === own.size;
      },
    ],
  ];
}

export function checkCaptions(drill: WitnessedDrill, judge: Judge): void {
  const { run } = drill;
  const rules = buildRules(drill);
  const replay = new ReplayStageBuilder(run);
  for (const stopMs of [...replay.stops(topic), run.elapsedMs]) {
    const { text } = replay.at(stopMs, topic).caption;
    for (const sentence of text.split(/(?<=\.) /)) {
      const rule = rules.find(([, pattern]) => pattern.test(sentence));
      const match = rule?.[1].exec(sentence);
      if (rule === undefined || !match) {
        judge('unchecked caption', true, sentence);
        continue;
      }
      const ids = (match[1]?.match(/\d+/g) ?? []).map(Number);
      judge(
        `caption: ${rule[0]}`,
        rule[2]({ atMs: run.originMs + stopMs, match, ids }),
        `at ${stopMs} ms: "${sentence}" in "${text}"`,
      );
    }
  }
}
