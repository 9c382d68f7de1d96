// Formats the comparisons as tables for tests/campaigns/figures.

import { isPause, toleranceMs, type Comparison } from './compare.ts';
import { findKnownDifference } from './known-differences.ts';
import { readObservations } from './observations.ts';

const labels: Readonly<Record<string, string>> = {
  writesUnavailableMs: 'writes wait',
  readsUnavailableMs: 'reads wait',
  copiesUnavailableMs: 'copies wait',
  moveMs: 'wait for the move',
  deliveredAgain: 'read again',
};

const formatRow = (...cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`;
const formatTable = (head: readonly string[], rows: readonly string[]): string =>
  ['<!-- prettier-ignore -->', formatRow(...head), formatRow(...head.map(() => '---')), ...rows].join('\n');
const sidesOf = ({ simulated, java, librdkafka }: Comparison) => [simulated, java, librdkafka];

function formatMeasure(measure: string): string {
  const [name = '', client] = measure.split('.');
  return `${labels[name] ?? name} (${client})`;
}

function formatRange(measure: string, values: readonly number[]): string {
  if (values.length === 0) return 'not run';
  const ends = [Math.min(...values), Math.max(...values)].map((end) =>
    isPause(measure) ? Math.round(end / 1000) : end,
  );
  return [...new Set(ends)].join('–') + (isPause(measure) ? ' s' : '');
}

/** Selects the disagreements, the pauses of the clients with default timeouts, and the counts above zero. */
function isNotable(comparison: Comparison): boolean {
  const { measure, agrees } = comparison;
  const most = Math.max(...sidesOf(comparison).flat());
  return (
    !agrees || (isPause(measure) ? most > toleranceMs && /^reads|^copies|^move|idempotent$/.test(measure) : most > 0)
  );
}

/** Whether either side saw an effect. Two zeros agree too easily to count as evidence. */
function hasEffect({ measure, simulated, java }: Comparison): boolean {
  return Math.max(...simulated, ...java) > (isPause(measure) ? toleranceMs : 0);
}

const formatAgreeing = (comparisons: readonly Comparison[]): string =>
  `${comparisons.filter(({ agrees }) => agrees).length} of ${comparisons.length}`;

export function formatComparisons(comparisons: readonly Comparison[]): string {
  const firm = comparisons.filter(({ race }) => race === null);
  const names = [...new Set(comparisons.map(({ scenario }) => scenario))];
  const loads = names.flatMap(readObservations).map(({ load }) => load);
  const rows = names.map((name) => {
    const notable = firm.filter((each) => each.scenario === name && isNotable(each));
    const hasRace = comparisons.some(({ scenario, race }) => scenario === name && race !== null);
    const titles = notable.map(
      ({ measure, agrees }) =>
        formatMeasure(measure) + (agrees ? '' : ` **differs: ${findKnownDifference(name, measure) ?? 'unexplained'}**`),
    );
    const sides = (['simulated', 'java', 'librdkafka'] as const).map((side) =>
      notable.map((each) => formatRange(each.measure, each[side])).join('<br>'),
    );
    return formatRow(
      name,
      readObservations(name).length,
      titles.join('<br>') || (hasRace ? 'see the races' : 'no effect'),
      ...sides,
    );
  });
  const raceRows = comparisons.flatMap((each) => {
    if (each.race === null) return [];
    const sides = sidesOf(each).map((values) => {
      const share = isPause(each.measure) ? '' : `${values.filter((value) => value > 0).length} of `;
      return `${formatRange(each.measure, values)} (${share}${values.length})`;
    });
    return formatRow(each.scenario, formatMeasure(each.measure), ...sides, each.race);
  });
  return [
    `**${formatAgreeing(firm.filter(hasEffect))} effects in ${names.length} scenarios agree with Java.** An effect is a count above zero or a pause above ${toleranceMs / 1000} s, on either side. With the measures that show no effect, ${formatAgreeing(firm)} agree, and ${raceRows.length} more are races. The load average of the ${loads.length} runs on Kafka was ${formatRange('load', loads)}.`,
    formatTable(['scenario', 'runs', 'measure (client)', 'simulated', 'Java', 'librdkafka'], rows),
    '### Races\n\nThe parentheses give the number of samples, and for a count how many of them were above zero.',
    formatTable(['scenario', 'measure (client)', 'simulated', 'Java', 'librdkafka', 'depends on'], raceRows),
  ].join('\n\n');
}
