// The part of a search's report that the page shows and saves. Each sequence carries its drill as text, so a saved result
// does not depend on how the search represents failures.

import * as v from 'valibot';
import type { SearchReport } from '../../../main/explore/report.ts';
import type { Schedule } from '../../../main/explore/schedules.ts';
import { columnLabels, harmLabels, type Case } from '../../../main/explore/table.ts';
import { offsetsTopic } from '../../../main/core/internal-topics.ts';
import { writeBreachDrill } from '../../../main/explore/case-drill.ts';

const listOf = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());
const texts = listOf(v.string());
const statement = v.object({ sentence: v.string(), measure: v.string(), drill: v.nullable(v.string()) });
const comparisonCell = v.object({
  state: v.picklist(['clean', 'unavoidable', 'avoidable', 'unknown']),
  text: v.string(),
});
const tableCell = v.object({ summary: v.string(), needsFewer: v.boolean(), shortest: v.nullable(statement) });

export const searchResultSchema = v.object({
  title: v.string(),
  verdict: v.object({ state: v.picklist(['unsafe', 'weak', 'sound', 'undecided']), sentence: v.string() }),
  warnings: listOf(statement),
  caveats: texts,
  changes: listOf(
    v.object({
      scope: v.picklist(['topic', 'client', 'cluster', 'brokers']),
      sentence: v.string(),
      snippet: v.optional(v.string()),
    }),
  ),
  fixesOffsetsTopic: v.boolean(),
  comparison: listOf(v.object({ label: v.string(), now: comparisonCell, fixed: v.nullable(comparisonCell) })),
  costs: texts,
  expectations: listOf(v.object({ ...statement.entries, state: v.picklist(['broken', 'kept', 'undecided']) })),
  unavoidable: listOf(statement),
  table: v.object({ columns: texts, rows: listOf(v.object({ label: v.string(), cells: listOf(tableCell) })) }),
  notes: texts,
  progress: v.string(),
});

export type SearchResult = v.InferOutput<typeof searchResultSchema>;
/** A sentence of the result, with the drill that demonstrates it if there is one. */
export type Statement = v.InferOutput<typeof statement>;

export function toSearchResult(report: SearchReport, writeDrill: (schedule: Schedule) => string): SearchResult {
  const { subject, verdict, caveats, comparison, costs, columns, notes, progress } = report;
  const toStatement = ({ sentence, measure, schedule }: Case): Statement => ({
    sentence,
    measure,
    drill: writeDrill(schedule),
  });
  const rows = subject.testedHarms.map((harm) => ({
    label: harmLabels[harm],
    cells: report.cells
      .filter((cell) => cell.harm === harm && columns.includes(cell.column))
      .map(({ summary, needsFewer, cases: [first] }) => ({
        summary,
        needsFewer,
        shortest: first ? toStatement(first) : null,
      })),
  }));
  return {
    title: subject.title,
    verdict,
    warnings: report.warnings.map(toStatement),
    caveats,
    changes: subject.fix?.changes ?? [],
    fixesOffsetsTopic: subject.fix?.changes.some(({ topic }) => topic === offsetsTopic) ?? false,
    comparison,
    costs,
    expectations: report.limits.map(({ sentence, measure, state, schedule }) => ({
      sentence,
      measure,
      state,
      drill: schedule && writeBreachDrill(subject, schedule, measure),
    })),
    unavoidable: report.unavoidable.map(toStatement),
    table: { columns: columns.map((column) => columnLabels[column]), rows },
    notes,
    progress,
  };
}
