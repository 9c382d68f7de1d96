// Remembers when a broker responded to writes on connections whose process was unknown. Each of those responses may be
// missing from the account of a service with the same client id and topic. No clock is read.

import type { ProducerReport } from '../../broker/contract.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import { isInDoubt, type Sender } from '../services/senders.ts';

const pairsMax = 2000;
const sendersMax = 200;

type Period = { readonly fromMs: number; readonly toMs: number };

export class UnresolvedWrites {
  /** The period of each connection's responses, by topic and client id. */
  readonly #periods = new Map<string, Map<Sender, Period>>();

  /** Takes the part of a report whose connections have no process. */
  add({ topic, clientId, outcomes }: ProducerReport, senderOf: (connectionId: number) => Sender): void {
    for (const { kind, connectionId, receivedMs, atMs, lastAtMs = atMs } of outcomes) {
      const sender = senderOf(connectionId);
      // A request without a response changes neither the gaps between acknowledgements nor the rejections.
      if (!isInDoubt(sender) || kind === 'waiting' || kind === 'abandoned') continue;
      const key = `${topic} ${clientId}`;
      const periods = this.#periods.get(key) ?? new Map<Sender, Period>();
      const known = periods.get(sender);
      const period = { fromMs: known?.fromMs ?? receivedMs, toMs: Math.max(known?.toMs ?? lastAtMs, lastAtMs) };
      setBounded(periods, sender, period, sendersMax);
      setBounded(this.#periods, key, periods, pairsMax);
    }
  }

  /** Whether the account of the writes with a client id may be incomplete in a period. */
  mayAffect({ clientId, topic }: Pick<ProducerReport, 'clientId' | 'topic'>, { fromMs, toMs }: Period): boolean {
    for (const [sender, period] of this.#periods.get(`${topic} ${clientId}`) ?? [])
      if (sender.origin !== 'hidden' && period.toMs >= fromMs && period.fromMs <= toMs) return true;
    return false;
  }
}
