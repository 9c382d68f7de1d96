// Words the findings about a service, as the label of a cell and as the predicate of a sentence.

import { isRestart, type Absence, type DrilledService } from '../../contract/service-drill.ts';
import { findLikelyMs, type Wait } from '../../contract/waits.ts';
import { formatInterval, isUnknown, none, unknown, type Interval } from '../../core/interval.ts';
import { formatCount, formatDuration, formatList, plural } from '../../core/text/format.ts';
import { formatDuplicates, formatLoss, toStatedDuration } from '../../results/claims/claim-words.ts';
import { kindWords, nameFailure, nameOccasion } from './failure-words.ts';
import { sumFigures, type Encounter } from './figures.ts';
import type { ServiceFinding } from './service-findings.ts';

const absenceWords: Readonly<Record<Absence, string>> = {
  ended: 'exited',
  reads: 'stopped reading',
  writes: 'stopped writing',
};
const partitionsNamedMax = 3;

const formatNumber = (count: Interval): string => formatInterval(count, formatCount);
const formatAmount = (count: Interval, noun: string): string =>
  formatInterval(count, (value) => plural(value, noun), formatCount);

function formatSeconds(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 60 ? `${seconds} s` : formatDuration(seconds * 1000);
}

/** Returns one figure in whole seconds if the bounds are close, and otherwise a range. */
export function formatRoundedPause(wait: Wait): string {
  const { sign, valueMs } = toStatedDuration(wait);
  if (sign === '≥') return `at least ${formatSeconds(Math.floor(valueMs / 1000) * 1000)}`;
  if (sign !== '≤') return formatSeconds(valueMs);
  const [least, most] = [Math.floor(wait.least / 1000), formatSeconds(Math.ceil(valueMs / 1000) * 1000)];
  if (least === 0) return `up to ${most}`;
  return `${valueMs < 59_000 ? least : formatSeconds(least * 1000)} to ${most}`;
}

export function describeAbsence({ absence, abandonedPartitions: partitions }: Encounter): string {
  const words = absenceWords[absence ?? 'ended'];
  if (partitions === undefined) return words;
  return `${words} ${partitions.length > partitionsNamedMax ? plural(partitions.length, 'partition') : formatList(partitions)}`;
}

/** Returns the end of a sentence with the occasions of an effect. It is empty if only brokers failed. */
function listOccasions(encounters: readonly Encounter[]): string {
  if (!encounters.some(({ failure }) => isRestart(failure))) return '';
  const occasions = encounters.map(({ failure }) =>
    isRestart(failure) ? nameOccasion(failure.kind) : 'when a broker failed',
  );
  return ` ${formatList([...new Set(occasions)])}`;
}

