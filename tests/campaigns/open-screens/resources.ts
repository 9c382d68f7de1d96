// The things that the campaign changes, and the screens that show them. No change goes through Highwater's own client.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { Random } from '../../../main/runtime/runtime.ts';
import { eventually } from '../../support/cluster.ts';
import { registerSchema } from '../../support/schema-registry.ts';

export type Resource = {
  readonly routes: readonly string[];
  /** Creates the resource if `isNew`, and gives it new contents. */
  write(isNew: boolean): Promise<unknown>;
  remove(): Promise<unknown>;
};

export function startJavaClient(classPath: string, bootstrap: string) {
  const source = fileURLToPath(new URL('OtherClient.java', import.meta.url));
  const options = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Dorg.slf4j.simpleLogger.defaultLogLevel=error'];
  const child = spawn('java', [...options, '-cp', classPath, source, bootstrap], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const run = async (command: string): Promise<void> => {
    child.stdin.write(`${command}\n`);
    const line = await lines.next();
    if (line.value !== 'ok') throw new Error(`"${command}" failed: ${line.value}`);
  };
  return { run, stop: () => child.kill() };
}

/** Repeats a request while it gets 409, with which Connect refuses changes during a rebalance. */
async function sendHttp(method: string, url: string, body?: object): Promise<void> {
  await eventually(`${method} ${url} is accepted`, async () => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(url, { method, headers, body: body === undefined ? null : JSON.stringify(body) });
    const text = await response.text();
    if (!response.ok && response.status !== 409) throw new Error(`${method} ${url} failed: ${text}`);
    return response.ok;
  });
}

type Environment = {
  readonly run: (command: string) => Promise<void>;
  readonly random: Random;
  readonly replicas: number;
  readonly registryUrl: string;
  readonly connectUrl: string;
  readonly directory: string;
  /** The values that the topic `orders` holds now. */
  readonly storedValues: Set<string>;
};

export const tailRoute = 'messages/orders?from=live';

export function listResources(environment: Environment): readonly Resource[] {
  const { run, random, replicas, registryUrl, connectUrl, directory, storedValues } = environment;
  const retentionMs = (): number => (1 + random.below(500)) * 3_600_000;
  let partitionCount = 0;
  return [
    {
      routes: ['connectors', 'connectors/archive?tab=config', 'connectors/archive?tab=offsets'],
      async write(isNew) {
        const file = join(directory, `archive-${random.below(1e6)}.txt`);
        const config = { 'connector.class': 'FileStreamSink', topics: 'ledger', file };
        await sendHttp('PUT', `${connectUrl}/connectors/archive/config`, config);
        if (!isNew) await sendHttp('PUT', `${connectUrl}/connectors/archive/pause`);
      },
      remove: () => sendHttp('DELETE', `${connectUrl}/connectors/archive`),
    },
    {
      routes: [tailRoute, 'messages/orders', 'topics?filter=orders', 'topics/orders?tab=configs&configs=overridden'],
      async write(isNew) {
        partitionCount = isNew ? 1 : partitionCount + 1;
        await run(isNew ? `create-topic orders ${replicas}` : `partitions orders ${partitionCount}`);
        const values = Array.from({ length: 1 + random.below(4) }, () => `record-${random.below(1e9)}`);
        await run(`produce orders ${partitionCount - 1} ${values.join(' ')}`);
        for (const value of values) storedValues.add(value);
        await run(`topic-retention orders ${retentionMs()}`);
      },
      async remove() {
        await run('delete-topic orders');
        storedValues.clear();
      },
    },
    {
      routes: ['groups?q=audit', 'groups/audit?view=table'],
      write: () => run(`commit audit ${random.below(10)} ledger`),
      remove: () => run('delete-group audit'),
    },
    {
      routes: ['brokers/1?tab=configs&q=log.retention.ms'],
      write: () => run(`broker-retention 1 ${retentionMs()}`),
      remove: () => run('broker-retention 1'),
    },
    {
      routes: ['access?tab=users'],
      write: () => run(`user alice ${4096 + random.below(4096)}`),
      remove: () => run('user alice'),
    },
    {
      routes: ['access?tab=acls'],
      write: () => run(`allow User:alice ${random.below(1e6)}`),
      remove: () => run('revoke User:alice'),
    },
    {
      routes: ['access'],
      write: () => run(`quota shop ${(1 + random.below(900)) * 1024}`),
      remove: () => run('quota shop'),
    },
    {
      routes: ['schemas', 'schemas/invoices-value'],
      write() {
        const fields = [{ name: `field${random.below(1e6)}`, type: 'int', default: 0 }];
        return registerSchema(registryUrl, 'invoices-value', {
          schema: JSON.stringify({ type: 'record', name: 'Invoice', fields }),
        });
      },
      async remove() {
        await sendHttp('DELETE', `${registryUrl}/subjects/invoices-value`);
        await sendHttp('DELETE', `${registryUrl}/subjects/invoices-value?permanent=true`);
      },
    },
  ];
}
