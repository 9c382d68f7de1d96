// Checks whether the controller quorum survives the loss of one node or one rack. Only voters that have caught up
// count.

import type { CheckFinding } from '../contract/findings.ts';
import { listPlacedNodes } from '../cluster/common/predictions/outage-targets.ts';
import { formatList } from '../core/text/format.ts';
import { defineCheck, type ShapeWith } from './define-check.ts';
import { buildFindingsFromDraft } from './finding.ts';

const quorumLossConsequence =
  'Without a majority of voters, the metadata freezes: no leader is elected and no ISR shrinks, so writes with ' +
  'acks=all time out on every partition that has a replica on a dead broker.';

const quorumData = ['quorum', 'racks', 'controller-racks'] as const;

export const quorumCheck = defineCheck({
  needs: quorumData,
  worstLevel: 'critical',
  run: ({ shape }) => checkQuorum(shape),
});

function checkQuorum({ quorum, brokers, isQuorumUnreachable }: ShapeWith<(typeof quorumData)[number]>): CheckFinding[] {
  if (isQuorumUnreachable === true) {
    return buildFindingsFromDraft('fragile-quorum:no-leader', {
      level: 'critical',
      title: 'No active controller is responding',
      consequence: `${quorumLossConsequence} Dead brokers stay listed as in sync, so the cluster looks healthier than it is.`,
      affected: {},
      details: ['Brokers are reachable, but DescribeQuorum gets no response.'],
      fix: 'Start the controllers that are down, and stop no other node until the quorum has a leader.',
    });
  }
  if (quorum === null || (brokers.length === 1 && quorum.voters.length === 1)) return [];
  const { voters, leaderId } = quorum;
  const majority = Math.floor(voters.length / 2) + 1;
  const caughtUp = voters.filter(({ isCaughtUp }) => isCaughtUp).map(({ id }) => id);
  const behind = voters.filter(({ isCaughtUp }) => !isCaughtUp).map(({ id }) => id);
  const byId = new Map(brokers.map((broker) => [broker.id, broker]));
  const details = voters.map(({ id, isCaughtUp, rack: statedRack }) => {
    const rack = byId.get(id)?.rack ?? statedRack ?? null;
    return `voter ${id}${rack === null ? '' : ` in rack ${rack}`}: ${isCaughtUp ? 'caught up' : 'not caught up'}`;
  });
  if (caughtUp.length - 1 < majority) {
    return buildFindingsFromDraft('fragile-quorum:node', {
      level: 'critical',
      title: 'The quorum cannot lose a node',
      consequence: `It needs ${majority} of its ${voters.length} voters, and has ${caughtUp.length} that are caught up. ${quorumLossConsequence}`,
      affected: { brokers: caughtUp.filter((id) => byId.has(id)) },
      details,
      outage: byId.has(leaderId) ? { brokers: [leaderId], rack: null } : null,
      fix:
        voters.length < 3
          ? 'Run three voters. Two voters tolerate no more failures than one.'
          : `Start or repair voter${behind.length === 1 ? '' : 's'} ${formatList(behind)} before you stop another one.`,
    });
  }
  return [...Map.groupBy(listPlacedNodes({ brokers, voters }), ({ rack }) => rack)].flatMap(([rack, nodes]) => {
    const ids = nodes.map(({ id }) => id);
    const remaining = caughtUp.filter((id) => !ids.includes(id)).length;
    // Skip a rack that contains all brokers, because the rack check already reports such a cluster.
    if (rack === null || brokers.every((broker) => broker.rack === rack) || remaining >= majority) return [];
    return buildFindingsFromDraft(`fragile-quorum:rack:${rack}`, {
      level: 'critical',
      title: `The quorum cannot lose rack ${rack}`,
      consequence: `It needs ${majority} of its ${voters.length} voters, and would keep ${remaining}. ${quorumLossConsequence}`,
      affected: { brokers: ids.filter((id) => caughtUp.includes(id) && byId.has(id)) },
      details,
      outage: { brokers: ids, rack },
      fix:
        (behind.length === 0 ? '' : 'Start or repair the voters that are not caught up. ') +
        'Place fewer than half of the voters in each rack, which takes at least three racks.',
    });
  });
}
