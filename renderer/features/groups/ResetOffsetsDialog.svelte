<!-- Resets a group's committed offsets, after previewing how many records will be skipped or read again. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { describeFirstRead } from '../../../main/cluster/common/reset-words.ts';
  import type { FactsOf } from '../../../main/contract/bindings.ts';
  import { warnAboutReaders } from '../../../main/cluster/common/reader-words.ts';
  import type { InputOf } from '../../../main/contract/contract.ts';
  import type { OffsetResetPlan, OffsetResetRow } from '../../../main/contract/group-views.ts';
  import type { GroupView } from '../../../main/contract/views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { formatForDateTimeInput } from '../../text/date-time.ts';
  import { parseDateTimeInput, timeZoneLabel } from '../../text/time-zone.ts';
  import { formatCount, plural } from '../../text/format.ts';
  import { compareNames } from '../../text/name-order.ts';
  import Button from '../../ui/Button.svelte';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import { identifyTopics } from '../../../main/contract/previewed.ts';
  import { isPreviewOutdated } from '../../state/previewed-topics.svelte.ts';
  import { isDemoMember } from '../../../main/contract/ownership.ts';
  import type { RecordPosition } from '../../state/skip-record.ts';
  import { describeSkip, skipsRecord } from './skip-words.ts';

  type Props = {
    open: boolean;
    group: GroupView;
    /** Replaces the form with a confirmation that the group continues after this record. */
    skip?: RecordPosition | null;
  };
  let { open = $bindable(), group, skip: givenSkip = null }: Props = $props();
  const skip = untrack(() => givenSkip);
  const { actions, cluster } = getPage();
  const model = getModel();

  type Input = InputOf<'groups.reset'>;
  type ResetStrategy = Input['target']['to'];
  const strategyLabels: Readonly<Record<ResetStrategy, string>> = {
    earliest: 'Earliest: read everything again',
    latest: 'Latest: skip the backlog',
    shift: 'Shift by a number of records',
    offset: 'Specific offset',
    timestamp: 'A point in time',
    duration: 'Duration before now',
  };
  const choices: readonly ResetStrategy[] = ['earliest', 'latest', 'shift', 'offset', 'timestamp', 'duration'];
  const previewDebounceMs = 250;

  let strategy = $state<ResetStrategy>(skip === null ? 'earliest' : 'offset');
  let shiftAmount = $state(-100);
  let offset = $state(skip === null ? 0 : skip.offset + 1);
  const anHourAgoMs = Date.now() - 3_600_000;
  let dateTimeText = $derived(formatForDateTimeInput(anHourAgoMs));
  let minutes = $state(10);
  let topic = $state(skip?.topic ?? '');
  let partitions = $state(skip === null ? '' : `${skip.partition}`);
  const plan = new RequestState<
    OffsetResetPlan & { readonly request: Input; readonly previewed: FactsOf<'groups.reset'> }
  >();

  // Each cluster update creates a new `group` object. The preview depends on these derived strings instead, so that it
  // does not reload on every update.
  const groupId = $derived(group.groupId);
  const readerWarning = $derived(warnAboutReaders(group, model.current.facts));
  const groupState = $derived(
    [group.state, ...group.members.map(({ exitedMs, disconnectedMs }) => [exitedMs, disconnectedMs])].join(),
  );
  /**
   * Whether the demo workload is running and every group member is one of its clients. If so, and the reset is blocked,
   * the dialog offers to stop the workload.
   */
  const isDemo = $derived(
    model.current.facts.workload.running &&
      group.members.every(({ clientId }) => isDemoMember(model.current.facts, group.groupId, clientId)),
  );
  const topics = $derived([...new Set(group.partitions.map((each) => each.topic))]);
  const partitionNumbers = $derived(
    partitions
      .split(/[\s,]+/)
      .filter(Boolean)
      .map(Number),
  );
  const partitionsError = $derived(
    partitionNumbers.every((number) => Number.isInteger(number) && number >= 0) ? null : 'Numbers with commas: 0, 3, 4',
  );
  /** The reset request, or null if the timestamp field is empty. */
  const input = $derived.by((): Input | null => {
    const resetTarget = target();
    const chosen = {
      topic: topic === '' ? null : topic,
      partitions: partitionNumbers.length === 0 ? null : partitionNumbers,
    };
    return resetTarget === null ? null : { groupId, ...chosen, target: resetTarget };
  });

  function target(): Input['target'] | null {
    switch (strategy) {
      case 'earliest':
      case 'latest':
        return { to: strategy };
      case 'shift':
        return { to: strategy, by: Math.trunc(shiftAmount) };
      case 'offset':
        return { to: strategy, offset: Math.max(0, Math.trunc(offset)) };
      case 'timestamp':
        return dateTimeText === ''
          ? null
          : { to: strategy, timestampMs: Math.max(0, parseDateTimeInput(dateTimeText)) };
      case 'duration':
        return { to: strategy, durationMs: Math.max(0, Math.round(minutes * 60_000)) };
    }
  }

  async function fetchPreview(request: Input) {
    const view = model.current;
    const response = await cluster.bridge.request('groups.previewReset', request);
    const names = response.rows.map((row) => row.topic);
    return { ...response, request, previewed: { topics: identifyTopics(view, names), offsets: response.rows } };
  }

  // The offsets of an earlier preview must not be confirmed when the dialog opens again.
  $effect(() => {
    if (open) plan.value = null;
  });

  // Reload the preview shortly after the last change to the form.
  $effect(() => {
    const requested = input;
    void groupState;
    if (!open || partitionsError !== null || requested === null) return;
    const timer = setTimeout(() => void plan.load(fetchPreview(requested)), previewDebounceMs);
    return () => clearTimeout(timer);
  });

  const nameOf = (row: OffsetResetRow): string => `${row.topic}-${row.partition}`;
  const rows = $derived((plan.value?.rows ?? []).toSorted((a, b) => compareNames(nameOf(a), nameOf(b))));

  /**
   * Allow submitting only after the current input has been previewed. The user may press Enter before the preview
   * loads.
   */
  const isPreviewed = $derived(input !== null && plan.value?.request === input && partitionsError === null);

  const skipRow = $derived(skip === null ? undefined : rows[0]);
  /** A group that has moved past the record in the meantime must not be rewound to it. */
  const isSkipOutdated = $derived(skip !== null && skipRow !== undefined && !skipsRecord(skip.offset, skipRow));

  async function apply(): Promise<void> {
    const requested = input;
    if (requested === null || plan.value === null) return;
    const reset = cluster.bridge.request('groups.reset', { ...requested, previewed: plan.value.previewed });
    const { rows } = await reset.catch(async (error: unknown) => {
      if (isPreviewOutdated(error)) await plan.load(fetchPreview(requested), { forget: true });
      throw error;
    });
    const failed = rows.filter((row) => row.error !== null);
    if (failed.length > 0) {
      const others = failed.length === rows.length ? '' : ` ${plural(rows.length - failed.length, 'other')} reset.`;
      throw new Error(`${plural(failed.length, 'partition')} refused: ${failed[0]?.error ?? ''}.${others}`);
    }
    open = false;
    const message = `Offsets of ${requested.groupId} were reset on ${plural(rows.length, 'partition')}.`;
    await actions.offsetsChanged(requested.groupId, message);
  }
