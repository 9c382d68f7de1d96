// Generates drills in which an operator replaces disks, moves replicas, resets offsets and recreates the topic, and
// compares their counts with the witnesses.

import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { partitions, topic } from './generate-drill.ts';
import { runWitnessedDrill, type Judge } from './witnessed-drill.ts';

export function generateOperatorDrill(seed: number): string {
  const random = seededRandom(seed, 'operator drill');
  const pick = <Item>(first: Item, ...others: Item[]): Item =>
    [first, ...others][random.below(others.length + 1)] ?? first;
  const broker = (): string => `broker ${1 + random.below(3)}`;
  const writeSteps = pick<() => string[]>;
  const actions = Array.from({ length: 2 + random.below(3) }, () =>
    writeSteps(
      () => [`wipe: ${pick(broker(), 'active controller', `leader of ${topic}-0`)}`],
      () => ['wipe: [broker 1, broker 2, broker 3]'],
      () => [`${pick('kill', 'stop', 'freeze')}: ${broker()}\n    as: victim`, 'wait: 1500ms', 'wipe: victim'],
      () => [
        `reassign: { of: ${pick(topic, `${topic}-1`)}, to: ${pick('[broker 3, broker 1]', '[broker 2, broker 3, broker 1]')}${pick('', ', bytesPerSecond: 50000')} }`,
        `wait: { reassigned: ${topic} }`,
      ],
      () => [`resetOffsets: { of: billing, ${pick('to: earliest', 'to: latest')} }`],
      () => ['stopMember: billing', 'wait: 500ms', 'resetOffsets: { of: billing, to: latest }', 'addMember: billing'],
      () => [`recreateTopic: ${topic}`],
    )(),
  );
  const steps = [
    'wait: { consumed: { by: billing, more: 20 } }',
    ...actions.flatMap((each) => [...each, `wait: ${500 + random.below(2000)}ms`]),
    'wait: { acknowledged: { by: checkout, more: 10 } }',
  ];
  return `name: operator-${seed}
title: Operator's actions, seed ${seed}
cluster: { controllers: ${pick(0, 0, 1, 3)}, configs: { offsets.topic.num.partitions: 1 } }
topics:
  ${topic}: { partitions: ${partitions.length}, rotateLeaders: true, configs: { min.insync.replicas: ${pick(1, 2)} } }
producers:
  checkout: { topic: ${topic}, rate: 25, keys: 60, settings: { compression.type: none } }
  hasty: { topic: ${topic}, preset: ${pick('leader-only', 'no-idempotence')}, rate: 15, keys: 60, settings: { compression.type: none } }
groups:
  billing: { topic: ${topic}, protocol: ${pick('classic', 'consumer')}, offsetReset: ${pick('earliest', 'latest')} }
steps:
${steps.map((step) => `  - ${step}`).join('\n')}
`;
}

export async function checkOperatorSeed(seed: number, judge: Judge): Promise<void> {
  const source = generateOperatorDrill(seed);
  const { verdict, writes, logs, deliveries } = await runWitnessedDrill(source, seed);
  judge('finished', verdict.failure === null, verdict.summary);
  if (verdict.failure !== null) return;
  judge('violations', verdict.violations.length === 0, verdict.violations[0] ?? '');
  const compare = (name: string, count: number | null | undefined, least: number, most = least): void =>
    judge(
      `operator: ${name}${count ? ' above 0' : ''}`,
      (count ?? least) >= least && (count ?? least) <= most,
      `${name} is ${count}, not ${least} to ${most}`,
    );
  const { measures } = verdict;
  const kept = new Set(logs.flatMap((log) => log.kept.map(({ id }) => id)));
  const acknowledged = new Set(writes.flatMap(({ isAcknowledged, ids }) => (isAcknowledged ? ids : [])));
  const missing = [...acknowledged].filter((id) => !kept.has(id));
  const lost = verdict.producers.reduce((sum, producer) => sum + producer.lost, 0);
  compare('lost or deleted', lost + (measures['deleted'] ?? 0), missing.length);
  // Only the loss of every disk may lose a record that was acknowledged with acks=all.
  if (!source.includes('wipe: [')) compare('lost with acks=all', measures['lost.checkout'], 0);
  if (!source.includes('recreateTopic')) compare('deleted', measures['deleted'], 0);
  // A consumer that stops can drop records that it has received. A later fetch proves that it has processed them.
  const processed = deliveries.filter(({ passedMs }) => passedMs !== null);
  const countRepeats = (list: typeof deliveries): number =>
    list.length - new Set(list.map(({ id, offset }) => `${id} ${offset}`)).size;
  compare('read again', measures['deliveredAgain.billing'], countRepeats(processed), countRepeats(deliveries));
  const countUnread = (list: typeof deliveries, ids: Iterable<string>): number => {
    const read = new Set(list.map(({ id }) => id));
    return [...ids].filter((id) => !read.has(id)).length;
  };
  const mostSkipped = countUnread(processed, kept) + (measures['deleted'] ? countUnread(processed, missing) : 0);
  compare(
    'skipped',
    measures['skipped.billing'],
    countUnread(deliveries, kept),
    mostSkipped + (measures['duplicated'] ?? 0),
  );
}
