// Helpers for writing the batches of an import: size limits, the write request and error messages.

import type { EngineTransport, OutputOf } from '../../../../main/contract/contract.ts';
import { unknownOutcomeCodes } from '../../../../main/contract/endpoints/messages.ts';
import { toDisplayableError } from '../../../engine/engine-link.ts';
import { formatCount } from '../../../text/format.ts';
import type { ImportBatch, BatchLimits } from '../../../../main/serde/import/import-job.ts';

const recordsMax = 5000;
const batchesPerSecond = 5;
/**
 * The size limit of a batch in bytes. A larger record gets a batch of its own. Each batch passes from the parsing
 * worker to the backend through the UI thread, and a small batch blocks that thread only briefly.
 */
const bytesMax = 500_000;

export type BatchOutcome = OutputOf<'messages.import'>;

/** Error codes which mean that no response arrived, so the records may or may not have been written. */
const noResponseCodes: ReadonlySet<string> = new Set(['DISCONNECTED', 'TIMED_OUT']);

/** Describes why the import stopped, and warns if continuing may write duplicates. */
export function describeStopReason({ code, message }: NonNullable<BatchOutcome['refusal']>, count: number): string {
  const isOutcomeUnknown = unknownOutcomeCodes.has(code) || noResponseCodes.has(code);
  const words = `${code}: ${message}`;
  if (!isOutcomeUnknown) return words;
  return `${words.replace(/\.$/, '')}. Continue sends ${count === 1 ? 'this record' : `these ${formatCount(count)} records`} again.`;
}

/** Sizes batches so that `rate` (records per second, 0 for no limit) is spread evenly over each second. */
export function batchLimitsForRate(rate: number): BatchLimits {
  const records = rate === 0 ? recordsMax : Math.max(1, Math.min(recordsMax, Math.round(rate / batchesPerSecond)));
  return { records, bytes: bytesMax };
}

/** Writes one batch. If the request itself fails, the error is returned in `refusal` instead of being thrown. */
export async function writeBatch(
  bridge: EngineTransport,
  topic: string,
  { records, lines }: ImportBatch,
  detailedResultCount: number,
): Promise<BatchOutcome> {
  try {
    return await bridge.request('messages.import', { topic, records, firstTold: detailedResultCount });
  } catch (error) {
    const { code, message, advice } = toDisplayableError(error);
    // Include the error's hint (`advice`). After a timeout or a lost connection, it warns that the write may have
    // succeeded.
    const words = advice === null ? message : `${message} ${advice}`;
    return { written: 0, refused: lines.length, unconfirmed: 0, told: [], refusal: { code, message: words } };
  }
}

export function abortableDelay(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    signal.addEventListener('abort', () => (clearTimeout(timer), resolve()), { once: true });
  });
}
