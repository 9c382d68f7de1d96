// Two instances of a Java program (clients/java/Copier.java) copy records exactly once. Meanwhile each broker is killed
// in turn, so every leader and coordinator fails over. One of the instances is killed too. No record may be missing or
// duplicated.

import { pollUntil } from '../../../benchmarks/clusters/cluster.ts';
import type { ClusterObserver } from '../../../benchmarks/observer.ts';
import { JvmProcess, runJava } from '../jvm.ts';
import { expectThat, withClusterObserver, type ProgramTestContext, type ProgramTestCase } from '../program.ts';

const recordsPerKill = 4000;
const waitTimeoutMs = 180_000;
const internalTopics = ['__consumer_offsets', '__transaction_state'];

export function createExactlyOnceCopyCases(classPath: string, context: ProgramTestContext): readonly ProgramTestCase[] {
  return (['classic', 'consumer'] as const).map((protocol) => ({
    name: `read, write and commit exactly once while all brokers are killed, protocol ${protocol}`,
    run: () =>
      withClusterObserver(context, async (observer) => {
        const copiers: JvmProcess[] = [];
        try {
          return await copyUnderKills(classPath, context, observer, protocol, copiers);
        } finally {
          // A copier that outlived a failed case would slow the later cases down and keep the campaign from exiting.
          await Promise.all(copiers.map((each) => each.end('SIGKILL')));
        }
      }),
  }));
}

async function copyUnderKills(
  classPath: string,
  { bootstrap, cluster }: ProgramTestContext,
  observer: ClusterObserver,
  protocol: 'classic' | 'consumer',
  copiers: JvmProcess[],
): Promise<string> {
  const [from, to] = [`originals-${protocol}`, `copies-${protocol}`];
  for (const topic of [from, to]) await observer.createTopic(topic, 4);
  const copier = (name: string): JvmProcess =>
    new JvmProcess(classPath, 'Copier', [
      'copy',
      bootstrap,
      from,
      to,
      `copiers-${protocol}`,
      `${name}-${protocol}`,
      protocol,
    ]);
  copiers.push(copier('first'), copier('second'));
  let fed = 0;
  for (const { id } of cluster.nodes) {
    const before = await endOf(observer, to);
    const feeding = feed(classPath, [bootstrap, from, 'none', String(fed), String(recordsPerKill)]);
    fed += recordsPerKill;
    await pollUntil('copies to be written', waitTimeoutMs, async () =>
      (await endOf(observer, to)) > before ? true : null,
    );
    await cluster.kill(id);
    if (id === cluster.nodes[0]?.id) {
      await copiers[0]?.end('SIGKILL');
      copiers[0] = copier('first');
    }
    try {
      await feeding;
    } finally {
      // The next case uses the same cluster, and needs all of its brokers.
      await cluster.start(id);
    }
    for (const topic of [from, to, ...internalTopics]) await observer.untilInSync(topic, waitTimeoutMs);
  }
  const copied = await pollUntil('all to be copied', waitTimeoutMs, async () => {
    for (const each of copiers) if (each.hasEnded) throw new Error(`ended by itself: ${each.out}`);
    if ((await endOf(observer, to)) < fed) return null;
    const { out } = await runJava(classPath, 'Copier', ['read', bootstrap, to]);
    const keys = out.split('\n').filter((line) => line.startsWith('key-'));
    return keys.length >= fed ? keys : null;
  });
  for (const each of copiers) {
    each.closeInput();
    const { out } = await each.waitForExit();
    expectThat(out.endsWith('closed\n'), 'to close', out);
  }
  const copiedKeys = new Set(copied);
  const missing = Array.from({ length: fed }, (_, n) => `key-${n}`).filter((key) => !copiedKeys.has(key));
  expectThat(copied.length === fed && missing.length === 0, `${fed} records, each once`, `${copied.length} records`);
  return `${fed} records copied once each`;
}

async function feed(classPath: string, args: readonly string[]): Promise<void> {
  const { code, out } = await runJava(classPath, 'Client', ['produce', ...args]);
  expectThat(code === 0, 'all to be acknowledged', out);
}

async function endOf(observer: ClusterObserver, topic: string): Promise<number> {
  // Retry, because leadership may be changing.
  const ends = await pollUntil(`the ends of ${topic}`, waitTimeoutMs, () =>
    observer.endOffsets(topic).catch(() => null),
  );
  return [...ends.values()].reduce((sum, end) => sum + end, 0);
}
