// Generates docs/reports/kafka-opens.md from the outcomes of a run.

import { measuredWith } from '../../support/reports.ts';
import { countsTable, type Handover } from './counts.ts';
import { stages } from './stages.ts';

export type Outcome = {
  /** The name of the stage. */
  readonly name: string;
  readonly problems: readonly string[];
  readonly handovers: readonly Handover[];
};

/** Renders the page. If a stage has several outcomes, the last one is used. */
export function page(outcomes: readonly Outcome[]): string {
  const last = new Map(outcomes.map((each) => [each.name, each]));
  const known = stages.flatMap(({ name, title }) => {
    const outcome = last.get(name);
    return outcome === undefined ? [] : [{ ...outcome, title }];
  });
  const rows = known.map(
    ({ title, problems }) =>
      `| ${title} | ${problems.length === 0 ? 'holds' : `**fails**: ${problems.length} findings`} |`,
  );
  const findings = known.flatMap(({ title, problems }) =>
    problems.length === 0 ? [] : [`**${title}**`, '', ...problems.slice(0, 20).map((line) => `- ${line}`), ''],
  );
  const handovers = known.flatMap((each) => each.handovers);
  return `${[
    '# Directories and clusters shared with Apache Kafka 4.3.1',
    '',
    `${measuredWith('npm run kafka-opens -- --kafka-libs DIR --write-docs')} It needs Java 17 and the jars of Apache Kafka 4.3.1.`,
    'Three nodes, rolling node by node or all at once, same node ids, ports and directories.',
    '',
    '| what | |',
    '| --- | --- |',
    ...rows,
    '',
    ...(handovers.length === 0 ? [] : ['Records in each topic, before and after the directories changed hands:', '']),
    ...(handovers.length === 0 ? [] : [...countsTable(handovers), '']),
    'Compared before and after: cluster id, topics with their ids, replicas and settings, cluster-wide settings, start,',
    'end and last stable offset of each partition, the bytes of all its batches (SHA-256), the producers it knows, and',
    'the offsets of two groups, one of them committed inside a transaction. The contents: all five codecs, an idempotent',
    'producer, a compacted topic, server timestamps, deleted records, a deleted topic, a committed and an aborted',
    'transaction. After each change the producer sends its last batch again (answered with the old offset), leaves a gap',
    '(refused) and goes on. `DumpLogSegments` reads every file of every node, the metadata log and its snapshots, group',
    'offsets and transaction state with their decoders; Kafka’s metadata shell finds the topics in the metadata log and in',
    'its snapshots (needs the jar of `kafka-shell`, which the server does without).',
    '',
    'Where it stands, exactly: in the exchange each node catches up, votes, and leads the partitions that it is preferred',
    'for, with three Kafka nodes in the middle; one producer writes between the steps. Of the compacted topic only ends,',
    'settings and producers are compared, since either cleaner may run. After a kill, the zeros that are kept ahead in',
    'indexes are taken for entries, of Kafka’s own files as of ours. Under kills, one and then two of three nodes are',
    'Kafka’s; each node is killed once and the active controller twice, a producer per partition sends on until it is',
    'answered, and at the end every record stands at the offset that was acknowledged, once, and the replicas of both',
    'products hold the same bytes.',
    '',
    'Dynamic voters (KIP-853): ours raises kraft.version from 0 to 1; in the place of one of ours, on its directory, Kafka',
    'follows as an observer, votes after AddRaftVoter to ours, becomes the only voter and leads ours; ours vote again after',
    'AddRaftVoter to Kafka, which is then voted out while it leads, joins again by itself (controller.quorum.auto.join.enable),',
    'and makes room for ours. Topics, records and offsets are compared before and after.',
    '',
    'Answer by answer (`npm run differ`, `tests/compatibility/answers`): more than three thousand requests, valid and not, in',
    'every version, are answered field by field as a Kafka node answered them; `npm test` holds that. What is meant to differ',
    'stands there with its reason.',
    '',
    'Not tried: a fresh node of Kafka (`--no-initial-controllers`) in a quorum of ours, voters of both under SIGKILL, several',
    'log directories, KIP-848 and share groups, hours of traffic.',
    '',
    ...(findings.length === 0 ? [] : ['## Findings', '', ...findings]),
  ].join('\n')}`;
}
