// Turns the wanted state of links into faults to add and to clear. Unchanged links keep their faults. Pure.

import type { ActiveFault, Fault } from '../../../main/contract/views.ts';
import {
  actsOn,
  clearLink,
  faultsOn,
  isNetworkFault,
  type LinkAmounts,
  linkCondition,
  type LinkCondition,
  type LinkEnd,
  type NetworkFault,
} from '../../../main/core/link-conditions.ts';

export type Link = { readonly from: LinkEnd; readonly to: LinkEnd };

/** Wanted conditions by `linkKey`; links that are not in it stay as they are. */
export type LinkDraft = ReadonlyMap<string, LinkCondition>;

export type FaultChange = { readonly clear: string[]; readonly add: Fault[] };

export function linkKey({ from, to }: Link): string {
  return `${from} ${to}`;
}

/** Every direction of every link; clients among themselves have none. */
export function linksOf(brokerIds: readonly number[]): readonly Link[] {
  const ends: readonly LinkEnd[] = [...brokerIds, 'clients'];
  return ends.flatMap((from) => ends.filter((to) => to !== from).map((to) => ({ from, to })));
}

export function conditionOf(faults: readonly ActiveFault[], draft: LinkDraft, link: Link): LinkCondition {
  return draft.get(linkKey(link)) ?? linkCondition(faults, link.from, link.to);
}

/** When the turns of a flapping link begin is not for people to choose. */
export function isSameCondition(one: LinkCondition, other: LinkCondition): boolean {
  // Shares that were computed differ in their last digits.
  const rounded = (_: string, value: unknown) => (typeof value === 'number' ? Number(value.toFixed(9)) : value);
  const text = (link: LinkCondition) => JSON.stringify(faultsOn(link), rounded);
  return text(one) === text(other);
}

/** The draft without what is so already. */
export function changedLinks(
  faults: readonly ActiveFault[],
  draft: LinkDraft,
  links: readonly Link[],
): readonly Link[] {
  return links.filter((link) => {
    const wanted = draft.get(linkKey(link));
    return wanted !== undefined && !isSameCondition(wanted, linkCondition(faults, link.from, link.to));
  });
}

export function planFaults(
  faults: readonly ActiveFault[],
  draft: LinkDraft,
  brokerIds: readonly number[],
): FaultChange {
  const links = linksOf(brokerIds);
  const changed = changedLinks(faults, draft, links);
  const touched = faults.flatMap(({ id, fault }) =>
    isNetworkFault(fault) && changed.some(({ from, to }) => actsOn(fault, from, to)) ? [{ id, fault }] : [],
  );
  const wanted: { readonly link: Link; readonly what: LinkAmounts }[] = [];
  for (const link of links) {
    if (changed.includes(link)) {
      wanted.push(...faultsOn(draft.get(linkKey(link)) ?? clearLink).map((what) => ({ link, what })));
      continue;
    }
    // A fault that was on several links goes on where it shall.
    for (const { fault } of touched) {
      if (!actsOn(fault, link.from, link.to)) continue;
      const { brokerId: _, peer: __, direction: ___, ...what } = fault;
      wanted.push({ link, what });
    }
  }
  return { clear: touched.map(({ id }) => id), add: bothWays(wanted) };
}

/** The same in both directions of a link is one fault, so that the list of faults stays short. */
function bothWays(wanted: readonly { readonly link: Link; readonly what: LinkAmounts }[]): Fault[] {
  const left = new Map(
    wanted.map((each, index) => [`${linkKey(each.link)} ${JSON.stringify(each.what)} ${index}`, each]),
  );
  const faults: Fault[] = [];
  for (const [key, { link, what }] of left) {
    left.delete(key);
    const back = linkKey({ from: link.to, to: link.from });
    const other = [...left].find(
      ([, each]) => linkKey(each.link) === back && JSON.stringify(each.what) === JSON.stringify(what),
    );
    if (other !== undefined) left.delete(other[0]);
    faults.push({ ...what, ...placeOf(link, other !== undefined) });
  }
  return faults;
}

function placeOf({ from, to }: Link, isBoth: boolean): Pick<NetworkFault, 'brokerId' | 'peer' | 'direction'> {
  if (from !== 'clients') return { brokerId: from, peer: to, direction: isBoth ? 'both' : 'out' };
  // Clients have no faults of their own: the broker that they speak to has them.
  return { brokerId: Number(to), peer: 'clients', direction: isBoth ? 'both' : 'in' };
}
