<!-- Browses the messages of one topic, with a start position, filters, the message list and a details panel. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Factory from '@lucide/svelte/icons/factory';
  import Download from '@lucide/svelte/icons/download';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import Send from '@lucide/svelte/icons/send';
  import Upload from '@lucide/svelte/icons/upload';
  import { type MessageView, registeredSchemasMax } from '../../../main/contract/endpoints/messages.ts';
  import { toRefusal } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { type FeedStart, type FeedQuery, MessageFeed, messagesKeptMax } from './message-feed.svelte.ts';
  import { RegistrySchemas } from './registry-schemas.svelte.ts';
  import { fieldTime, isToday } from '../../text/date-time.ts';
  import { typedTime, zoneText } from '../../text/time-zone.ts';
  import { formatClock, formatCount, plural, pluralEstimate } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import { later } from '../../ui/later.ts';
  import Menu from '../../ui/Menu.svelte';
  import PageHead from '../../ui/PageHead.svelte';
  import SearchBox from '../../ui/SearchBox.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import SplitPane from '../../ui/SplitPane.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import CompareDialog from './CompareDialog.svelte';
  import DecoderChoice from './DecoderChoice.svelte';
  import ExportDialog from './ExportDialog.svelte';
  import ImportDialog from './ImportDialog.svelte';
  import MessageCell from './MessageCell.svelte';
  import MessageDetails from './MessageDetails.svelte';
  import MessageFoot from './MessageFoot.svelte';
  import { type Part, isPlainDecoder, recordOf, timestampText } from './message-parts.ts';
  import NoMessages from './NoMessages.svelte';
  import ProduceDialog from './ProduceDialog.svelte';
  import { draftOf, emptyDraft, type RecordDraft } from './record-draft.ts';
  import { readBySchemas } from './produce/read-by-schemas.ts';
  import { withRegistrySchemas } from '../../../main/serde/decoders/registry-decoder.ts';
  import {
    allDecoders,
    toDecoderChoice,
    type Decoder,
    decoderNamed,
  } from '../../../main/serde/decoders/schema-decoders.ts';
  import SchemasDialog from './SchemasDialog.svelte';
  import SendToDialog from './SendToDialog.svelte';
  import { loadFullMessage } from './full-messages.ts';

  const { topic }: { topic: string } = $props();
  const { cluster, router, preferences, schemas, notices, screen } = getPage();
  const model = getModel();
  const lastCount = 200;
  /** The number of offsets that a search from the end covers at first. Each further search covers ten times as many. */
  const searchedFirst = 100_000;
  const askAfterMs = 250;
  const openedMs = Date.now();

  const feed = new MessageFeed(cluster.bridge, cluster.answers);
  const topics = $derived(
    model.current.topics.filter((one) => preferences.showInternal || !one.internal || one.topic === topic),
  );
  const partitions = $derived(model.current.partitions.get(topic) ?? []);
  /** Defer rendering the topic options, of which there can be hundreds. */
  let listsAll = $state(false);
  $effect(() => later(() => (listsAll = true)));

  type Begin = 'last' | 'oldest' | 'offset' | 'time' | 'live';
  const begin = $derived<Begin>(
    (['oldest', 'offset', 'time', 'live'] as const).find((known) => known === router.query('from')) ?? 'last',
  );
  const offset = $derived(Number(router.query('offset')) || 0);
  /** The URL stores an absolute time, so links work across time zones. An empty value means an hour ago, not 1970. */
  const timeMs = $derived(new Date(router.query('time')).getTime() || openedMs - 3_600_000);
  const back = $derived(Number(router.query('back')) || searchedFirst);
  const count = $derived(Math.min(messagesKeptMax, Number(router.query('count')) || lastCount));
  const partition = $derived(router.query('partition') === '' ? null : Number(router.query('partition')));
  const text = $derived(router.query('text'));
  /** A filter expression from a link runs only after the user confirms it. */
  const linked = $derived(router.isChosen('where') ? '' : router.query('where'));
  const expression = $derived(linked === '' ? router.query('where') : '');
  const committed = $derived(router.query('isolation') === 'committed');
  const control = $derived(router.query('control') === 'shown');
  const registered = new RegistrySchemas(cluster.bridge);
  // The model is a new object after every cluster update, and the route after every selection. The decoders depend on
  // primitives only, or each of those would rebuild them and decode all rows again.
  const hasRegistry = $derived(Boolean(model.current.facts.schemaRegistryUrl));
  const keyDecoderId = $derived(router.query('key'));
  const valueDecoderId = $derived(router.query('value'));
  const byId = (decoder: Decoder): Decoder =>
    hasRegistry
      ? withRegistrySchemas(
          decoder,
          (id) => registered.find(id),
          (guid) => registered.findByGuid(guid)?.id ?? null,
        )
      : decoder;
  const choices = $derived(allDecoders(schemas.list).map(byId));
  const keyDecoder = $derived(byId(decoderNamed(keyDecoderId, schemas.list)));
  const valueDecoder = $derived(byId(decoderNamed(valueDecoderId, schemas.list)));
  const decoders = $derived({ key: keyDecoder, value: valueDecoder });
  let schemasFor = $state<'key' | 'value'>('value');
  let schemasOpen = $state(false);
  function chooseDecoder(part: Part, id: string): void {
    router.setQuery({ [part]: id === 'auto' ? null : id });
  }
  function chooseSchema(part: Part): void {
    schemasFor = part;
    schemasOpen = true;
  }

  let where = $state('');
  let whereProblem = $state<string | null>(null);
  let again = $state(0);
  $effect(() => {
    where = router.query('where');
  });
  const searching = $derived(text !== '' || expression !== '');
  /** Search with the decoders of the list, so that any visible text can be found. */
  const searchedBy = $derived({
    key: toDecoderChoice(keyDecoder, schemas.list),
    value: toDecoderChoice(valueDecoder, schemas.list),
    registered: registered.known.slice(-registeredSchemasMax),
  });
  const schemaPreviewBytes = 65_536;
  const question = $derived.by((): FeedQuery => {
    const from: FeedStart =
      begin === 'oldest'
        ? { kind: 'oldest' }
        : begin === 'offset'
          ? { kind: 'offset', offset }
          : begin === 'time'
            ? { kind: 'time', wallMs: timeMs }
            : begin === 'live'
              ? { kind: 'newest' }
              : { kind: 'last', count, ...(searching ? { back } : {}) };
    return {
      topic,
      partitions: partition === null ? null : [partition],
      from,
      live: begin === 'live',
      isolation: committed ? 'read_committed' : 'read_uncommitted',
      text,
      expression,
      control,
      ...(searching ? { decoders: searchedBy } : {}),
      ...(isPlainDecoder(keyDecoder) && isPlainDecoder(valueDecoder) ? {} : { previewBytes: schemaPreviewBytes }),
    };
  });
  untrack(() => feed.recall(question));
  /** Compare the query by value: restarting it drops live rows, ends a pause and restarts a search. */
  const serializedQuestion = $derived(JSON.stringify(question));
  $effect(() => {
    void [serializedQuestion, again];
    const asked = untrack(() => question);
    // Debounce typing, but apply other changes immediately.
    const typing = untrack(() => feed.question !== null && feed.question.text !== asked.text);
    const timer = setTimeout(() => void feed.ask(asked), typing ? askAfterMs : 0);
    return () => clearTimeout(timer);
  });
  $effect(() => () => feed.stop());

  async function useExpression(): Promise<void> {
    const { problem } = await cluster.bridge.request('messages.checkExpression', { expression: where });
    whereProblem = problem;
    if (problem !== null) return;
    router.setQuery({ where: where.trim() });
    if (where.trim() !== '') preferences.rememberFilter(where.trim());
  }

  const newestFirst = $derived(begin === 'live' || begin === 'last');
  const rows = $derived(newestFirst ? feed.messages.toReversed() : feed.messages);
  const keyOf = (message: MessageView): string => `${message.partition}-${message.offset}`;
  const selectedKey = $derived(router.query('message'));
  const selected = $derived(feed.messages.find((message) => keyOf(message) === selectedKey) ?? null);
  let size = $state(Math.max(440, Math.round(innerWidth * 0.32)));

  const ends = $derived(new Map(partitions.map((one) => [one.partition, one.highWatermark ?? 0])));
  // The number of new offsets. Not counted at the end of a read_committed view, where open transactions can hold
  // records back.
  const waiting = $derived(feed.paused || (feed.atEnd && !committed) ? feed.behind(ends) : 0);
  /** Reloads after a produce or import. A live view picks up new records by itself. */
  function readNew(): void {
    if (begin !== 'live') again += 1;
  }
  /** The number of offsets before the range that was read from the end. */
  const leftOut = $derived.by(() => {
    if (begin !== 'last') return 0;
    const starts = new Map(feed.bounds.map((one) => [one.partition, one.logStartOffset]));
    return feed.started.reduce((sum, one) => sum + one.offset - (starts.get(one.partition) ?? one.offset), 0);
  });
  const lookFurther = (): void => router.setQuery({ back: `${back * 10}` });
  const showOlder = (): void => router.setQuery({ count: `${count + lastCount}` });
  let table = $state<{ follow(): void }>();
  let firstSeen = $state.raw<MessageView | undefined>();
  function follow(): void {
    router.setQuery({ message: null });
    table?.follow();
  }
  const total = $derived(feed.bounds.reduce((sum, one) => sum + Math.max(0, one.endOffset - one.logStartOffset), 0));

  /** Show dates only if some record is not from today. */
  const dated = $derived(feed.messages.some(({ timestamp }) => !isToday(Number(timestamp))));
  let marked = $state.raw<ReadonlyMap<string, MessageView>>(new Map());
  const chosen = $derived([...marked.values()]);
  $effect(() => {
    // Clear the selection when the topic changes.
    void topic;
    marked = new Map();
  });
  function mark(message: MessageView): void {
    const next = new Map(marked);
    if (!next.delete(keyOf(message))) next.set(keyOf(message), message);
    marked = next;
  }
  let sendOpen = $state(false);
  let compareOpen = $state(false);
  let pair = $state.raw<readonly [MessageView, MessageView] | null>(null);
  let exportOpen = $state(false);
  let importOpen = $state(false);

  const columns = $derived<readonly Column<MessageView>[]>([
    {
      id: 'mark',
      label: 'Select',
      width: 60,
      cell: markCell,
      tip: 'x selects the message, to send, compare or export several',
    },
    {
      id: 'timestamp',
      label: dated ? 'Timestamp' : 'Today at',
      width: dated ? 188 : 116,
      text: (row) => (dated ? timestampText(row.timestamp) : formatClock(Number(row.timestamp))),
      quiet: true,
    },
    { id: 'partition', label: 'Partition', width: 68, align: 'end', text: (row) => `${row.partition}` },
    { id: 'offset', label: 'Offset', width: 88, align: 'end', text: (row) => formatCount(row.offset) },
    { id: 'key', label: 'Key', width: 130, cell: keyCell },
    { id: 'value', label: 'Value', width: 200, grow: true, cell: valueCell },
    {
      id: 'size',
      label: 'Bytes',
      width: 92,
      align: 'end',
      quiet: true,
      spare: true,
      text: (row) => formatCount(row.keyBytes + row.valueBytes),
    },
  ]);
  let produceOpen = $state(false);
  let draft = $state.raw<RecordDraft>(emptyDraft(null));
  function produceNew(): void {
    draft = emptyDraft(partition);
    produceOpen = true;
  }
  /** Loads the full messages, since the list holds only previews. */
  async function whole(messages: readonly MessageView[]): Promise<readonly MessageView[]> {
    try {
      return await Promise.all(messages.map((message) => loadFullMessage(cluster.bridge, topic, message)));
    } catch (error) {
      notices.refused('The message can’t be read', toRefusal(error));
      return [];
    }
  }
  async function produceAgain(message: MessageView): Promise<void> {
    const [read] = await whole([message]);
    if (read === undefined) return;
    draft = await readBySchemas(draftOf(recordOf(read)), registered, {
      key: toDecoderChoice(keyDecoder, schemas.list).schema,
      value: toDecoderChoice(valueDecoder, schemas.list).schema,
    });
    produceOpen = true;
  }
  async function compare(): Promise<void> {
    const [one, other] = await whole(chosen);
    if (one === undefined || other === undefined) return;
    pair = [one, other];
    compareOpen = true;
  }
