<!-- The message list and its columns. The selected message is stored in the URL. -->
<script lang="ts" module>
  import type { RecordView } from '../../../main/contract/endpoints/records.ts';
  import { identityOf, type ListedRecord } from './lost-records.ts';

  export const keyOf = (message: ListedRecord): string =>
    message.isLost ? identityOf(message) : `${message.partition}-${message.offset}`;
</script>

<script lang="ts" generics="Row extends ListedRecord">
  import type { Snippet } from 'svelte';
  import { getPage } from '../../state/context.ts';
  import { isToday } from '../../text/date-time.ts';
  import { formatTimeOfDayWithMillis, formatCount } from '../../text/format.ts';
  import Badge from '../../ui/Badge.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../ui/DataTable.svelte';
  import type { TableScrollAnchor } from '../../ui/window-of-rows.ts';
  import {
    differsAtEnd,
    findFilteredFields,
    findSoughtTexts,
    labelOfField,
    measureFieldColumn,
    measureKeyColumn,
  } from './browsing/default-columns.ts';
  import FieldCell from './browsing/FieldCell.svelte';
  import { isRestEmpty } from './browsing/rest-of-value.ts';
  import { sortValueOf } from './browsing/sort-values.ts';
  import RecordCell from './RecordCell.svelte';
  import { timestampText } from './record-parts.ts';

  type Props = {
    topic: string;
    rows: readonly Row[];
    fields?: readonly string[];
    /** Columns that the user has chosen are never hidden for lack of space. */
    areFieldsChosen?: boolean;
    expression?: string;
    marked?: ReadonlyMap<string, RecordView>;
    newestFirst?: boolean;
    isPending?: boolean;
    /** Null for the order of `rows`. */
    sort?: TableSortOrder | null;
    onmark?: (message: RecordView) => void;
    onview?: (visible: readonly RecordView[]) => void;
    returnTo?: TableScrollAnchor | null;
    onplace?: (anchor: TableScrollAnchor | null) => void;
    empty: Snippet;
    /** For a side panel, which selects no records and leaves out the offsets of lost ones. `status` fills the first column. */
    narrow?: { readonly status: Snippet<[Row]> | undefined };
  };
  let {
    topic,
    rows,
    fields = [],
    areFieldsChosen = false,
    expression = '',
    marked,
    newestFirst = false,
    onmark = () => undefined,
    onview = () => undefined,
    returnTo = null,
    onplace = () => undefined,
    isPending = false,
    sort = $bindable(null),
    empty,
    narrow,
  }: Props = $props();
  const { router } = getPage();
  const filteredFields = $derived(findFilteredFields(expression, rows));
  const hasValueColumns = $derived(
    router.query('text') === '' && [...filteredFields, ...fields].some((id) => id.startsWith('value')),
  );
  const columnsKeepingEnd = $derived(['key', ...filteredFields, ...fields].filter((id) => differsAtEnd(id, rows)));

  /** A column never shrinks, so that a live list does not shift with every record. */
  const widths = new Map<string, number>();
  function widen(id: string, needed: number): number {
    const width = Math.max(needed, widths.get(id) ?? 0);
    widths.set(id, width);
    return width;
  }

  let table = $state<{ follow(): void }>();
  export function follow(): void {
    table?.follow();
  }

  const sizeOf = (row: Row): number => row.keyBytes + row.valueBytes + (row.headerBytes ?? 0);

  /** Show dates only if some record is not from today. */
  const showsDates = $derived(rows.some(({ timestamp }) => !isToday(Number(timestamp))));
  const allColumns = $derived<readonly Column<Row>[]>([
    {
      id: 'mark',
      label: 'Select',
      hidesLabel: true,
      width: rows.some(({ isLost }) => isLost) ? 60 : 40,
      cell: markCell,
      tip: 'x selects the record, to send, compare or export several',
    },
    {
      id: 'timestamp',
      label: showsDates ? 'Timestamp' : 'Today at',
      width: showsDates ? 188 : 116,
      text: (row) => (showsDates ? timestampText(row.timestamp) : formatTimeOfDayWithMillis(Number(row.timestamp))),
      sortBy: (row) => Number(row.timestamp),
      quiet: true,
      hideable: true,
    },
    {
      id: 'partition',
      label: 'Partition',
      width: sort?.column === 'partition' ? 84 : 68,
      align: 'end',
      text: (row) => `${row.partition}`,
      sortBy: (row) => row.partition,
    },
    {
      id: 'offset',
      label: 'Offset',
      width: 88,
      align: 'end',
      text: (row) => formatCount(row.offset),
      sortBy: (row) => row.offset,
    },
    {
      id: 'key',
      label: 'Key',
      width: widen('key', measureKeyColumn(rows)),
      cell: keyCell,
      sortBy: (row) => sortValueOf(row, 'key'),
    },
    ...[...new Set([...filteredFields, ...fields])].map((id) => ({
      id,
      label: labelOfField(id),
      tip: id,
      width: widen(id, measureFieldColumn(id, rows)),
      hideable: !areFieldsChosen && !filteredFields.includes(id),
      cell: fieldCell,
      sortBy: (row: Row) => sortValueOf(row, id),
    })),
    {
      id: 'value',
      label: hasValueColumns ? 'Rest of the value' : 'Value',
      width: filteredFields.length > 0 || narrow ? 140 : 220,
      grow: true,
      cell: valueCell,
      sortBy: (row) => sortValueOf(row, 'value'),
      isEmptyBeside: (ids) => hasValueColumns && isRestEmpty(rows, ids),
    },
    {
      id: 'size',
      label: 'Bytes',
      width: 92,
      align: 'end',
      quiet: true,
      hideable: true,
      text: (row) => formatCount(sizeOf(row)),
      sortBy: sizeOf,
    },
  ]);
  const columns = $derived.by((): readonly Column<Row>[] => {
    if (narrow === undefined) return allColumns;
    const status = narrow.status ? [{ id: 'status', label: 'Status', width: 84, cell: narrow.status }] : [];
    const hidden = ['mark', 'size', rows.some(({ isLost }) => isLost) && 'offset'];
    // A side panel has no room to explain that only its loaded rows would be sorted.
    const shown = allColumns.filter(({ id }) => !hidden.includes(id)).map(({ sortBy: _, ...column }) => column);
    return [...status, ...shown];
  });
