// Arranges the clients of a timeline in one row for each service, with a track each for its reads and its writes.

import type { ClientHistory } from '../../contract/client-history.ts';
import { listGroupServices, type ServiceView } from '../../contract/service-views.ts';
import type { ClientKey } from '../history/client-history.ts';
import { listHistorySpans, withLength } from '../history/history-lanes.ts';
import { nameService } from '../history/service-trouble.ts';
import type { ScrubberLane } from '../timeline/scrubber-lanes.ts';
import type { CardFigure, CardRow, CardTable } from '../words/result-card.ts';

const serviceTitle = 'Service';

export type ClientTrack = {
  readonly history: ClientHistory;
  readonly detail?: string | undefined;
  /** The key is the label of a column. */
  readonly figures: ReadonlyMap<string, CardFigure>;
  readonly rates?: ScrubberLane['rates'];
};

type ServiceRow = { readonly name: string; readonly reads?: ClientTrack; readonly writes?: ClientTrack };

/** Fills the columns that do not apply to a service, such as the losses of one that only reads. */
const blank: CardFigure = { text: '', tone: 'muted' };

const activityOf = ({ role }: ClientKey) => (role === 'group' ? 'reads' : 'writes');

/**
 * A row has room for one group, so a service's further groups get rows under their own names. A group shares the row of a
 * writer only if that service was seen in it, because equal names prove nothing.
 */
function joinTracks(tracks: readonly ClientTrack[], services: readonly ServiceView[] | undefined): ServiceRow[] {
  const rows = new Map<string, ServiceRow>();
  const writerNames = new Set(
    tracks.flatMap(({ history }) => (history.role === 'group' ? [] : nameService(history, services))),
  );
  for (const track of tracks) {
    const { history } = track;
    const activity = activityOf(history);
    const isGroup = activity === 'reads';
    const members = isGroup ? listGroupServices(history.name, services ?? []) : [];
    const isOfAnother = (name: string): boolean =>
      isGroup && writerNames.has(name) && !members.some((each) => each.name === name);
    const names = [nameService(history, services), history.name, `${history.name} (${isGroup ? 'group' : 'client'})`];
    const name = names.find((each) => rows.get(each)?.[activity] === undefined && !isOfAnother(each)) ?? '';
    rows.set(name, { ...rows.get(name), name, [activity]: track });
  }
  return [...rows.values()];
}

/** `groupId` is given if the service reads in a group with another name. */
export const describeService = (groupId: string | undefined, details: readonly (string | undefined)[]) => ({
  detail: [...new Set([groupId && `group ${groupId}`, ...details])].filter(Boolean).join(', '),
  ...(groupId !== undefined && { groupId }),
});

/** The rows in trouble come first: those with a loss, a warning or an open bar, and then those with any bar. */
export function buildServiceRows(
  tracks: readonly ClientTrack[],
  columns: CardTable['columns'],
  services: readonly ServiceView[] | undefined,
): { readonly tables: readonly CardTable[]; readonly clientLanes: readonly ScrubberLane[] } {
  const built = joinTracks(tracks, services).map(({ name, reads, writes }) => {
    const own = [reads, writes].filter((each) => each !== undefined);
    const lanes = own.map(({ history, rates }): ScrubberLane => {
      const activity = activityOf(history);
      const spans = listHistorySpans(history).map(withLength);
      return { id: `${activity}-${name}`, kind: serviceTitle, label: name, activity, spans, ...(rates && { rates }) };
    });
    const groupId = reads?.history.name === name ? undefined : reads?.history.name;
    const row: CardRow = {
      client: name,
      ...describeService(
        groupId,
        own.map(({ detail }) => detail),
      ),
      bar: null,
      figures: columns.map(({ label }) => writes?.figures.get(label) ?? reads?.figures.get(label) ?? blank),
      isUnaffected: false,
    };
    return { row, lanes, urgency: rateRow(row, lanes) };
  });
  built.sort((one, other) => other.urgency - one.urgency);
  return {
    tables:
      built.length === 0 ? [] : [{ title: serviceTitle, barTitle: '', columns, rows: built.map(({ row }) => row) }],
    clientLanes: built.flatMap(({ lanes }) => lanes),
  };
}

function rateRow({ figures }: CardRow, lanes: readonly ScrubberLane[]): number {
  const spans = lanes.flatMap((lane) => lane.spans).filter(({ tone }) => tone !== 'muted');
  if (figures.some(({ tone }) => tone === 'lost')) return 3;
  if (figures.some(({ tone }) => tone === 'degraded') || spans.some(({ toMs }) => toMs === null)) return 2;
  return spans.length > 0 ? 1 : 0;
}
