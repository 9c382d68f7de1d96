import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LockedDirectory } from '../cluster/supervisor/locked-directory.ts';
import type { Topology } from '../cluster/supervisor/topology.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { createWorkspaceFromProject, loadUpload } from './dropped-project.ts';

/** Drops a project on the app, whose new workspace has two brokers and the given controllers. */
async function drop(text: string, usedPorts: readonly number[], controllers?: Topology['controllers']) {
  const { disk } = nodeRuntime();
  const path = mkdtempSync(join(tmpdir(), 'dropped-project-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  disk.makeDirectory(join(path, 'highwater'));
  const directory = LockedDirectory.lock(disk, path);
  const brokers = [0, 1].map((at) => ({ id: at + 1, port: 5000 + at, controllerPort: 5100 + at, rack: null }));
  const host = '127.0.0.1';
  directory.writeTopology({
    formatVersion: 1,
    clusterId: 'a',
    profile: 'laptop',
    host,
    brokers,
    controllers,
    configs: {},
  });
  const { warnings } = await createWorkspaceFromProject(
    loadUpload({ fileName: 'highwater.yaml', text, files: [] }),
    {
      create: async (_, fill) => {
        fill(directory);
        directory.release();
        return 'shop';
      },
      usedPorts: () => usedPorts,
    },
    () => undefined,
  );
  return { topology: directory.readTopology(), warnings };
}

test.each([
  { usedPorts: [], ports: [19_092, 29_092], warnings: 0 },
  { usedPorts: [29_092], ports: [5000, 5001], warnings: 1 },
])(
  'a dropped project gets the ports $ports if other clusters have $usedPorts',
  async ({ usedPorts, ports, warnings }) => {
    const created = await drop('cluster: { ports: [19092, 29092] }', usedPorts);
    expect(created.topology?.brokers.map(({ port }) => port)).toEqual(ports);
    expect(created.warnings).toHaveLength(warnings);
  },
);

test('the controllers of a dropped project avoid the ids and ports of its brokers', async () => {
  const text = 'cluster: { brokerIds: [101, 102], ports: [5141, 6000], controllers: 1 }';
  const { topology } = await drop(text, [], [{ id: 101, controllerPort: 5141 }]);
  expect(topology?.controllers).toMatchObject([{ id: 201, controllerPort: 5142 }]);
});
