<!-- Lists the registry's subjects with their latest versions, and the default compatibility level. -->
<script lang="ts">
  import type { SubjectView } from '../../../../main/contract/endpoints/schemas.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import { formatDateTimeWithoutMillis, formatTime } from '../../../text/date-time.ts';
  import { formatCount, plural, unknownValueText } from '../../../text/format.ts';
  import { schemaKindLabels, compatibilityLevelText } from '../../../text/schema-words.ts';
  import Button from '../../../ui/Button.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import PollNotice from '../../../ui/PollNotice.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import LevelSelect from './LevelSelect.svelte';
  import { SubjectRows } from './subject-rows.svelte.ts';
  import RegisterDialog from './RegisterDialog.svelte';

  const { cluster, router } = getPage();
  const model = getModel();
  const url = $derived(model.current.facts.schemaRegistryUrl ?? '');
  /** The list takes three requests to a remote registry, so it is polled less often than other data. */
  const remoteIntervalMs = 7000;
  const list = pollWhileVisible(() => cluster.responses.request('schemas.list', {}), {
    known: cluster.responses.last('schemas.list', {}),
    intervalMs: model.current.facts.external === null ? undefined : remoteIntervalMs,
  });
  /** A remote registry needs requests for each row's details, which are too many to poll. Their age is shown instead. */
  let detailsWallMs = $state(Date.now());
  const hasUnpolledLevels = $derived(list.value?.subjects.some(({ level }) => level === undefined) ?? false);
  const hasUnpolledVersions = $derived(list.value?.subjects.some(({ latest }) => latest === null) ?? false);
  async function reload(): Promise<void> {
    details.forget();
    await list.reload();
    if (list.refusal === null) detailsWallMs = Date.now();
  }

  const text = $derived(router.query('q').toLowerCase());
  const details = new SubjectRows((subjects) => cluster.bridge.request('schemas.rows', { subjects }));
  $effect(() => () => details.end());
  const subjects = $derived((list.value?.subjects ?? []).map((row) => details.whole(row)));
  const rows = $derived(subjects.filter(({ subject }) => subject.toLowerCase().includes(text)));
  let sort = $state<TableSortOrder | null>(null);
  let isRegistering = $state(false);
</script>

{#snippet nameCell(row: SubjectView)}
  <a class="truncate" href={router.href('schemas', [row.subject])}>{row.subject}</a>
{/snippet}

<PageHead title="Schemas">
  {#snippet facts()}
    {#if list.value}<span>{plural(subjects.length, 'subject')}</span>{/if}
    <span class="caption">schema.registry.url</span>
    <span class="mono">{url}</span>
    <CopyButton text={url} label="Copy the address of the schema registry" />
  {/snippet}
</PageHead>
<PageBody>
  <Toolbar label="Schemas">
    <SearchBox value={router.query('q')} label="Filter subjects" oninput={(value) => router.setQuery({ q: value })} />
    {#if list.value}<LevelSelect subject={null} level={list.value.level} onchanged={reload} />{/if}
    <span class="space"></span>
    {#if hasUnpolledLevels}
      <span class="caption">
        {hasUnpolledVersions ? 'Versions and levels' : 'Levels'} as of {formatTime(detailsWallMs)}
      </span>
      <Button size="small" look="quiet" onclick={reload}>Refresh</Button>
    {/if}
    <Button size="small" onclick={() => (isRegistering = true)}>Register a schema…</Button>
  </Toolbar>
  <PollNotice polled={list} />
  <DataTable
    label="Subjects"
    {rows}
    bind:sort
    keyOf={(row) => row.subject}
    onopen={(row) => router.go('schemas', [row.subject])}
    onview={(shown) => details.setVisible(shown)}
    columns={
      [
        { id: 'subject', label: 'Subject', width: 260, grow: true, cell: nameCell, sortBy: (row) => row.subject },
        {
          id: 'kind',
          label: 'Type',
          width: 110,
          text: ({ latest }) => (latest === null ? unknownValueText : schemaKindLabels[latest.kind]),
          sortBy: ({ latest }) => latest?.kind ?? null,
        },
        {
          id: 'version',
          label: 'Version',
          width: 80,
          align: 'end',
          tip: 'The latest version',
          text: ({ latest }) => (latest === null ? unknownValueText : formatCount(latest.version)),
          sortBy: ({ latest }) => latest?.version ?? null,
        },
        {
          id: 'id',
          label: 'Id',
          width: 80,
          align: 'end',
          tip: 'The schema id of the latest version, which prefixes each record',
          text: ({ latest }) => `${latest?.id ?? unknownValueText}`,
          sortBy: ({ latest }) => latest?.id ?? null,
        },
        {
          id: 'level',
          label: 'Compatibility',
          width: 190,
          text: (row) => compatibilityLevelText(row, list.value?.level ?? null),
          // Allow sorting by compatibility level only if every subject's level is known. For some registries, levels are
          // loaded only for visible rows.
          ...(subjects.every(({ level }) => level !== undefined)
            ? { sortBy: ({ level, builtInLevel }: SubjectView) => level ?? builtInLevel ?? list.value?.level ?? '' }
            : {}),
        },
        {
          id: 'registered',
          label: 'Registered',
          width: 160,
          hideable: true,
          text: ({ latest }) =>
            latest?.registeredMs ? formatDateTimeWithoutMillis(latest.registeredMs) : unknownValueText,
          sortBy: ({ latest }) => latest?.registeredMs ?? null,
        },
      ] satisfies Column<SubjectView>[]
    }
  >
    {#snippet empty()}
      {#if list.value && subjects.length === 0}
        <EmptyState title="No schema is registered">
          Serializers for Avro, Protobuf and JSON Schema register theirs when they write the first record.
          {#snippet actions()}
            <Button look="primary" onclick={() => (isRegistering = true)}>Register a schema…</Button>
          {/snippet}
        </EmptyState>
      {:else if list.value}
        <EmptyState title="No subject matches “{router.query('q')}”" low>
          {#snippet actions()}<Button onclick={() => router.setQuery({ q: null })}>Show all subjects</Button>{/snippet}
        </EmptyState>
      {/if}
    {/snippet}
  </DataTable>
</PageBody>
{#if isRegistering}
  <RegisterDialog
    subject={null}
    latest={null}
    onclose={() => (isRegistering = false)}
    onregistered={(subject) => router.go('schemas', [subject])}
  />
{/if}

<style>
  .space {
    flex: 1;
  }
</style>