</script>

{#snippet markCell(row: ListedRecord)}
  {#if row.isLost}
    <Badge tone="lost" tip="The log was truncated, so this record no longer exists and its offset can be reused">
      lost
    </Badge>
  {:else}
    <input
      type="checkbox"
      tabindex="-1"
      aria-label="Select partition {row.partition} offset {row.offset}"
      checked={marked?.has(keyOf(row))}
      onchange={() => onmark(row)}
    />
  {/if}
{/snippet}
{#snippet fieldCell(row: RecordView, field: string)}
  <FieldCell
    message={row}
    {field}
    searches={[router.query('text'), ...findSoughtTexts(expression, field)]}
    keepsEnd={columnsKeepingEnd.includes(field)}
  />
{/snippet}
{#snippet keyCell(row: RecordView)}
  <RecordCell message={row} part="key" keepsEnd={columnsKeepingEnd.includes('key')} />
{/snippet}
{#snippet valueCell(row: RecordView, _id: string, shownColumns: readonly string[])}
  <RecordCell message={row} part="value" {shownColumns} />
{/snippet}

<DataTable
  bind:this={table}
  {rows}
  {columns}
  rowHeight={26}
  {keyOf}
  tone={(row: ListedRecord) => (row.isLost && !narrow ? 'lost' : null)}
  label="Records of {topic}"
  bind:sort
  keepPlace={newestFirst && sort === null}
  selectedKey={router.query('message') || null}
  {onview}
  {onmark}
  {returnTo}
  {onplace}
  {isPending}
  onselect={(row) => router.setQuery({ message: keyOf(row) })}
  {empty}
/>
