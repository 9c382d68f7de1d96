// Draws a report's SVG charts: lanes for brokers, clients and transactions, and curves on the same time axis.

import type { DrillRunRecord, DrillSample } from '../../../contract/drill-views.ts';
import { formatCount } from '../../timeline/format.ts';
import type { TimelineLane, LaneMark, LaneTone } from '../../timeline/lane-types.ts';
import { laneInputFromRun, buildRunLanes } from '../../timeline/run-lanes.ts';
import { escapeMarkup as text } from '../../escape-markup.ts';

const width = 1040;
const labelWidth = 130;
const laneHeight = 22;
const chartHeight = 90;

/** Explains the timeline's shapes to readers who have never seen the app. */
export function legendHtml(): string {
  const mark = (shape: LaneMark['shape'], tone: LaneTone, words: string) =>
    `<span><svg width="14" height="14" viewBox="-7 -7 14 14" style="color:${colours[tone]}" aria-hidden="true">${shapes[shape]}</svg>${words}</span>`;
  const span = (tone: LaneTone, words: string) =>
    `<span><i style="background:${colours[tone]};opacity:.5"></i>${words}</span>`;
  return `<p class="legend">${[
    mark('cross', 'lost', 'fault'),
    mark('disc', 'ok', 'repair'),
    span('lost', 'broker down, or client blocked'),
    span('frozen', 'a frozen broker'),
    span('degraded', 'a fenced broker'),
    mark('diamond', 'accent', 'leads a partition'),
    mark('crown', 'accent', 'leads the quorum'),
    mark('tick', 'degraded', 'leaves the ISR, retries, rebalances'),
    mark('tick', 'ok', 'recovers'),
  ].join('')}</p>`;
}

/** The lanes of the Drills screen: steps, brokers, clients, transactions. */
export function renderTimelineSvg(run: DrillRunRecord): string {
  const x = scale(run);
  const lanes = buildRunLanes(laneInputFromRun(run));
  const bottom = lanes.length * laneHeight;
  const faults = run.steps.filter(({ kind }) => kind === 'fault' || kind === 'repair');
  const lines = faults.map(({ startMs, kind, text: what }) => {
    const colour = kind === 'fault' ? colours.lost : colours.ok;
    return `<line x1="${x(startMs)}" x2="${x(startMs)}" y1="0" y2="${bottom}" stroke="${colour}" stroke-dasharray="3 3"><title>${text(what)}</title></line>`;
  });
  const rows = lanes.map((lane, index) => laneGroup(lane, index * laneHeight, x, run.elapsedMs));
  const height = bottom + 20;
  return `<svg viewBox="0 0 ${width} ${height}" role="img" aria-label="Timeline of the run">${lines.join('')}${rows.join('')}${axis(run, height)}</svg>`;
}

const colours: Readonly<Record<LaneTone, string>> = {
  accent: 'var(--accent)',
  ok: 'var(--ok)',
  degraded: 'var(--warn)',
  lost: 'var(--bad)',
  frozen: 'var(--frozen)',
  muted: 'var(--soft)',
  'epoch-0': 'var(--epoch-0)',
  'epoch-1': 'var(--epoch-1)',
  'epoch-2': 'var(--epoch-2)',
  'epoch-3': 'var(--epoch-3)',
  'epoch-4': 'var(--epoch-4)',
  'epoch-5': 'var(--epoch-5)',
};

/** Shapes centered on the origin. They let colour-blind readers distinguish the marks. */
const shapes: Readonly<Record<LaneMark['shape'], string>> = {
  diamond: '<path d="M0-6 6 0 0 6-6 0z" fill="currentColor"/>',
  crown: '<path d="M-6 4v-7l3 3 3-5 3 5 3-3v7z" fill="currentColor"/>',
  disc: '<circle r="5" fill="currentColor"/>',
  cross: '<path d="m-4-4 8 8m0-8-8 8" stroke="currentColor" stroke-width="2.5"/>',
  tick: '<rect x="-1.25" y="-6" width="2.5" height="12" fill="currentColor"/>',
};

