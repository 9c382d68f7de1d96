// Makes the claims of a drill from what its clients measured, and selects them for cards, sentences and reports.
//
// The measure of a pause can be longer than its claim, because an expectation also covers the drill's clean-up and the
// slow writes around a producer's pause.

import type { Claim, ClaimCause, ClientSubject } from '../../contract/claims.ts';
import type { DrillVerdict, ProducerVerdict, ProducerWait } from '../../contract/drill-views.ts';
import {
  formatMeasureKey,
  isKeyOf,
  measureTable,
  parseMeasureKey,
  pauseMeasures,
  type MeasureName,
} from '../../contract/measures.ts';
import { exactly, isUnknown } from '../../core/interval.ts';
import { findLossCause } from './loss-cause.ts';
import { makeClaim, type Evidence } from './make-claim.ts';
import { toPartitionSubject } from './partition-subject.ts';

export type DrillEvidence = Pick<
  DrillVerdict,
  'claims' | 'measures' | 'producers' | 'unresolvedMs' | 'hadLongerOutage'
> &
  Partial<Pick<DrillVerdict, 'gaps' | 'episodes'>>;

const obstacles: Readonly<Record<ProducerWait['reason'], ClaimCause>> = {
  response: { kind: 'heldRequest' },
  connection: { kind: 'unusableLeader' },
  metadata: { kind: 'unusableLeader' },
  backoff: { kind: 'ownWait' },
  refused: { kind: 'error', error: 'NOT_ENOUGH_REPLICAS' },
};

/** The claims of the verdicts that have none of their own, such as one that is still being built. */
const derivedClaims = new WeakMap<DrillEvidence, readonly Claim[]>();

const isMeasureName = (name: string): name is MeasureName => measureTable.has(name);

export function makeDrillClaims(evidence: DrillEvidence): readonly Claim[] {
  return Object.keys(evidence.measures).flatMap((key): Claim | [] => {
    const { name, client, unit } = parseMeasureKey(key);
    if (name === 'offlineMs') {
      const subject = toPartitionSubject(evidence.episodes?.flatMap(({ outages }) => outages) ?? [], true);
      return makeClaim(subject, name, readMeasure(evidence, key, { kind: 'unusableLeader' }));
    }
    const kind = measureTable.get(name)?.clientKind;
    if (client === null || kind === undefined || unit === 'share' || !isMeasureName(name)) return [];
    // A program's results can be out of order too.
    const isProgram = formatMeasureKey('handled', client) in evidence.measures;
    const subject: ClientSubject = { kind: isProgram ? 'program' : kind, name: client };
    const producer = kind === 'producer' ? evidence.producers.find((each) => each.producer === client) : undefined;
    const cause =
      (producer && findProducerCause(name, producer, evidence)) ?? (unit === 'count' ? null : { kind: 'ownWait' });
    const pauseMs = name === 'writesUnavailableMs' ? producer?.unavailableMs : undefined;
    return makeClaim(subject, name, readMeasure(evidence, key, cause, pauseMs));
  });
}

/** An outage that outlasted the steps counts up to the last of them, unless an earlier one was longer. */
function readMeasure(evidence: DrillEvidence, key: string, cause: ClaimCause | null, pauseMs?: number): Evidence {
  const value = evidence.measures[key] ?? null;
  if (value === null || Number.isNaN(value)) return { readings: null };
  const isOutage = value > 0 && isKeyOf(key, 'offlineMs', ...pauseMeasures);
  const lastedMs = isOutage && !evidence.hadLongerOutage?.includes(key) ? evidence.unresolvedMs?.[key] : undefined;
  return {
    readings: [{ bounds: exactly(Math.max(0, lastedMs ?? pauseMs ?? value)), cause }],
    blindSpots: [lastedMs !== undefined && 'endedByCleanUp'],
  };
}

function findProducerCause(
  measure: MeasureName,
  producer: ProducerVerdict,
  { episodes = [], gaps = [] }: DrillEvidence,
): ClaimCause | null {
  if (measure === 'lost') return findLossCause(episodes, producer.acks === 'all');
  if (measure === 'duplicated') return { kind: 'retry' };
  if (measure !== 'writesUnavailableMs') return null;
  if (producer.isSlow) return { kind: 'slowResponses' };
  const pause = gaps.find(
    ({ client, kind, fromMs, toMs }) =>
      client === producer.producer && kind === 'writes' && toMs - fromMs === producer.unavailableMs,
  );
  const [longest] = (pause?.waits ?? []).toSorted((one, other) => other.toMs - other.fromMs - (one.toMs - one.fromMs));
  return longest === undefined ? null : obstacles[longest.reason];
}

/** Returns the claim for a key such as `lost.checkout`. For a key without a client, it is that of the worst client. */
export function selectClaim(evidence: DrillEvidence, key: string): Claim | undefined {
  const claims = evidence.claims ?? derivedClaims.get(evidence) ?? makeDrillClaims(evidence);
  if (evidence.claims === undefined) derivedClaims.set(evidence, claims);
  const { name, client } = parseMeasureKey(key);
  return claims
    .filter(
      ({ measure, subject }) => measure === name && (client === null || ('name' in subject && subject.name === client)),
    )
    .sort((one, other) => other.bounds.least - one.bounds.least)[0];
}

/** Whether acknowledgements kept arriving during a producer's longest outage. Null selects the worst producer. */
export const wereWritesSlow = (evidence: DrillEvidence, client: string | null): boolean =>
  selectClaim(evidence, formatMeasureKey('writesUnavailableMs', client))?.cause?.kind === 'slowResponses';

/** Returns the value that a result states for a measure, or null if it was not measured. */
export function findStatedValue(evidence: DrillEvidence, key: string): number | null {
  const claim = isKeyOf(key, 'offlineMs', ...pauseMeasures) ? selectClaim(evidence, key) : undefined;
  return claim === undefined || isUnknown(claim.bounds) ? (evidence.measures[key] ?? null) : claim.bounds.least;
}
