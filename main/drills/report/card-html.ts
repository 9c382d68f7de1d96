// Draws the result card in the HTML report. It needs no script, so the causes and the caveats are in a disclosure.

import { escapeMarkup as text } from '../../results/words/escape-markup.ts';
import type {
  CardAnswer,
  CardBar,
  CardFigure,
  CardTable,
  MethodTable,
  ResultCard,
} from '../../results/words/result-card.ts';

export const cardCss = `
.card{margin:16px 0;padding:14px 18px;border:1px solid var(--line);border-radius:10px}.card p{margin:2px 0;overflow-wrap:anywhere}
.status{float:right;margin:4px 0 0 16px;font-size:13px;font-weight:500}.sentence{font-size:18px;font-weight:600}
.sentence i{display:inline-block;width:10px;height:10px;margin-right:8px;border-radius:50%;background:currentColor}
.card table{min-width:720px;margin-top:10px;table-layout:fixed}.card th,.card td{padding:1px 0;border:0}.card thead{font-size:12px}
.card thead th:first-child{width:18%}.card .text{width:28%}.card tbody th{color:var(--fg);font-weight:600;overflow-wrap:anywhere}
.card small{font-size:12px;font-weight:400;color:var(--soft)}.figure{font-size:22px;font-weight:600}.figure.is-muted{font-weight:400;color:var(--soft)}
.total{display:flex;align-items:center;gap:2px}.total i{min-width:3px;height:10px;border-radius:2px;background:currentColor}.total small{width:48px}
.card .answer{width:auto;min-width:0}.card .answer th,.card .answer td{padding-right:28px;text-align:left}.card .answer th{font-size:12px;font-weight:400;color:var(--soft)}
.card summary{margin:8px 0 0;font-size:13px;font-weight:500;color:var(--accent)}`;

export function renderCardHtml(card: ResultCard): string {
  const { answer, headline, tone, cause, status, output, tables, unmet = [], remarks = [], caveats = [] } = card;
  const causes = tables.flatMap(({ rows }) =>
    rows.flatMap(({ figures }) => figures.flatMap((each) => each.cause ?? [])),
  );
  const notes = [...new Set(causes), ...caveats.map((each) => each.text)].map((note) => `<p>${text(note)}</p>`);
  if (card.method) notes.unshift(renderMethod(card.method));
  const summary = ['Causes', ...caveats.map(({ label }) => label)].join(' · ');
  const tablesHtml = tables.map(renderTable).join('');
  const parts = [
    status ? `<b class="status${status.hasFailed ? ' is-lost' : ''}">${text(status.text)}</b>` : '',
    answer ? `<p class="soft">${text(answer.question)}</p>` : '',
    `<p class="sentence"><i class="is-${tone}" aria-hidden="true"></i>${text(headline)}</p>`,
    cause === null ? '' : `<p class="soft">${text(cause)}</p>`,
    output ? `<pre>${text(output)}</pre>` : '',
    ...unmet.map((each) => `<p class="is-lost"><b>Expectation not met.</b> ${text(each)}</p>`),
    answer ? renderAnswerFigures(answer) : tablesHtml,
    ...remarks.map((each) => `<p class="is-${each.tone}">${text(each.sentence)}</p>`),
    answer ? `<details><summary>Figures by client</summary>${tablesHtml}</details>` : '',
    notes.length === 0 ? '' : `<details><summary>${text(summary)}</summary>${notes.join('')}</details>`,
  ];
  return `<section class="card" aria-label="Verdict">${parts.join('')}</section>`;
}

function renderMethod({ columns, rows }: MethodTable): string {
  const renderRow = (tag: string, cells: readonly string[]): string =>
    `<tr>${cells.map((each) => `<${tag} class="text">${text(each)}</${tag}>`).join('')}</tr>`;
  return `<table>${renderRow('th', columns)}${rows.map((cells) => renderRow('td', cells)).join('')}</table>`;
}

function renderAnswerFigures({ figures }: CardAnswer): string {
  const heads = figures.map(({ label }) => `<th>${text(label)}</th>`).join('');
  return `<table class="answer"><tr>${heads}</tr><tr>${figures.map(renderFigure).join('')}</tr></table>`;
}

function renderTable({ title, barTitle, columns, rows }: CardTable): string {
  const heads = columns.map(({ label }) => `<th>${text(label)}</th>`).join('');
  const barHead = barTitle === '' ? '<td class="text"></td>' : `<th class="text">${text(barTitle)}</th>`;
  const lines = rows.map(
    ({ client, detail, bar, figures }) =>
      `<tr><th scope="row">${text(client)} <small>${text(detail)}</small></th><td>${bar === null ? '' : renderBar(bar)}</td>${figures.map(renderFigure).join('')}</tr>`,
  );
  return `<div class="wide"><table><thead><tr><th>${text(title)}</th>${barHead}${heads}</tr></thead><tbody>${lines.join('')}</tbody></table></div>`;
}

function renderBar({ total, parts }: CardBar): string {
  const segments = parts.map(
    (part) => `<i class="is-${part.tone}" style="flex:${text(part.count)}" title="${text(part.text)}"></i>`,
  );
  return `<span class="total">${segments.join('')}<small>${text(total)}</small></span>`;
}

function renderFigure(figure: CardFigure): string {
  const bound = figure.bound === undefined ? '' : `<small>${text(figure.bound)}</small> `;
  const before = figure.before === undefined ? '' : `<small>, was ${text(figure.before)}</small>`;
  return `<td class="figure is-${figure.tone}" title="${text(figure.cause ?? '')}">${bound}${text(figure.text)}${before}</td>`;
}