</script>

{#snippet markCell(row: MessageView)}
  <input
    type="checkbox"
    tabindex="-1"
    aria-label="Select partition {row.partition} offset {row.offset}"
    checked={marked.has(keyOf(row))}
    onchange={() => mark(row)}
  />
{/snippet}
{#snippet keyCell(row: MessageView)}<MessageCell message={row} part="key" decoder={keyDecoder} />{/snippet}
{#snippet valueCell(row: MessageView)}<MessageCell message={row} part="value" decoder={valueDecoder} />{/snippet}

{#snippet details()}
  {#if selected}
    {#key selectedKey}
      <MessageDetails
        {topic}
        message={selected}
        {keyDecoder}
        {valueDecoder}
        onclose={() => router.setQuery({ message: null })}
        onagain={(message) => void produceAgain(message)}
      />
    {/key}
  {/if}
{/snippet}

<PageHead title="Messages">
  {#snippet facts()}
    <label class="topic"
      ><span class="visually-hidden">Topic</span>
      <select value={topic} onchange={(event) => router.go('messages', [event.currentTarget.value])}>
        {#each listsAll ? topics : topics.filter((one) => one.topic === topic) as one (one.topic)}<option
            value={one.topic}>{one.topic}</option
          >{/each}
      </select></label
    >
    <label class="topic"
      ><span class="visually-hidden">Partition</span>
      <select
        value={partition === null ? '' : `${partition}`}
        onchange={(event) => router.setQuery({ partition: event.currentTarget.value })}
      >
        <option value="">{partitions.length === 1 ? '1 partition' : `all ${partitions.length} partitions`}</option>
        {#each partitions as one (one.partition)}<option value={`${one.partition}`}>partition {one.partition}</option
          >{/each}
      </select></label
    >
    <span class="caption" data-tip="Log end − log start: an estimate on compacted topics"
      >{pluralEstimate(total, 'record')}</span
    >
  {/snippet}
  {#snippet actions()}
    <Button size="small" onclick={() => (screen.generateInto = topic)}><Factory size={13} /> Generate</Button>
    <Button size="small" onclick={() => (importOpen = true)}><Upload size={13} /> Import</Button>
    <Button size="small" onclick={() => (exportOpen = true)}><Download size={13} /> Export</Button>
    <Button size="small" look="primary" onclick={produceNew}><Send size={13} /> Produce</Button>
  {/snippet}
</PageHead>
{#if chosen.length > 0}
  <Toolbar label="Selected messages">
    <span class="selected" role="status">{plural(chosen.length, 'message')} selected</span>
    <Button size="small" onclick={() => (sendOpen = true)}>Send to…</Button>
    <Button
      size="small"
      disabled={chosen.length !== 2}
      tip={chosen.length === 2 ? undefined : 'Select exactly two messages'}
      onclick={() => void compare()}>Compare</Button
    >
    <Button size="small" onclick={() => (exportOpen = true)}>Export…</Button>
    <Button size="small" onclick={() => (marked = new Map(rows.map((row) => [keyOf(row), row])))}
      >Select all shown</Button
    >
    <Button size="small" look="quiet" onclick={() => (marked = new Map())}>Select none</Button>
  </Toolbar>
{/if}
<Toolbar label="Start position">
  <Segmented
    label="Start position"
    value={begin}
    choices={[
      { value: 'last', label: 'Newest', tip: `The last ${lastCount}` },
      { value: 'oldest', label: 'Oldest' },
      { value: 'offset', label: 'Offset' },
      { value: 'time', label: 'Time' },
      { value: 'live', label: 'Live', tip: 'Follows the end of the log' },
    ]}
    onchange={(value) => router.setQuery({ from: value === 'last' ? null : value, message: null })}
  />
  {#if begin === 'offset'}
    <input
      type="number"
      min="0"
      aria-label="Start offset"
      value={offset}
      onchange={(event) => router.setQuery({ offset: event.currentTarget.value })}
    />
  {:else if begin === 'time'}
    <input
      type="datetime-local"
      step="1"
      aria-label="Start time, in {zoneText()}"
      value={fieldTime(timeMs)}
      onchange={({ currentTarget: { value } }) =>
        router.setQuery({ time: value === '' ? null : new Date(typedTime(value)).toISOString() })}
    />
  {:else if begin === 'live'}
    <Button size="small" onclick={() => feed.togglePause()}
      >{#if feed.paused}<Play size={13} /> Resume{:else}<Pause size={13} /> Pause{/if}</Button
    >
  {/if}
  <SearchBox
    label="Text in key, value, headers"
    value={text}
    width={210}
    oninput={(value) => router.setQuery({ text: value })}
  />
  <form
    onsubmit={(event) => {
      event.preventDefault();
      void useExpression();
    }}
  >
    <input
      class="mono where"
      type="text"
      spellcheck="false"
      autocomplete="off"
      list="message-filters"
      aria-label="Filter expression"
      aria-invalid={whereProblem !== null}
      placeholder="value.amount > 100"
      data-tip="Enter applies it: value.amount > 100 and key startsWith &quot;eu&quot;&#10;Names: key, value, headers, offset, partition, timestamp, size&#10;Words: and or not contains startsWith endsWith matches in exists(…) length(…) lower(…)"
      bind:value={where}
      onblur={() => {
        if (where !== router.query('where')) void useExpression();
      }}
    />
    <datalist id="message-filters">
      {#each preferences.messageFilters as used (used)}<option value={used}></option>{/each}
    </datalist>
  </form>
  {#each [{ part: 'key', decoder: keyDecoder }, { part: 'value', decoder: valueDecoder }] as const as { part, decoder } (part)}
    <DecoderChoice
      {part}
      {decoder}
      {choices}
      onchoose={(id) => chooseDecoder(part, id)}
      onschemas={() => chooseSchema(part)}
    />
  {/each}
  <Menu
    heading="Isolation and control records"
    items={[
      {
        kind: 'check',
        label: 'Only committed transactions',
        checked: committed,
        toggle: () => router.setQuery({ isolation: committed ? null : 'committed' }),
      },
      {
        kind: 'check',
        label: 'Control records',
        checked: control,
        toggle: () => router.setQuery({ control: control ? null : 'shown' }),
      },
    ]}
  >
    {#snippet trigger({ props })}
      <button {...props} type="button" class="plain"
        >{committed ? 'Only committed' : 'With uncommitted'}{control ? ' + control' : ''}</button
      >
    {/snippet}
  </Menu>
</Toolbar>
{#if linked !== ''}
  <p class="linked" role="status">
    This link has a filter expression: <code>{linked}</code>
    <Button size="small" onclick={() => void useExpression()}>Apply filter</Button>
    <Button size="small" onclick={() => router.setQuery({ where: null })}>Remove</Button>
  </p>
{/if}
{#if registered.problem}<p class="problem" role="status">
    Shown as bytes where a schema is needed: {registered.problem.message}.
    <Button size="small" onclick={() => registered.retry()}>Try again</Button>
  </p>{/if}
{#if whereProblem}<p class="problem" role="alert">Invalid expression: {whereProblem}.</p>{/if}
<SplitPane
  label="Size of the message panel"
  bind:size
  least={340}
  leastFirst={420}
  second={selected === null ? undefined : details}
>
  {#snippet first()}
    <DataTable
      bind:this={table}
      onview={([first]) => (firstSeen = first)}
      {rows}
      {columns}
      rowHeight={26}
      {keyOf}
      label="Messages of {topic}"
      keepPlace={newestFirst}
      selectedKey={selectedKey === '' ? null : selectedKey}
      onmark={mark}
      onselect={(row) => router.setQuery({ message: keyOf(row) })}
    >
      {#snippet empty()}
        <NoMessages
          {feed}
          {topic}
          {begin}
          {searching}
          {total}
          leftOut={searching ? leftOut : 0}
          onfurther={lookFurther}
          onclear={() => {
            where = '';
            whereProblem = null;
            router.setQuery({ text: null, where: null, back: null, count: null });
          }}
          onproduce={produceNew}
          onoldest={() => router.setQuery({ from: 'oldest' })}
        />
      {/snippet}
    </DataTable>
    <MessageFoot
      {feed}
      live={begin === 'live'}
      {searching}
      {waiting}
      onagain={() => (again += 1)}
      older={begin === 'last' ? leftOut + feed.older : null}
      onolder={rows.length < messagesKeptMax && (feed.older > 0 || (leftOut > 0 && !searching)) ? showOlder : undefined}
      onfurther={searching && leftOut > 0 && rows.length > 0 ? lookFurther : undefined}
      onnewest={begin === 'live' && firstSeen !== undefined && firstSeen !== rows[0] ? follow : undefined}
    />
  {/snippet}
</SplitPane>
<ProduceDialog bind:open={produceOpen} {topic} partitionCount={partitions.length} {draft} onproduced={readNew} />
<ImportDialog bind:open={importOpen} {topic} partitionCount={partitions.length} onimported={readNew} />
<ExportDialog bind:open={exportOpen} {feed} shown={rows} {chosen} {decoders} />
<SendToDialog bind:open={sendOpen} {topic} messages={chosen} />
{#if pair}<CompareDialog bind:open={compareOpen} messages={pair} {decoders} />{/if}
<SchemasDialog bind:open={schemasOpen} onsaved={(name) => router.setQuery({ [schemasFor]: `schema:${name}` })} />

<style>
  .topic select {
    max-width: min(480px, 36vw);
    /* Size the select to its current value instead of its longest option. */
    field-sizing: content;
    font-weight: 550;
    color: var(--text-1);
  }
  form {
    display: flex;
    flex: 1;
    min-width: 120px;
  }
  .where {
    flex: 1;
    min-width: 0;
    padding: 0 8px;
  }
  input[type='number'] {
    width: 110px;
  }
  .plain {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    height: 24px;
    padding: 0 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    background: var(--surface-2);
    font-size: var(--size-table);
    font-weight: 500;
    white-space: nowrap;
  }
  .plain:hover {
    background: var(--surface-3);
  }
  .linked {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    margin: 0;
    padding: 4px 16px;
    background: var(--surface-2);
    font-size: var(--size-table);
  }
  .linked code {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .problem {
    flex: none;
    padding: 4px 16px;
    background: var(--lost-soft);
    color: var(--lost-text);
    font-size: var(--size-table);
  }
  .selected {
    padding: 0 8px;
    font-size: var(--size-table);
    font-weight: 550;
  }
</style>
