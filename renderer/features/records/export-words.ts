// States exactly which records an export will hold. The list's query applies only in part, depending on the scope.

import { formatList } from '../../text/format.ts';
import type { RecordFeedQuery } from './feed-query.ts';

export type ExportScope = 'chosen' | 'shown' | 'all' | 'range';
type Query = Pick<RecordFeedQuery, 'partitions' | 'from' | 'isolation' | 'text' | 'expression'>;

const startNotes: Readonly<Partial<Record<Query['from']['kind'], string>>> = {
  time: 'The list’s start time does not apply.',
  offset: 'The list’s start offset does not apply.',
  latest: 'This includes the older values of each key.',
};

export function describeExportScope(scope: ExportScope, query: Query): string {
  if (scope === 'chosen') return 'The rows that you selected.';
  if (scope === 'shown') return 'The rows that the list has loaded.';
  const { partitions, from, isolation } = query;
  const place =
    partitions === null
      ? 'every partition'
      : `partition${partitions.length === 1 ? '' : 's'} ${formatList(partitions.map(String))} only`;
  const records = isolation === 'read_committed' ? 'committed records' : 'records';
  const isSearch = query.text !== '' || query.expression !== '';
  if (scope === 'range')
    return `The ${records} at these offsets in ${place}.${isSearch ? ' The search and the filter do not apply.' : ''}`;
  const extent = `The ${isSearch ? 'matching ' : ''}${records} of ${place}, from the first offset to the last.`;
  return `${extent} ${startNotes[from.kind] ?? ''}`.trimEnd();
}
