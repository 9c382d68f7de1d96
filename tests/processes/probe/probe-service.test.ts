// Probes a declared service with `highwater probe --service`, which needs no other setting.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { sendRequestToRunningCluster } from '../../../app/cli/running.ts';
import { createTemporaryDirectory, runHighwaterCli, TestCluster } from '../../support/cluster.ts';
import { inputTopic, outputTopic } from './probed-names.mjs';

test('a service is probed with its own command and a record that it has handled', { timeout: 180_000 }, async () => {
  const directory = createTemporaryDirectory();
  const [file, data] = [join(directory.path, 'highwater.yaml'), join(directory.path, 'data')];
  const script = fileURLToPath(new URL('probed-service.mjs', import.meta.url));
  const services = { billing: { command: [process.execPath, script, '{bootstrap}', 'commits-first'] } };
  writeFileSync(
    file,
    JSON.stringify({ cluster: { brokers: 1 }, topics: { [inputTopic]: {}, [outputTopic]: {} }, services }),
  );
  const cluster = await TestCluster.up('--file', file, '--data', data, '--no-services');
  onTestFinished(async () => void (await cluster.down().finally(directory.remove)));
  const cli = (...args: string[]) => runHighwaterCli(...args, '--data', data);
  const probe = () => cli('probe', '--service', 'billing', '--only', 'killed after it committed', '--json');
  expect(await probe()).toMatchObject({ code: 3, stderr: expect.stringContaining('you have not accepted') });

  await cli('service', 'start', '--yes');
  await cli('produce', inputTopic, '--key', 'order-1', '--value', '{"orderId":"order-1","total":5}');
  const plan = () => sendRequestToRunningCluster(data, 'probe.planService', { name: 'billing' });
  await expect.poll(plan, { timeout: 60_000 }).toMatchObject({
    obstacle: null,
    request: { from: [inputTopic], to: [outputTopic], key: '{id}', record: '{"orderId":"{id}","total":5}' },
  });

  const { code, stdout } = await probe();
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    service: 'billing',
    findings: [{ title: 'It commits before it writes' }],
  });
  const list = async () => (await sendRequestToRunningCluster(data, 'probe.list', {})).probes;
  const [saved] = await list();
  expect(saved).toMatchObject({ service: 'billing', title: 'It breaks at-least-once' });
  await sendRequestToRunningCluster(data, 'probe.delete', { probeId: saved?.probeId ?? '' });
  expect(await list()).toEqual([]);
});
