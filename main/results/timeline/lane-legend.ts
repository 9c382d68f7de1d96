// Builds the legend of a run's timeline, and fits labels into the timeline's bars.

import type { TimelineMarker, TimelineColor, TimelineLane } from './lane-types.ts';

export type LegendEntry = {
  readonly shape: TimelineMarker['shape'] | 'bar';
  readonly tone: TimelineColor;
  readonly text: string;
};

/** The legend text for each combination of row kind, symbol and color, in display order. */
const meanings: readonly (readonly [TimelineLane['kind'], LegendEntry['shape'], TimelineColor, string])[] = [
  ['steps', 'cross', 'lost', 'fault'],
  ['steps', 'disc', 'ok', 'repair'],
  ['steps', 'disc', 'accent', 'other step'],
  ['steps', 'bar', 'muted', 'waiting'],
  ['steps', 'bar', 'lost', 'wait timed out'],
  ['leader', 'bar', 'epoch-0', 'leader epoch'],
  ['broker', 'bar', 'lost', 'broker down'],
  ['broker', 'bar', 'muted', 'broker not running'],
  ['broker', 'bar', 'frozen', 'broker frozen'],
  ['broker', 'bar', 'degraded', 'broker fenced'],
  ['broker', 'diamond', 'accent', 'elected leader'],
  ['broker', 'diamond', 'lost', 'unclean election'],
  ['broker', 'crown', 'accent', 'elected controller'],
  ['broker', 'tick', 'degraded', 'leaves the ISR or requests votes'],
  ['broker', 'tick', 'ok', 'joins the ISR'],
  ['broker', 'cross', 'degraded', 'log truncated'],
  ['client', 'bar', 'lost', 'client paused'],
  ['client', 'bar', 'degraded', 'writes slow'],
  ['client', 'tick', 'degraded', 'retry or rebalance'],
  ['client', 'cross', 'lost', 'client stalls, gives up or crashes'],
  ['client', 'tick', 'accent', 'new leader found or group joined'],
  ['client', 'tick', 'ok', 'client resumes'],
  ['client', 'tick', 'frozen', 'client frozen or resumed'],
  ['client', 'tick', 'muted', 'other client event'],
  ['transaction', 'bar', 'ok', 'transaction committed'],
  ['transaction', 'bar', 'degraded', 'transaction aborted'],
  ['transaction', 'bar', 'muted', 'transaction open'],
  ['transaction', 'tick', 'ok', 'commit decided'],
  ['transaction', 'tick', 'degraded', 'abort decided'],
  ['transaction', 'tick', 'muted', 'other transaction event'],
  ['transaction', 'cross', 'lost', 'producer fenced'],
];

/** Returns the legend entries for the symbols and colors that appear in these timeline rows. */
export function buildTimelineLegend(lanes: readonly TimelineLane[]): readonly LegendEntry[] {
  const drawn = new Set(
    lanes.flatMap(({ kind, spans, marks }) => [
      ...spans.map(({ tone }) => `${kind} bar ${kind === 'leader' ? 'epoch-0' : tone}`),
      ...marks.map(({ shape, tone }) => `${kind} ${shape} ${tone}`),
    ]),
  );
  const entries = new Map<string, LegendEntry>();
  for (const [kind, shape, tone, meaning] of meanings) {
    if (!drawn.has(`${kind} ${shape} ${tone}`)) continue;
    const earlier = entries.get(`${shape} ${tone}`);
    entries.set(`${shape} ${tone}`, { shape, tone, text: earlier ? `${earlier.text}; ${meaning}` : meaning });
  }
  return [...entries.values()];
}

/**
 * The SVG path of each timeline symbol, centered on the origin. Distinct shapes let color-blind readers tell the
 * symbols apart.
 */
export const timelineSymbolSvgPaths: Readonly<Record<TimelineMarker['shape'], string>> = {
  diamond: 'M0-6 6 0 0 6-6 0z',
  crown: 'M-6 4v-7l3 3 3-5 3 5 3-3v7z',
  disc: 'M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0z',
  cross: 'M-5-3-3-5 0-2 3-5 5-3 2 0 5 3 3 5 0 2-3 5-5 3-2 0z',
  tick: 'M-1.25-6h2.5v12h-2.5z',
};

/**
 * The label's offset in pixels from the start of its bar, so that it does not overlap an event symbol drawn at the
 * start.
 */
const barLabelInset = 9;
const markRadius = 6;
const letterWidth = 5.8;
const lettersMin = 6;

/**
 * Positions a label inside the bar between the pixels `left` and `right`, avoiding the symbols at the positions in
 * `marks`. If no free stretch is wide enough, the label is shortened or omitted.
 */
export function placeBarLabel(
  label: string,
  left: number,
  right: number,
  marks: readonly number[],
): { readonly x: number; readonly text: string } {
  const edges = [left, ...marks.filter((at) => at > left && at < right + markRadius).sort((one, other) => one - other)];
  const candidates = edges.map((from, index) => {
    const next = edges[index + 1];
    const to = next === undefined ? right : next - markRadius;
    return { x: from + barLabelInset, text: fitBarLabel(label, to - from) };
  });
  const untruncated = candidates.find(({ text }) => text === label);
  return (
    untruncated ?? candidates.reduce((best, candidate) => (candidate.text.length > best.text.length ? candidate : best))
  );
}

/** Shortens a label to fit into a bar of `width` pixels. Returns an empty string if too little of it would remain. */
function fitBarLabel(label: string, width: number): string {
  const letters = Math.floor((width - barLabelInset - 2) / letterWidth);
  if (label.length <= letters) return label;
  return letters < lettersMin ? '' : `${label.slice(0, letters - 1).trimEnd()}…`;
}
