// Tests `highwater quorum` on real processes while a producer writes with acks=all: kraft.version is upgraded, the
// leader is removed from the voters, the quorum runs with two voters, and the node is added back. No acknowledged
// record may be lost, duplicated or reordered.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { runHighwaterCli, TestCluster } from '../../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';

type Node = {
  readonly id: number;
  readonly role: string;
  readonly directoryId: string | null;
  readonly lag: number | null;
};
type QuorumStatus = {
  readonly leader: number;
  readonly kraftVersion: number;
  readonly voters: readonly Node[];
  readonly observers: readonly Node[];
};

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral');
});

afterAll(async () => {
  await cluster.down();
});

const quorum = (...args: string[]) => runHighwaterCli('quorum', ...args, '--data', cluster.ready.dataDir);

async function runQuorumOk(...args: string[]): Promise<void> {
  expect(await quorum(...args)).toMatchObject({ code: 0, stderr: '' });
}

/** Polls the quorum status until the condition holds. The command can fail while an election is in progress. */
async function until(description: string, holds: (status: QuorumStatus) => boolean): Promise<QuorumStatus> {
  const deadlineMs = Date.now() + 30_000;
  for (;;) {
    const { stdout, stderr } = await quorum('status', '--json');
    const status = stdout === '' ? null : (JSON.parse(stdout) as QuorumStatus);
    if (status !== null && holds(status)) return status;
    if (Date.now() > deadlineMs) throw new Error(`not within 30 s: ${description}\n${stdout}${stderr}`);
  }
}

const idsOf = (nodes: readonly Node[]) => nodes.map(({ id }) => id);

test('a voter is removed and added again while a producer writes', async () => {
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, 'voters', 1);
  const producer = await startRetryingProducer(kafka);
  const acknowledged: string[] = [];
  let isStopped = false;
  const writing = (async () => {
    for (let next = 0; !isStopped; next++) {
      await producer.send({ topic: 'voters', acks: -1, messages: [{ value: String(next) }] });
      acknowledged.push(String(next));
    }
  })();

  const refused = await quorum('remove-controller', '1');
  expect(refused).toMatchObject({ code: 1 });
  expect(refused.stderr).toContain('highwater quorum upgrade');
  expect(await until('static voters', () => true)).toMatchObject({ kraftVersion: 0, observers: [] });
  // Retry the upgrade. As in Kafka, it is refused until every voter has reported its supported kraft.version to the
  // leader, about one fetch timeout after the election.
  const deadlineMs = Date.now() + 30_000;
  while ((await quorum('upgrade')).code !== 0) expect(Date.now()).toBeLessThan(deadlineMs);
  await until('kraft.version is 1', (status) => status.kraftVersion === 1);
  const { leader, voters } = await until('a leader', () => true);
  expect(idsOf(voters)).toEqual([1, 2, 3]);
  for (const voter of voters) expect(voter.directoryId).toMatch(/^[A-Za-z0-9_-]{22}$/);

  await runQuorumOk('remove-controller', String(leader));
  const shrunk = await until('another leads', (status) => status.leader !== leader && status.leader >= 0);
  expect(idsOf(shrunk.voters)).not.toContain(leader);
  await until('the former leader follows', (status) => idsOf(status.observers).includes(leader));
  // The former leader is no longer a voter, so killing it does not affect the quorum.
  await cluster.broker('kill', leader);
  const before = acknowledged.length;
  await cluster.until('the dead broker is out of every ISR', (status) =>
    status.partitions.every(({ isr }) => !isr.includes(leader)),
  );
  await cluster.broker('start', leader);
  await until('it follows again', (status) => idsOf(status.observers).includes(leader));
  await runQuorumOk('add-controller', String(leader));
  expect(idsOf((await until('three voters', () => true)).voters)).toEqual([1, 2, 3]);
  const secondAdd = await quorum('add-controller', String(leader));
  expect(secondAdd).toMatchObject({ code: 1, stdout: '' });
  expect(secondAdd.stderr).toContain('is already a voter');

  isStopped = true;
  await writing;
  await producer.disconnect();
  expect(acknowledged.length).toBeGreaterThan(before);
  const read = (await readAllRecords(kafka, 'voters')).map(({ value }) => value);
  expect(read).toEqual(acknowledged);
});
