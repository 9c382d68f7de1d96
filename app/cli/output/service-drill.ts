// Formats the result of a drill of the user's services for a terminal.

import type { ComparedDrill } from '../../../main/contract/service-drill.ts';
import { formatBrokerEngine } from '../../../main/core/settings/broker-engine.ts';
import { formatDuration } from '../../../main/core/text/format.ts';
import type { DrillCell } from '../../../main/service-drill/common/cells.ts';
import type { FixLines } from '../../../main/probe/common/fix-code.ts';
import { listDrillChanges, nameServices } from '../../../main/service-drill/common/changes.ts';
import { describeProfile } from '../../../main/service-drill/common/failure-words.ts';
import { describeDrill } from '../../../main/service-drill/common/headline.ts';
import { formatAdvice } from '../../../main/service-drill/common/reports.ts';
import { buildDrillTable } from '../../../main/service-drill/common/result-table.ts';
import { formatTable } from './table.ts';
import { escapeToOneLine } from './terminal.ts';

/** The marks replace the colors of the app. */
const marks: Partial<Record<DrillCell['tone'], string>> = {
  unharmed: '✓ ',
  improved: '✓ ',
  undecided: '? ',
  degraded: '! ',
  lost: '✗ ',
};

export function formatServiceDrill(compared: ComparedDrill): string {
  const { drill } = compared;
  const { title, detail } = describeDrill(drill);
  const headline = [title, detail].filter(Boolean).map(escapeToOneLine).join('\n');
  if (drill.failures.length === 0) return `\n${headline}`;
  const { columns, rows } = buildDrillTable(compared);
  const lines = rows.flatMap(({ service, label, cells }) => [
    [service.name, ...cells.map(({ tone, text }) => (marks[tone] ?? '') + text)],
    [`  ${label?.toLowerCase() ?? ''}`, ...cells.map((cell) => (cell.detail === null ? '' : `  ${cell.detail}`))],
  ]);
  const table = formatTable(
    ['', ...columns.map((each) => each.title)],
    [['', ...columns.map((each) => each.detail)], ...lines],
  );
  const shownCode = new Set<string>();
  const formatCodeOnce = ({ title, lines }: FixLines): string[] => {
    const text = lines.join('\n');
    if (shownCode.has(text)) return [`    In ${title}, use the code above that begins with: ${lines[0]}`];
    shownCode.add(text);
    return [`    In ${title}:`, ...lines.map((line) => `      ${line}`)];
  };
  const changes = listDrillChanges(drill).flatMap((change) => {
    const advice = formatAdvice(change);
    return [
      `  ${nameServices(change)}: ${change.observation}`,
      ...change.settings.map((line) => `    + ${line}`),
      ...(advice === null ? [] : [`    ${advice}`]),
      ...change.code.flatMap(formatCodeOnce),
    ];
  });
  const facts = `The drill took ${formatDuration(drill.elapsedMs)} on ${formatBrokerEngine(drill.engine)}. ${describeProfile(drill)}`;
  const sections = [
    headline,
    table,
    ...(changes.length > 0 ? [['What to change', ...changes].map(escapeToOneLine).join('\n')] : []),
    facts,
  ];
  return `\n${sections.join('\n\n')}`;
}
