import { expect, test } from 'vitest';
import type { BrokerView } from '../../../../main/contract/views.ts';
import type { NodeActions } from '../../../state/actions.ts';
import type { MenuItem } from '../../../ui/Menu.svelte';
import { flattenMenu } from '../../../ui/menu-items.ts';
import { buildBrokerMenu } from './broker-menu.ts';

const menuOf = (process: BrokerView['process']): readonly MenuItem[] =>
  buildBrokerMenu({ id: 1, process, logDir: '/logs' } as BrokerView, {} as NodeActions, null);
const labelsOf = (items: readonly MenuItem[]): string[] => items.flatMap((item) => ('label' in item ? item.label : []));

test.each([
  ['running', []],
  ['paused', ['Resume']],
  ['killed', ['Start']],
] as const)('the menu of a %s broker has the repairs %j, five faults and More', (process, repairs) => {
  expect(labelsOf(menuOf(process))).toEqual([...repairs, 'Kill', 'Freeze', 'Stop', 'Cut off', 'Power off', 'More']);
});

test('the other actions are under More', () => {
  expect(labelsOf(flattenMenu(menuOf('running'))).slice(5)).toEqual([
    'Restart',
    'Cut clients off',
    'Slow down',
    'Fill the disk',
    'Slow the disk',
    'Replace the disk',
  ]);
});
