// Decides which harms a result blames on a step of the operator, and takes the failures out of their suspects.

import type { ClientOutage, DrillCauses, OperatorChange, SuspectedFailures } from '../../contract/drill-causes.ts';
import { formatMeasureKey } from '../../contract/measures.ts';
import { fewRecordsMax, pauseMsMin } from '../../core/clients/pauses.ts';
import { findShorterPause, formatShorterPauseKey } from '../../results/timeline/client-gaps.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import type { PacedProducer } from '../clients/paced-producer.ts';
import { lengthOf } from '../clients/pause-meter.ts';
import type { StatedCause } from './cause-sentence.ts';
import type { Findings } from './findings.ts';
import { burstMeasures, divideHarm, isDivided, type HarmShare } from './harm-bursts.ts';
import {
  findAddedPartitions,
  findChangeBehind,
  findRetentionChange,
  findUncleanChange,
  type BlamedChange,
} from './operator-changes.ts';
import { findLongestGap, wholePauseShareMin } from './pause-causes.ts';
import { findRefusingConfigs, listErrors, listRecordsEndedIn } from './refusals.ts';
import { listStrongFailures } from './suspected-failures.ts';

/** `inDoubt` marks a count that no single step explains, so that its headline may name none. */
type Entry = readonly [key: string, cause: BlamedChange | 'inDoubt' | null];

/** Returns the operator's step behind a producer's pause, which can consist of rejected records. */
function findChangeBehindWrites(gap: ClientOutage, findings: Findings): BlamedChange | null {
  const during = listRecordsEndedIn(gap, findings);
  const rejected = during.filter(({ error }) => error !== null && findRefusingConfigs(error, findings).length > 0);
  // Other errors do not show what the producer waited for, which can have been a throttle.
  const change = findChangeBehind({ ...gap, errors: listErrors(rejected) }, findings);
  // A step explains a pause only if it was at work for most of it, and rejections only if they hit most of its records.
  const latestMs = gap.fromMs + Math.max(pauseMsMin, lengthOf(gap) * (1 - wholePauseShareMin));
  const isMixed = rejected.length > 0 && rejected.length < during.length * wholePauseShareMin;
  return change !== null && (change.atMs > latestMs || isMixed) ? { ...change, role: 'part' } : change;
}

/** A step can move the leaders that a later failure strikes, so a few records might have been harmed without it too. */
const isMarginal = ({ count, change }: HarmShare, findings: Findings): boolean =>
  change?.role === 'alone' &&
  count <= fewRecordsMax &&
  listStrongFailures(findings).some(({ atMs }) => atMs > change.atMs);

function listProducerEntries(producer: PacedProducer, findings: Findings): readonly Entry[] {
  const { name } = producer.plan;
  const forPause = (key: string, gap: ClientOutage | undefined): Entry => [
    key,
    gap === undefined ? null : findChangeBehindWrites(gap, findings),
  ];
  const longest = forPause(formatMeasureKey('writesUnavailableMs', name), findLongestGap(findings, name, 'writes'));
  const ofCounts = burstMeasures.map((measure): Entry => {
    const unclean = measure === 'lost' ? findUncleanChange(name, findings) : null;
    const shares = divideHarm(measure, producer, findings);
    const isInDoubt = isDivided(shares) || shares.some((share) => isMarginal(share, findings));
    return [formatMeasureKey(measure, name), isInDoubt ? 'inDoubt' : (shares[0]?.change ?? unclean)];
  });
  return [longest, forPause(formatShorterPauseKey(name), findShorterPause(name, findings.gaps)), ...ofCounts];
}

function listGroupEntries(
  { plan: { name, topic }, observations }: ConsumerGroupWorkload,
  pauseAfterStartUp: ClientOutage | undefined,
  findings: Findings,
): readonly Entry[] {
  const forPause = (key: string, gap: ClientOutage | undefined): Entry => [
    key,
    gap === undefined ? null : findChangeBehind(gap, findings),
  ];
  const wasDeleted =
    observations.incidents.some(({ kind }) => kind === 'outOfRange') &&
    findings.logs.some((log) => log.topic === findings.prefix + topic && log.logStartOffset > 0);
  const retention = wasDeleted && observations.skippedAtStart === 0 ? findRetentionChange(topic, findings) : null;
  const hasReordered = (findings.measures['reordered'] ?? 0) > 0;
  const hasOnlyStartedLate =
    observations.skippedAtStart === 0 &&
    observations.incidents.every(({ kind }) => kind !== 'outOfRange' && kind !== 'truncated' && kind !== 'crash') &&
    observations.incidents.some(({ kind }) => kind === 'startedAtEnd');
  return [
    forPause(formatMeasureKey('readsUnavailableMs', name), findLongestGap(findings, name, 'reads')),
    forPause(formatShorterPauseKey(name, 'reads'), pauseAfterStartUp),
    [formatMeasureKey('overtaken', name), hasReordered ? null : findAddedPartitions(topic, findings)],
    [formatMeasureKey('skipped', name), hasOnlyStartedLate ? findAddedPartitions(topic, findings) : retention],
  ];
}

export function blameOperatorChanges(
  causes: ReadonlyMap<string, readonly StatedCause[]>,
  suspects: Readonly<Record<string, SuspectedFailures>>,
  pausesAfterStartUp: readonly ClientOutage[],
  findings: Findings,
): Pick<DrillCauses, 'suspects' | 'blamedChanges'> {
  const { producers, groups } = findings.clients;
  const findLaterPause = (name: string) => pausesAfterStartUp.find(({ client }) => client === name);
  const entries = [
    ...[...producers.values()].flatMap((producer) => listProducerEntries(producer, findings)),
    ...[...groups].flatMap(([name, group]) => listGroupEntries(group, findLaterPause(name), findings)),
  ];
  const narrowed = { ...suspects };
  const blamedChanges: Record<string, OperatorChange> = {};
  for (const [key, cause] of entries) {
    if (cause === null || findings.measures[key] === 0) continue;
    const isCount = burstMeasures.some((measure) => key.startsWith(`${measure}.`));
    const isStated = ({ mechanism }: BlamedChange): boolean =>
      mechanism === undefined || (causes.get(key) ?? []).some((each) => each.mechanism === mechanism);
    const isNamed = cause !== 'inDoubt' && cause.role !== 'part' && (isCount || isStated(cause));
    if (isNamed) blamedChanges[key] = { atMs: cause.atMs, clause: cause.clause };
    if (!isNamed || cause.role !== 'withFailure') narrowed[key] = { atMs: [], blame: 'one' };
  }
  return { suspects: narrowed, ...(Object.keys(blamedChanges).length > 0 && { blamedChanges }) };
}
