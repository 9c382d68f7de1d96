// An example of every operation, for the tests that interrupt them. A test fails if a kind of operation has none.

import type { OperationKind } from '../../../main/cluster/operations/operation-kinds.ts';
import { serializeWorkspaceFile } from '../../../main/host/workspaces/workspace-file.ts';
import { connection, local, type HighwaterProcess } from './laptop.ts';

export type Example = { kind: OperationKind; title: string; run(api: HighwaterProcess['api']): Promise<unknown> };

const example = (
  kind: OperationKind,
  title: string,
  endpoint: keyof HighwaterProcess['api'],
  input: object,
): Example => ({
  kind,
  title,
  run: async (api) => api[endpoint](input as never),
});

const connect = {
  settings: { url: 'https://connect.example', login: 'none', user: '', readOnly: false },
  secrets: { password: null, privateKey: null },
} as const;

export const stoppedClusterExamples = [
  example('create', 'creating a cluster', 'workspaces.create', { name: 'new', settings: { ...local, port: 21_000 } }),
  example('create', 'importing a connection', 'workspaces.import', {
    name: null,
    text: serializeWorkspaceFile({ name: 'imported', settings: connection, connect }),
  }),
  example('create', 'creating a project’s cluster', 'workspaces.createFromProject', {
    name: 'project',
    upload: { fileName: 'highwater.yaml', text: 'cluster: { port: 22000, logDirs: 2 }', files: [] },
  }),
  example('duplicate', 'a duplicate', 'workspaces.duplicate', { id: 'shop', name: 'copy', withData: true }),
  example('edit', 'editing a cluster', 'workspaces.update', {
    id: 'shop',
    name: 'renamed',
    settings: { ...local, configs: { 'num.partitions': '5' } },
  }),
  example('edit', 'editing a connection', 'workspaces.update', {
    id: 'remote',
    name: 'remote',
    settings: { ...connection, bootstrap: 'new.example:9093' },
    secrets: { password: 'new' },
  }),
  example('reset', 'a reset', 'workspaces.reset', { id: 'shop' }),
  example('delete', 'deleting a cluster', 'workspaces.delete', { id: 'shop' }),
  example('delete', 'deleting a connection', 'workspaces.delete', { id: 'remote' }),
  example('saveCheckpoint', 'replacing a checkpoint', 'checkpoints.save', { name: 'good', replace: true }),
  example('restore', 'a restore', 'checkpoints.restore', { name: 'good' }),
  example('undoRestore', 'undoing a restore', 'checkpoints.restore', { name: null }),
  example('deleteCheckpoint', 'deleting a checkpoint', 'checkpoints.delete', { name: 'good' }),
];

/** The operations that need brokers. running-cluster.slow.test.ts interrupts each of them. */
export const runningClusterKinds = ['start', 'addBroker', 'removeBroker', 'replicate'] as const;
