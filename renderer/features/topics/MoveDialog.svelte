<!--
  Reassigns the replicas of one or more topics, or moves all replicas off a broker. The user generates a plan or edits
  it by hand, and sees how many bytes it would copy. Running reassignments show their progress and can be canceled.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import type { PartitionView } from '../../../main/contract/views.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { computeReassignmentProgress, describeReassignmentProgress } from './partition-moves.ts';
  import { formatBytes, formatPercent, plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import {
    topicPartitionNameOf,
    type ReassignmentPlan,
    planReassignments,
    setPreferredLeader,
    replicaBrokerIds,
    toggleReplica,
    targetReplicas,
    estimateReassignmentCost,
    type ReassignmentGoal,
  } from './move-plan.ts';
  import { megabyte } from '../../../main/contract/move-views.ts';
  import { MoveReview } from './move-review.svelte.ts';
  import MoveReviewText from './MoveReviewText.svelte';
  import RackName from './RackName.svelte';
  import { PreviewedTopics } from '../../state/previewed-topics.svelte.ts';

  const { cluster, jobs, screen } = getPage();
  const model = getModel();

  const moveTarget = $derived(screen.move);
  const rows = $derived.by((): readonly PartitionView[] => {
    const { partitions } = model.current;
    if (moveTarget === null) return [];
    if ('topics' in moveTarget) return moveTarget.topics.flatMap((topic) => partitions.get(topic) ?? []);
    return [...partitions.values()].flat().filter((each) => replicaBrokerIds(each).includes(moveTarget.offBroker));
  });
  const preview = new PreviewedTopics(() => [...new Set(rows.map(({ topic }) => topic))]);
  const title = $derived.by(() => {
    if (moveTarget === null) return '';
    if ('offBroker' in moveTarget) return `Move all replicas off broker ${moveTarget.offBroker}`;
    return `Replicas of ${moveTarget.topics.length === 1 ? moveTarget.topics[0] : plural(moveTarget.topics.length, 'topic')}`;
  });
  const isOneTopic = $derived(moveTarget !== null && 'topics' in moveTarget && moveTarget.topics.length === 1);
  const brokers = $derived(model.current.brokers.map((broker) => broker.id));

  let plan = $state.raw<ReassignmentPlan>(new Map());
  /** Explains why the generated plan misses its goal for some partitions. Empty if the plan reaches its goal. */
  let planWarning = $state('');
  /**
   * The last plan that the cluster accepted in full. Its moves may still be in progress. A move is removed from this
   * plan when it is canceled.
   */
  let submittedPlan = $state.raw<ReassignmentPlan>(new Map());
  let jobId = $state<string | null>(null);
  const job = $derived(jobs.find('move', jobId));
  let factor = $state<number | null>(null);
  let throttle = $state(0);
  let refusal = $state.raw<ErrorResponse | null>(null);
  let note = $state('');

  const cost = $derived(estimateReassignmentCost(plan, rows));
  const moving = $derived(rows.filter(({ move }) => move !== undefined));
  const isMoveComplete = $derived(
    submittedPlan.size > 0 &&
      rows.every((each) => {
        const wanted = submittedPlan.get(topicPartitionNameOf(each));
        return wanted === undefined || (each.move === undefined && replicaBrokerIds(each).join() === wanted.join());
      }),
  );
  const submittedStatus = $derived.by(() => {
    // Beside a new plan, the status of the submitted one would seem to describe the new one.
    if (submittedPlan.size === 0 || plan.size > 0 || job?.state === 'stopped') return '';
    return isMoveComplete ? 'All replicas have moved.' : 'Starting…';
  });
  /** The replicas that a row showed when its plan was made. The engine refuses the move if they change afterwards. */
  const shownReplicas = new WeakMap<readonly number[], readonly number[]>();
  const moves = $derived(
    rows.flatMap((each) => {
      const replicas = plan.get(topicPartitionNameOf(each));
      if (replicas === undefined) return [];
      const before = shownReplicas.get(replicas) ?? replicaBrokerIds(each);
      shownReplicas.set(replicas, before);
      return [{ topic: each.topic, partition: each.partition, before, replicas }];
    }),
  );
  const review = new MoveReview(() => {
    if (moves.length === 0) return null;
    const topics = preview.topics.filter(({ topic }) => moves.some((move) => move.topic === topic));
    const request = { kind: 'new', plan: { isFix: false, topics, moves, settings: [] } } as const;
    return { request, bytesPerSecond: Math.round(throttle * megabyte) || null };
  });
  const choicesWidth = $derived(
    60 + brokers.length * (model.current.brokers.some(({ rack }) => rack !== null) ? 80 : 46),
  );
  const progress = $derived(computeReassignmentProgress(moving));

  $effect(() => {
    const request = moveTarget;
    // Reset the form only when the dialog opens, not on every model update.
    untrack(() => {
      [plan, planWarning, submittedPlan, refusal, note] = [new Map(), '', new Map(), null, ''];
      factor = jobId = null;
      if (request === null) return;
      if ('offBroker' in request) generatePlan({ kind: 'empty', brokerId: request.offBroker });
      else plan = new Map(request.moves?.map((move) => [topicPartitionNameOf(move), move.replicas]));
    });
  });

  /** Generates a plan, leaving out partitions that are already being reassigned. */
  function generatePlan(goal: ReassignmentGoal): void {
    const idlePartitions = rows.filter(({ move }) => move === undefined);
    const generated = planReassignments(goal, idlePartitions, model.current.brokers);
    plan = generated.plan;
    planWarning = describeStuckPartitions(goal, generated.stuck);
    note = plan.size === 0 && planWarning === '' ? 'No replica has to move.' : '';
  }

  function describeStuckPartitions(goal: ReassignmentGoal, stuck: readonly string[]): string {
    if (stuck.length === 0) return '';
    const count = plural(stuck.length, 'partition');
    return goal.kind === 'factor'
      ? `${count} can’t reach replication factor ${goal.factor}, such as ${stuck[0]}: too few brokers are running.`
      : `${count} can’t be moved, such as ${stuck[0]}: every other running broker already has a replica.`;
  }

  async function sendCancellation(partitions: readonly PartitionView[]): Promise<boolean> {
    refusal = null;
    try {
      const cancelled = partitions.map(({ topic, partition }) => ({ topic, partition, replicas: null }));
      const input = { moves: cancelled, bytesPerSecond: null, previewed: { topics: preview.topics } };
      const { refused } = await preview.renewIfOutdated(cluster.bridge.request('partitions.move', input));
      const [first] = refused;
      if (first) {
        const others = refused.length === 1 ? '' : ` (and ${refused.length - 1} more)`;
        const message = `${first.topic}-${first.partition}${others}: ${first.message ?? first.code}`;
        refusal = { code: first.code, message, advice: null };
      }
      return first === undefined;
    } catch (error) {
      refusal = toDisplayableError(error);
      return false;
    }
  }

  async function apply(): Promise<void> {
    const wanted = plan;
    jobId = await preview.renewIfOutdated(review.start());
    note = '';
    submittedPlan = wanted;
    plan = new Map();
  }

  async function cancel(partitionsToCancel: readonly PartitionView[]): Promise<void> {
    if (!(await sendCancellation(partitionsToCancel))) return;
    submittedPlan = new Map(
      [...submittedPlan].filter(([name]) => !partitionsToCancel.some((each) => topicPartitionNameOf(each) === name)),
    );
    note = `${partitionsToCancel.length === 1 && partitionsToCancel[0] ? topicPartitionNameOf(partitionsToCancel[0]) : plural(partitionsToCancel.length, 'partition')}: cancelled. The original replicas are kept.`;
  }

  const columns = $derived<readonly Column<PartitionView>[]>([
    {
      id: 'partition',
      label: 'Partition',
      width: isOneTopic ? 74 : 170,
      text: (row) => (isOneTopic ? `${row.partition}` : topicPartitionNameOf(row)),
      keepsEnd: true,
    },
    { id: 'now', label: 'Current', width: 90, quiet: true, text: (row) => replicaBrokerIds(row).join(', ') },
    { id: 'wanted', label: 'Replicas on broker', width: choicesWidth, grow: true, cell: wantedCell },
    { id: 'leader', label: 'Preferred leader', width: 150, cell: leaderCell },
  ]);
</script>

{#snippet wantedCell(row: PartitionView)}
  {const wanted = $derived(targetReplicas(plan, row))}
  <span class={['choices', { changed: plan.has(topicPartitionNameOf(row)) }]}>
    {#each brokers as id (id)}
      <label>
        <input
          type="checkbox"
          aria-label="{isOneTopic ? 'Partition' : row.topic} {row.partition} on broker {id}"
          checked={wanted.includes(id)}
          disabled={row.move !== undefined || (wanted.length === 1 && wanted.includes(id))}
          onchange={() => (plan = toggleReplica(plan, row, id))}
        />{id}<RackName brokerId={id} />
      </label>
    {/each}
  </span>
{/snippet}
{#snippet leaderCell(row: PartitionView)}
  {#if row.move !== undefined}
    {const { share, obstacle } = $derived(computeReassignmentProgress([row]))}
    <span data-tip={obstacle}>
      {obstacle ? 'blocked' : share === null ? 'moving' : `${formatPercent(share)} copied`}
    </span>
    <Button size="small" onclick={() => void cancel([row])}>Cancel</Button>
  {:else}
    <select
      aria-label="Preferred leader of {isOneTopic ? 'partition' : row.topic} {row.partition}"
      value={targetReplicas(plan, row)[0]}
      onchange={(event) => (plan = setPreferredLeader(plan, row, Number(event.currentTarget.value)))}
    >
      {#each targetReplicas(plan, row) as id (id)}<option value={id}>broker {id}</option>{/each}
    </select>
  {/if}
{/snippet}

<Dialog
  changesCluster
  bind:open={
    () => moveTarget !== null,
    (open) => {
      if (!open) screen.move = null;
    }
  }
  {title}
  width={Math.min(960, Math.max(620, choicesWidth + 380)) + (isOneTopic ? 0 : 100)}
>
  <DialogForm
    onsubmit={apply}
    onclose={() => (screen.move = null)}
    submit="Move"
    submitting="Submitting…"
    close="Close"
    disabled={!review.canStart}
    danger={review.hasWarnings}
    bind:refusal
  >
    {#if moveTarget !== null && 'topics' in moveTarget}
      <div class="all" role="group" aria-label="Plan for all partitions">
        <span>For all:</span>
        <Button
          size="small"
          tip="Evens out the replica counts with as few moves as possible"
          onclick={() => generatePlan({ kind: 'even' })}
        >
          Spread evenly
        </Button>
        <label>
          Move off broker
          <select
            aria-label="Move off broker"
            value=""
            onchange={(event) => {
              generatePlan({ kind: 'empty', brokerId: Number(event.currentTarget.value) });
              event.currentTarget.value = '';
            }}
          >
            <option value="" disabled>…</option>
            {#each brokers as id (id)}<option value={String(id)}>{id}</option>{/each}
          </select>
        </label>
        <NumberField
          label="Replication factor"
          inline
          min={1}
          max={brokers.length}
          width={52}
          bind:value={factor}
          onchange={(value) => {
            if (value !== null) generatePlan({ kind: 'factor', factor: value });
          }}
        />
      </div>
    {/if}
    <div class="table" style:height="min(46vh, {30 + 28 * Math.max(3, rows.length)}px)">
      <DataTable {rows} {columns} keyOf={topicPartitionNameOf} label="Replicas by partition" />
    </div>
    <p class="note" role="status">
      {#if plan.size === 0}
        {note || (moving.length > 0 ? '' : 'Select the brokers for each partition.')}
      {:else if cost.byBroker.size === 0}
        {plural(plan.size, 'partition')} {plan.size === 1 ? 'changes' : 'change'}, nothing is copied.
      {:else}
        {plural(plan.size, 'partition')} {plan.size === 1 ? 'changes' : 'change'}:
        {cost.isPartial ? 'at least ' : ''}{formatBytes(cost.bytes)} are copied,
        {[...cost.byBroker].map(([id, bytes]) => `${formatBytes(bytes)} to broker ${id}`).join(', ')}.
      {/if}
      {#if progress.obstacle}<span class="degraded">{progress.obstacle}</span>{/if}
      {#if planWarning !== ''}<span class="degraded">{planWarning}</span>{/if}
    </p>
    {#if job?.state === 'stopped' && job.problem}<RefusalBox refusal={job.problem} />{/if}
    {#if moves.length > 0}<MoveReviewText {review} />{/if}
    {#snippet before()}
      <!-- The throttle applies to the plan, so it must be visible whenever there is one. -->
      {#if moving.length > 0 && plan.size === 0}
        <ProgressBar
          label="Replicas copied"
          done={progress.share ?? 0}
          of={1}
          text={describeReassignmentProgress(progress)}
          oncancel={() => void cancel(moving)}
        />
      {:else}
        <NumberField
          label="Throttle, MB/s"
          hint="0: none"
          inline
          min={0}
          max={10_000}
          step="any"
          required
          bind:value={throttle}
        />
        <span class="ok" role="status">{submittedStatus}</span>
      {/if}
    {/snippet}
  </DialogForm>
</Dialog>

<style>
  .all,
  .all label {
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: var(--size-table);
    color: var(--text-2);
    white-space: nowrap;
  }
  .all {
    gap: 14px;
  }
  .table {
    display: flex;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    overflow: hidden;
  }
  .choices {
    display: flex;
    gap: 12px;
    padding-left: 6px;
    border-left: 2px solid transparent;
  }
  .choices.changed {
    border-left-color: var(--accent);
  }
  .choices label {
    display: inline-flex;
    align-items: center;
    gap: 4px;
  }
  select {
    min-height: 22px;
    padding-block: 0;
  }
  .degraded {
    color: var(--degraded-text);
  }
  .ok {
    color: var(--ok-text);
    font-size: var(--size-table);
  }
</style>
