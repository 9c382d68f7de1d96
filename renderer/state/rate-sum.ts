// Sums the record rates of several partitions, topics or brokers. A missing rate is treated as unknown, not as zero.

import { formatRate, unknownValueText } from '../text/format.ts';

export type TotalRecordRate = {
  /** Sum of the known rates, or null if all are unknown. */
  readonly perSecond: number | null;
  /** Whether at least one rate is unknown. */
  readonly isPartial: boolean;
};

export function sumKnownRates(rates: readonly (number | null)[]): TotalRecordRate {
  const known = rates.filter((rate) => rate !== null);
  const isUnknown = rates.length > 0 && known.length === 0;
  return {
    perSecond: isUnknown ? null : known.reduce((sum, rate) => sum + rate, 0),
    isPartial: known.length < rates.length,
  };
}

export function sumTotalRecordRates(sums: readonly TotalRecordRate[]): TotalRecordRate {
  const { perSecond, isPartial } = sumKnownRates(sums.map((sum) => sum.perSecond));
  return { perSecond, isPartial: isPartial || sums.some((sum) => sum.isPartial) };
}

/**
 * Formats a total record rate as `40`, or as `≥ 40` if some of the summed rates are unknown. Instead of `≥ 0`, returns
 * `—`.
 */
export function formatRateSum({ perSecond, isPartial }: TotalRecordRate): string {
  if (!isPartial) return formatRate(perSecond);
  if ((perSecond ?? 0) === 0) return unknownValueText;
  const text = formatRate(perSecond);
  return text.startsWith('<') ? '> 0' : `≥ ${text}`;
}
