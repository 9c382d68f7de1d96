import { expect, test } from 'vitest';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import { sidebarStatusStyle } from './workspace-words.ts';

const figures = { state: 'ready', status: 'ready', brokersUp: 3, brokerCount: 3 };
const local = { state: 'running', runBy: null, settings: { kind: 'local' }, figures } as WorkspaceView;
const external = { ...local, settings: { kind: 'external' } } as WorkspaceView;
const elsewhere = { isConnected: true, openStatus: null };

test('the sidebar shows a state as unknown without a current report', () => {
  expect(sidebarStatusStyle(local, elsewhere).word).toBe('Ready');
  expect(sidebarStatusStyle(local, { isConnected: false, openStatus: 'ready' }).word).toBe('Unknown');
  expect(sidebarStatusStyle({ ...local, figures: null }, elsewhere).word).toBe('Unknown');
});

test('the open cluster has the state in its header until it stops', () => {
  const open = { isConnected: true, openStatus: 'unavailable' } as const;
  expect(sidebarStatusStyle(external, open).word).toBe('Unavailable');
  expect(sidebarStatusStyle({ ...local, state: 'stopped', figures: null }, open).word).toBe('Stopped');
});

test('an external cluster that is not open is shown as connected, and not as healthy', () => {
  expect(sidebarStatusStyle(external, elsewhere)).toMatchObject({ word: 'Connected', tone: 'muted' });
});

test('an external cluster with a missing broker is degraded, even if it is not open', () => {
  const degraded = {
    ...external,
    figures: { ...figures, state: 'degraded', status: 'degraded', brokersUp: 2 },
  } as WorkspaceView;
  expect(sidebarStatusStyle(degraded, elsewhere).word).toBe('Degraded');
});
