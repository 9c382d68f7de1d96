// Holds a result card to the JSON of its verdict, and checks the what-ifs that are offered beside it.

import { expect } from 'vitest';
import type { DrillRunRecord, DrillVerdict } from '../../../../main/contract/drill-views.ts';
import { formatDuration } from '../../../../main/core/text/format.ts';
import { writeWhatIf } from '../../../../main/drills/write-what-if.ts';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { keepRecordedRoles } from '../../../../main/drills/common/what-if/recorded-roles.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { suggestChanges } from '../../../../main/drills/common/what-if/suggest-changes.ts';
import { buildDrillCard } from '../../../../main/results/words/drill-card.ts';
import { listHarms } from '../../../../main/results/words/harms.ts';
import { formatFigure, listFoldedRows } from '../../../../main/results/words/result-card.ts';

/** The measure under each heading. This list is independent of the card's own, so that a swapped column is noticed. */
const measuresByHeading: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Producer: {
    'Acknowledged records': 'acknowledged',
    Lost: 'lost',
    Duplicated: 'duplicated',
    'Out of order': 'reordered',
    Failed: 'failed',
    'Failed but written': 'failedButWritten',
    'Not sent': 'unsent',
    Deleted: 'deleted',
    'Latency, p99': 'latencyP99Ms',
    'Longest pause': 'writesUnavailableMs',
  },
  Group: {
    'Records read': 'consumed',
    'Never processed': 'skipped',
    'Read again': 'deliveredAgain',
    'Highest lag': 'maxLag',
    'Out of key order': 'overtaken',
    Crashes: 'crashes',
    'Longest delay': 'readDelayMs',
    'Unable to commit': 'commitsUnavailableMs',
    'Longest pause': 'readsUnavailableMs',
  },
  Copier: {
    'Copies written': 'copies',
    'Not copied': 'copiesLost',
    Duplicated: 'copiesDuplicated',
    'Processed again': 'workedAgain',
    'Longest pause': 'copiesUnavailableMs',
  },
};

function readFromJson(json: DrillVerdict, measure: string, client: string): string {
  const key = `${measure}.${client}`;
  const value = json.measures[key];
  if (value === undefined) return `no measure ${key}`;
  if (value === null) return 'unknown';
  if (!measure.endsWith('Ms')) return value.toLocaleString('en-US');
  const producer = json.producers.find((each) => each.producer === client);
  if (value === 0 && measure.endsWith('UnavailableMs')) return producer ? '≤ 250 ms' : '≤ 500 ms';
  const lastedMs = json.hadLongerOutage?.includes(key) ? undefined : json.unresolvedMs?.[key];
  const length =
    lastedMs === undefined ? formatDuration(producer?.unavailableMs ?? value) : `≥ ${formatDuration(lastedMs)}`;
  return producer?.isSlow && lastedMs === undefined ? `≤ ${length}` : length;
}

export function checkCard(verdict: DrillVerdict): void {
  const json = JSON.parse(JSON.stringify(verdict)) as DrillVerdict;
  const { tables, tone } = buildDrillCard(verdict);
  for (const { title, barTitle, columns, rows } of tables) {
    const measures = [barTitle, ...columns.map(({ label }) => label)].map(
      (heading) => measuresByHeading[title]?.[heading] ?? heading,
    );
    for (const { client, bar, figures } of rows)
      expect([bar?.total, ...figures.map(formatFigure)], client).toEqual(
        measures.map((measure) => readFromJson(json, measure, client)),
      );
  }
  const rows = tables.flatMap((table) => table.rows);
  const clients = new Set(Object.keys(json.measures).flatMap((key) => key.split('.')[1] ?? []));
  expect(rows.map(({ client }) => client).sort()).toEqual([...clients].sort());

  const folded = listFoldedRows(tables);
  const visibleKeys = rows.flatMap((row) => (folded.includes(row) ? [] : row.figures.map(({ key }) => key)));
  const harms = listHarms(json).filter(({ client }) => client !== null);
  expect(visibleKeys).toEqual(expect.arrayContaining(harms.map(({ name }) => name)));
  if (harms.some(({ kind }) => kind !== 'pause')) expect(tone).not.toBe('ok');
}

/** Each suggestion must give a valid drill, also once the run's brokers have been fixed in their roles, and acks=1 must lose records. */
export async function checkSuggestions(run: DrillRunRecord): Promise<void> {
  for (const { label, change } of suggestChanges(run)) {
    const { source, fork } = writeWhatIf(keepRecordedRoles(run), run.steps, change);
    expect(fork.opening).toContain(label.replace('the fix was applied: ', ''));
    const plan = planDrill(source, label);
    if (!label.includes('acks=1')) continue;
    const { verdict } = await simulateDrill({ plan, seed: run.seed });
    expect(verdict?.measures['lost'], label).toBeGreaterThan(0);
  }
}
