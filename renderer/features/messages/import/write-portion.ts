// Records of a file are written in portions: how large one is, and what became of it.

import type { Bridge, OutputOf } from '../../../../main/contract/contract.ts';
import { unknownOutcomeCodes } from '../../../../main/contract/endpoints/messages.ts';
import { toRefusal } from '../../../engine/engine-link.ts';
import { formatCount } from '../../../text/format.ts';
import type { Portion, PortionLimits } from '../../../../main/serde/import/import-job.ts';

const recordsMax = 5000;
const portionsPerSecond = 5;
/** What the page hands on at once: it takes milliseconds. */
const bytesMax = 500_000;

export type PortionOutcome = OutputOf<'messages.import'>;

/** The page lost its engine, or waited for it in vain. */
const unheard: ReadonlySet<string> = new Set(['DISCONNECTED', 'TIMED_OUT']);

/** Why the import stopped, and what going on would do. */
export function reasonOf({ code, message }: NonNullable<PortionOutcome['refusal']>, count: number): string {
  const isOpen = unknownOutcomeCodes.has(code) || unheard.has(code);
  const words = `${code}: ${message}`;
  if (!isOpen) return words;
  return `${words.replace(/\.$/, '')}. Continue sends ${count === 1 ? 'this record' : `these ${formatCount(count)} records`} again.`;
}

/** So that `rate`, in records a second, is even within a second; 0 is as fast as it goes. */
export function limitsAt(rate: number): PortionLimits {
  const records = rate === 0 ? recordsMax : Math.max(1, Math.min(recordsMax, Math.round(rate / portionsPerSecond)));
  return { records, bytes: bytesMax };
}

/** The refusal of all of them when the request itself failed. */
export async function writePortion(
  bridge: Bridge,
  topic: string,
  { records, lines }: Portion,
  firstTold: number,
): Promise<PortionOutcome> {
  try {
    return await bridge.request('messages.import', { topic, records, firstTold });
  } catch (error) {
    const { code, message, advice } = toRefusal(error);
    // The advice tells where the fate of these records is not known.
    const words = advice === null ? message : `${message} ${advice}`;
    return { written: 0, refused: lines.length, unconfirmed: 0, told: [], refusal: { code, message: words } };
  }
}

export function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    signal.addEventListener('abort', () => (clearTimeout(timer), resolve()), { once: true });
  });
}
