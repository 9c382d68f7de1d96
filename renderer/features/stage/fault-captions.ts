// Describes the start and the end of each kind of fault in a sentence, for the stage's caption.

import { faultKindDefinition } from '../../../main/core/fault-kinds.ts';
import type { Fault, FaultPeer, FaultTarget, MessageHold } from '../../../main/core/faults.ts';
import { describeCut } from '../../../main/results/episodes/episode-words.ts';
import { findStalledFollower } from '../../../main/results/episodes/stalled-replication.ts';

type FaultCaptions = { readonly active: string; readonly ended: string };

const peerNames = { brokers: 'the other brokers', clients: 'its clients', everyone: 'all other brokers and clients' };
const namePeer = (peer: FaultPeer): string => (typeof peer === 'number' ? `broker ${peer}` : peerNames[peer]);

function nameTraffic({ brokerId, peer, direction }: FaultTarget): string {
  if (direction === 'both') return `Traffic between broker ${brokerId} and ${namePeer(peer)}`;
  return direction === 'out'
    ? `Traffic from broker ${brokerId} to ${namePeer(peer)}`
    : `Traffic to broker ${brokerId} from ${namePeer(peer)}`;
}

const describeCondition = (subject: string, condition: string): FaultCaptions => ({
  active: `${subject} is ${condition}.`,
  ended: `${subject} is no longer ${condition}.`,
});

export function captionFault(fault: Fault): FaultCaptions {
  const broker = `Broker ${fault.brokerId}`;
  const disk = `The disk of broker ${fault.brokerId}`;
  const state = faultKindDefinition(fault.kind).state(fault);
  switch (fault.kind) {
    case 'cut': {
      const cut = describeCut(fault);
      if (cut === null) return describeCondition(nameTraffic(fault), 'being dropped');
      return { active: `The network is cut ${cut}.`, ended: `The cut ${cut} is healed.` };
    }
    case 'refuse':
      return describeCondition(broker, `refusing connections with ${namePeer(fault.peer)}`);
    case 'flap':
      return describeCondition(nameTraffic(fault), 'being cut and restored repeatedly');
    case 'delay':
    case 'bandwidth':
      return describeCondition(nameTraffic(fault), state);
    case 'loss':
      return describeCondition(nameTraffic(fault), 'losing packets');
    case 'hold':
      return captionHold(fault);
    case 'error':
      return {
        active: `${broker} ${state}.`,
        ended: `${broker} no longer fails ${fault.api} requests with ${fault.code}.`,
      };
    case 'disk-full':
      return {
        active: `${disk} is ${fault.freeBytes > 0 ? 'filling up' : 'full'}.`,
        ended: `${disk} has free space again.`,
      };
    case 'slow-disk':
      return describeCondition(disk, 'slow');
    case 'disk-error':
      return describeCondition(disk, 'returning I/O errors');
    case 'clock-skew':
      return describeCondition(`The clock of broker ${fault.brokerId}`, 'skewed');
  }
}

function captionHold(fault: MessageHold): FaultCaptions {
  const { brokerId, api, clientId, peer } = fault;
  const follower = findStalledFollower(fault);
  if (follower !== null)
    return describeCondition(`Replication from broker ${brokerId} to broker ${follower}`, 'stalled');
  const message = `${api} ${fault.message === 'answer' ? 'response to' : 'request from'} ${clientId ?? namePeer(peer)}`;
  return {
    active: `Broker ${brokerId} holds back the next ${message}.`,
    ended: `Broker ${brokerId} no longer holds back the ${message}.`,
  };
}
