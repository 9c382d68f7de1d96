import { expect, test, vi } from 'vitest';
import type { EngineTransport } from '../../main/contract/contract.ts';
import { Notices } from './notices.svelte.ts';
import { WorkspaceActions } from './workspace-actions.svelte.ts';

test('each risky import keeps its own warnings, which use the name of the cluster', async () => {
  const imports = [
    { id: 'team-a', name: 'Team A', omitted: [], risk: 'It reads a file.' },
    { id: 'team-b', name: 'Team B', omitted: [], risk: 'It runs Java code.', advertise: 'laptop.example' },
    { id: 'team-c', name: 'Team C', omitted: [], risk: null },
  ];
  const request = vi.fn();
  const notices = new Notices();
  const actions = new WorkspaceActions({ request } as unknown as EngineTransport, notices);
  for (const imported of imports) {
    request.mockResolvedValueOnce(imported);
    expect(await actions.import({ text: '{}', name: null })).toBe(imported.id);
  }
  expect(notices.list.map(({ title }) => title)).toEqual([
    'Use the imported cluster “Team A” only if you trust its file',
    'The imported cluster “Team B” has an address for other machines',
    'Use the imported cluster “Team B” only if you trust its file',
  ]);
});