</script>

<Dialog
  changesCluster
  bind:open
  title={
    skip === null
      ? `Reset offsets of ${groupId}`
      : `Skip a record of ${skip.topic}-${skip.partition} in group ${groupId}?`
  }
  width={skip === null ? 760 : 520}
>
  <DialogForm
    columns={2}
    onsubmit={apply}
    onclose={() => (open = false)}
    submit={skip === null ? `Reset ${plural(rows.length, 'partition')}` : 'Skip the record'}
    danger={plan.value !== null && plan.value.skipped > 0}
    disabled={!isPreviewed || isSkipOutdated || plan.value?.blocked !== null || plan.value.rows.length === 0}
    bind:refusal={plan.refusal}
  >
    {#if skip === null}
      <Field label="Position">
        {#snippet control(props)}
          <select {...props} bind:value={strategy}>
            {#each choices as choice (choice)}<option value={choice}>{strategyLabels[choice]}</option>{/each}
          </select>
        {/snippet}
      </Field>
      {#if strategy === 'shift'}
        <NumberField label="Records" hint="negative to rewind" required bind:value={shiftAmount} />
      {:else if strategy === 'offset'}
        <NumberField label="Offset" min={0} required bind:value={offset} />
      {:else if strategy === 'timestamp'}
        <Field label="Time" hint="in {timeZoneLabel()}" error={dateTimeText === '' ? 'Choose a time.' : null}>
          {#snippet control(props)}
            <input {...props} type="datetime-local" step="1" required bind:value={dateTimeText} />
          {/snippet}
        </Field>
      {:else if strategy === 'duration'}
        <NumberField label="Minutes ago" min={0} step="any" required bind:value={minutes} />
      {/if}
      <Field label="Topic">
        {#snippet control(props)}
          <select {...props} bind:value={topic}>
            <option value="">All consumed topics</option>
            {#each topics as each (each)}<option value={each}>{each}</option>{/each}
          </select>
        {/snippet}
      </Field>
      <Field label="Partitions" hint="empty: all" error={partitionsError}>
        {#snippet control(props)}
          <input {...props} type="text" placeholder="0, 3, 4" bind:value={partitions} />
        {/snippet}
      </Field>
      <div class="preview wide">
        <DataTable
          label="Reset preview"
          rows={input === null ? [] : rows}
          keyOf={nameOf}
          columns={
            [
              {
                id: 'partition',
                label: 'Partition',
                width: 160,
                grow: true,
                keepsEnd: true,
                text: nameOf,
              },
              { id: 'before', label: 'Committed', width: 110, align: 'end', text: (row) => formatCount(row.before) },
              { id: 'after', label: 'New offset', width: 110, align: 'end', text: (row) => formatCount(row.after) },
              { id: 'again', label: 'Read again', width: 100, align: 'end', text: (row) => formatCount(row.readAgain) },
              {
                id: 'skipped',
                label: 'Skipped',
                tip: 'Counted from the start of the log if there is no committed offset',
                width: 100,
                align: 'end',
                text: (row) => formatCount(row.skipped),
              },
            ] satisfies Column<OffsetResetRow>[]
          }
        >
          {#snippet empty()}
            <p class="none">
              {plan.loading ? 'Loading the preview…' : 'No partition is affected.'}
            </p>
          {/snippet}
        </DataTable>
      </div>
    {:else if skipRow !== undefined}
      <p class="wide">{describeSkip(skip.offset, skipRow)}</p>
    {:else if plan.refusal === null}
      <p class="wide">
        {plan.value === null ? 'Loading the preview…' : 'The partition no longer exists.'}
      </p>
    {/if}
    {#if plan.value?.blocked}
      <p class="blocked wide" role="status">
        <StateGlyph shape="triangle" tone="degraded" />
        <span>{plan.value.blocked}. Stop its members, then {skip === null ? 'reset' : 'skip'}.</span>
        {#if isDemo}<Button size="small" onclick={() => void actions.stopDemo()}>Stop the demo workload</Button>{/if}
      </p>
    {:else if plan.value?.exitedMembers !== undefined}
      <p class="note" role="status">
        {plan.value.exitedMembers === 1
          ? 'The process of the group’s only member has exited, so the reset first removes that member.'
          : 'The processes of all the group’s members have exited, so the reset first removes those members.'}
      </p>
    {:else if readerWarning !== null}
      <p class="blocked wide" role="status">
        <StateGlyph shape="triangle" tone="degraded" /><span>{readerWarning}</span>
      </p>
    {/if}
    {#snippet before()}
      {#if plan.value && skip === null}
        {const firstRead = $derived(describeFirstRead(plan.value.rows))}
        <p>
          Will read <b>{formatCount(plan.value.readAgain)}</b> again and skip <b>{formatCount(plan.value.skipped)}</b>.
          {#if firstRead !== null}{firstRead}.{/if}
        </p>
      {/if}
    {/snippet}
  </DialogForm>
</Dialog>

<style>
  .preview {
    display: flex;
    flex-direction: column;
    height: 232px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    overflow: hidden;
  }
  .none {
    padding: 12px 16px;
    font-size: var(--size-table);
    color: var(--text-3);
  }
  .blocked {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 8px 12px;
    border-radius: var(--radius-control);
    background: var(--degraded-soft);
    color: var(--degraded-text);
    font-size: var(--size-table);
  }
  .blocked > span {
    flex: 1;
  }
  .blocked :global(svg) {
    flex: none;
  }
  b {
    font-weight: 600;
  }
</style>