/** Both texts begin in lower case. The subject of `predicate` is the service. */
export function wordFinding(
  service: DrilledService,
  finding: Omit<ServiceFinding, 'weight'>,
): { readonly label: string; readonly predicate: string } {
  const figures = sumFigures(finding.encounters);
  const worst = findWorstEncounter(finding);
  const [lost, duplicated] = [figures.lost ?? unknown, figures.duplicated ?? none];
  const areAcknowledged = service.producers.every(({ acks }) => acks !== 0);
  const occasions = listOccasions(finding.encounters);
  const same = (text: string) => ({ label: text, predicate: text });
  switch (finding.kind) {
    case 'lost':
      return { label: `${formatNumber(lost)} lost`, predicate: formatLoss(lost, areAcknowledged) };
    case 'mayHaveLost':
      return isUnknown(lost)
        ? { label: 'losses unknown', predicate: 'may have lost records' }
        : { label: `may have lost ${formatNumber(lost)}`, predicate: formatLoss(lost, areAcknowledged) };
    case 'withoutResult': {
      const { least, most } = figures.withoutResult ?? none;
      const bound = least === most ? '' : 'at least ';
      if (service.evidence === 'byCheck')
        return {
          label: `${formatCount(least)} never written`,
          predicate: `accepted ${plural(least, 'record')} that it never wrote${occasions}`,
        };
      return {
        label: `${bound}${formatCount(least)} without a result`,
        predicate: `left ${bound}${plural(least, 'input')} without a result${occasions}`,
      };
    }
    case 'repeatedEffects':
      return {
        label: `${formatCount(figures.repeatedEffectCount)} handled twice`,
        predicate: `repeated the effect of ${plural(figures.repeatedEffectCount, 'input')}${occasions}`,
      };
    case 'wrongResults':
      return {
        label: 'verify failed',
        predicate: `failed its verify command after ${worst ? kindWords[worst.failure.kind].noun : 'a failure'}`,
      };
    case 'commitsAhead':
      return {
        label: `${formatCount(figures.committedAhead)} committed ahead`,
        predicate: `committed ${plural(figures.committedAhead, 'new input')} while all its writes were held`,
      };
    case 'exitCode':
      return { label: `exit code ${worst?.exitCode}`, predicate: `exited with ${worst?.exitCode} after SIGTERM` };
    case 'rejected': {
      const rejected = figures.rejected ?? unknown;
      const writes = isUnknown(rejected) ? 'writes' : formatAmount(rejected, 'write');
      return { label: `${writes} rejected`, predicate: `had ${writes} rejected, and no retry was seen` };
    }
    case 'expired':
      return { label: 'sends may have expired', predicate: 'may have given up on sends while it waited' };
    case 'absence': {
      const absence = worst === undefined ? '' : describeAbsence(worst);
      if (worst?.absence === 'ended' && isRestart(worst.failure))
        return { label: 'did not start again', predicate: `did not start again after ${nameFailure(worst.failure)}` };
      const when = worst === undefined ? '' : ` after ${nameFailure(worst.failure)}`;
      return { label: absence, predicate: `${absence}${when}, and did not come back within two minutes` };
    }
    case 'duplicated': {
      // The ordinary repeats of other failures are no part of this finding.
      const kinds = formatList([...new Set(finding.encounters.map(({ failure }) => kindWords[failure.kind].noun))]);
      return {
        label: `${formatNumber(duplicated)} duplicated`,
        predicate: `${formatDuplicates(duplicated)} in ${kinds}`,
      };
    }
    case 'fetchedAgain': {
      const repeats = figures.possibleRepeats ?? none;
      return {
        label: `${formatNumber(repeats)} fetched again`,
        predicate: `fetched ${formatAmount(repeats, 'record')} again`,
      };
    }
    case 'killed': {
      const timeout = formatSeconds(worst?.killedAfterMs ?? 0);
      return {
        label: `killed after ${timeout}`,
        predicate: `was still running ${timeout} after SIGTERM, and had to be killed`,
      };
    }
    case 'session': {
      const { timeoutMs = 0, isOwnTimeout = false, isByDesign = false } = worst?.session ?? {};
      const pause = formatSeconds(timeoutMs);
      const behavior = isByDesign
        ? 'stays in its group when it closes, as Kafka Streams does'
        : 'exits without leaving its group';
      const basis = isOwnTimeout ? 'its session timeout' : 'Kafka’s default session timeout';
      return {
        label: `pauses ${pause} (derived)`,
        predicate: `${behavior}, so each deploy pauses it for ${pause} (derived from ${basis})`,
      };
    }
    case 'wait': {
      const pause = formatRoundedPause(worst?.waitedMs ?? unknown);
      return { label: `paused ${pause}`, predicate: `paused for ${pause}` };
    }
    case 'exits':
      return same(figures.exitCount === 1 ? 'exited once' : `exited ${formatCount(figures.exitCount)} times`);
  }
}

/** Returns the failure that contributed most to a finding. The earliest wins a tie. */
export function findWorstEncounter({ kind, encounters }: Omit<ServiceFinding, 'weight'>): Encounter | undefined {
  const measure = (each: Encounter): number => {
    if (kind === 'wait')
      return isUnknown(each.waitedMs) ? findLikelyMs(each.waitedMs) : toStatedDuration(each.waitedMs).valueMs;
    if (kind === 'absence' || kind === 'expired' || kind === 'wrongResults' || kind === 'exitCode') return 0;
    if (kind === 'mayHaveLost') return each.lost?.most ?? Number.MAX_VALUE;
    if (kind === 'repeatedEffects') return each.repeatedEffects?.count ?? 0;
    if (kind === 'rejected') return each.rejected?.most ?? 0;
    if (kind === 'commitsAhead') return each.committedAhead ?? 0;
    if (kind === 'killed') return each.killedAfterMs ?? 0;
    if (kind === 'session') return each.session?.timeoutMs ?? 0;
    return kind === 'exits' ? each.exitCount : (each[kind]?.least ?? 0);
  };
  return encounters.toSorted((one, other) => measure(other) - measure(one))[0];
}
