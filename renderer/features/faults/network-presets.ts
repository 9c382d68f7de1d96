// Common network failure scenarios, adapted to the current cluster.

import { faultFreeLink, type LinkCondition, type LinkEnd } from '../../../main/core/link-conditions.ts';
import type { ClusterModel } from '../../state/cluster-model.ts';
import { linkKey, type NetworkLinkEdits } from './network-plan.ts';

export type NetworkPreset = {
  readonly label: string;
  readonly hint: string;
  readonly draft: NetworkLinkEdits;
};

const cut: LinkCondition = { ...faultFreeLink, isCut: true };
const flapMs = 500;
const slowMs = 100;
const lossShare = 0.05;

type Sides = readonly [from: readonly LinkEnd[], to: readonly LinkEnd[]];

export function buildNetworkPresets(model: ClusterModel): readonly NetworkPreset[] {
  const ids = model.brokers.map(({ id }) => id);
  const [first] = ids;
  if (first === undefined || ids.length < 2) return [];
  const controller = model.facts.quorum.leaderId ?? first;
  const leads = (id: number): number => model.brokers.find((broker) => broker.id === id)?.leaderCount ?? 0;
  const busiest = ids.reduce((most, id) => (leads(id) > leads(most) ? id : most), first);
  const without = (...gone: readonly number[]): number[] => ids.filter((id) => !gone.includes(id));
  const larger = ids.slice(0, Math.floor(ids.length / 2) + 1);
  const smaller = without(...larger);
  const middle = without(controller)[0] ?? controller;
  return [
    {
      label: `Split ${larger.join(' ')} | ${smaller.join(' ')}`,
      hint: 'no traffic between them',
      draft: both(larger, smaller, cut),
    },
    {
      label: 'Isolate the controller',
      hint: `broker ${controller}; clients still reach it`,
      draft: both([controller], without(controller), cut),
    },
    {
      label: 'Isolate the busiest leader',
      hint: `broker ${busiest} leads ${leads(busiest)}`,
      draft: both([busiest], without(busiest), cut),
    },
    {
      label: 'Controller cannot send',
      hint: `broker ${controller} receives, but can’t send`,
      draft: draftOf([[[controller], without(controller)]], cut),
    },
    {
      label: 'Controller cannot receive',
      hint: `broker ${controller} sends, but can’t receive`,
      draft: draftOf([[without(controller), [controller]]], cut),
    },
    ...(ids.length > 2
      ? [
          {
            label: 'Bridge',
            hint: `only broker ${middle} reaches all the others`,
            draft: draftOf(
              without(middle).map((id): Sides => [[id], without(middle, id)]),
              cut,
            ),
          },
        ]
      : []),
    {
      label: 'Controller flaps',
      hint: `its links go down and up every ${flapMs} ms`,
      draft: both([controller], without(controller), {
        ...faultFreeLink,
        flapping: [{ everyMs: flapMs, sinceMonotonicMs: 0 }],
      }),
    },
    {
      label: 'Slow between brokers',
      hint: `+ ${slowMs} ms each way`,
      draft: draftOf(
        ids.map((id): Sides => [[id], without(id)]),
        { ...faultFreeLink, delayMs: slowMs },
      ),
    },
    {
      label: 'Lossy for clients',
      hint: `${lossShare * 100} % of segments`,
      draft: both(ids, ['clients'], { ...faultFreeLink, loss: lossShare }),
    },
  ];
}

function both(some: readonly LinkEnd[], others: readonly LinkEnd[], condition: LinkCondition): NetworkLinkEdits {
  return draftOf(
    [
      [some, others],
      [others, some],
    ],
    condition,
  );
}

function draftOf(sides: readonly Sides[], condition: LinkCondition): NetworkLinkEdits {
  return new Map(
    sides.flatMap(([from, to]) =>
      from.flatMap((one) => to.map((other) => [linkKey({ from: one, to: other }), condition] as const)),
    ),
  );
}