function laneGroup(lane: TimelineLane, top: number, x: (atMs: number) => number, endMs: number): string {
  const isThin = lane.kind === 'steps';
  const middle = top + laneHeight / 2;
  const spans = lane.spans.map(({ fromMs, toMs, tone, text: what }) => {
    const length = Math.max(2, x(toMs ?? endMs) - x(fromMs));
    return `<rect x="${x(fromMs)}" y="${middle - (isThin ? 3 : 7)}" width="${length}" height="${isThin ? 6 : 14}" rx="2" fill="${colours[tone]}" fill-opacity="${lane.kind === 'leader' ? 0.12 : 0.35}" stroke="${colours[tone]}"><title>${text(what)}</title></rect>`;
  });
  const marks = lane.marks.map(
    ({ atMs, shape, tone, text: what }) =>
      `<g transform="translate(${x(atMs)} ${middle})" style="color:${colours[tone]}"><title>${text(what)}</title>${shapes[shape]}</g>`,
  );
  const labels = lane.spans.flatMap(({ fromMs, toMs, label }) =>
    label === undefined || x(toMs ?? endMs) - x(fromMs) < label.length * 7
      ? []
      : [`<text x="${x(fromMs) + 5}" y="${middle + 4}" style="fill:var(--fg)">${text(label)}</text>`],
  );
  return `<text x="0" y="${middle + 4}">${text(lane.label)}</text><line x1="${labelWidth}" x2="${width}" y1="${middle}" y2="${middle}" stroke="var(--line)"/>${spans.join('')}${labels.join('')}${marks.join('')}`;
}

export function renderChartSvg(run: DrillRunRecord): string {
  const producers = [...new Set(run.samples.flatMap((sample) => Object.keys(sample.producers)))];
  const groups = [...new Set(run.samples.flatMap((sample) => Object.keys(sample.groups)))];
  const topics = [...new Set(run.samples.flatMap((sample) => Object.keys(sample.topics ?? {})))];
  const charts = [
    chart(run, 'acknowledged/s', producers, (sample, name) => sample.producers[name]?.acknowledgedPerSecond ?? null),
    chart(run, 'latency p99, ms', producers, (sample, name) => sample.producers[name]?.latencyP99Ms ?? null),
    ...topics.map((topic) =>
      chart(run, `records in ${topic}`, ['high watermark', 'log end'], (sample, name) => {
        const offsets = sample.topics?.[topic];
        return (name === 'log end' ? offsets?.logEndOffset : offsets?.highWatermark) ?? null;
      }),
    ),
    ...(groups.length === 0 ? [] : [chart(run, 'lag', groups, (sample, name) => sample.groups[name]?.lag ?? null)]),
  ];
  return charts.join('');
}

const strokes = ['var(--accent)', 'var(--warn)', 'var(--ok)', 'var(--bad)'];
const dashes = ['', '6 3', '2 3', '8 3 2 3'];

function chart(
  run: DrillRunRecord,
  title: string,
  names: readonly string[],
  value: (sample: DrillSample, name: string) => number | null,
): string {
  const x = scale(run);
  const most = Math.max(1, ...run.samples.flatMap((sample) => names.map((name) => value(sample, name) ?? 0)));
  const y = (amount: number) => chartHeight - 18 - (amount / most) * (chartHeight - 32);
  const lines = names.map((name, index) => {
    // Leave a gap in the curve where a sample has no measurement.
    let isPenUp = true;
    const points = run.samples.flatMap((sample) => {
      const amount = value(sample, name);
      const wasUp = isPenUp;
      isPenUp = amount === null;
      return amount === null ? [] : [`${wasUp ? 'M' : 'L'}${x(sample.atMs).toFixed(1)} ${y(amount).toFixed(1)}`];
    });
    const colour = strokes[index % strokes.length] ?? '';
    const dash = dashes[index % dashes.length] ?? '';
    return `<path d="${points.join('')}" fill="none" stroke="${colour}" stroke-width="1.5" stroke-linecap="round" stroke-dasharray="${dash}"/><text x="${labelWidth + 8 + index * 120}" y="10" style="fill:${colour}">${text(name)}</text>`;
  });
  const scaleText = `<text x="0" y="24">${text(title)}</text><text x="0" y="40">max ${formatCount(Math.round(most))}</text>`;
  return `<svg viewBox="0 0 ${width} ${chartHeight}" role="img" aria-label="${text(title)}">${scaleText}<line x1="${labelWidth}" x2="${width}" y1="${y(0)}" y2="${y(0)}" stroke="var(--line)"/>${lines.join('')}${axis(run, chartHeight)}</svg>`;
}

function scale(run: DrillRunRecord): (atMs: number) => number {
  const lengthMs = Math.max(1, run.elapsedMs);
  return (atMs) => labelWidth + (Math.min(Math.max(atMs, 0), lengthMs) / lengthMs) * (width - labelWidth - 10);
}

function axis(run: DrillRunRecord, bottom: number): string {
  const x = scale(run);
  const seconds = Math.max(1, Math.ceil(run.elapsedMs / 1000 / 12));
  const marks: string[] = [];
  for (let second = 0; second * 1000 <= run.elapsedMs; second += seconds) {
    marks.push(`<text x="${x(second * 1000)}" y="${bottom - 4}" text-anchor="middle">${second} s</text>`);
  }
  return marks.join('');
}
