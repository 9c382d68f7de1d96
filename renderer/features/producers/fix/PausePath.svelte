<!-- The path of a service that kept waiting for a replaced leader: its wait, its fix and the proof. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import type { FailureRun, RunRepetition } from '../../../../main/contract/failure-runs.ts';
  import { formatSettings } from '../../../../main/producers/common/pause-advice.ts';
  import { listPauseFixes, type PauseFix } from '../../../../main/producers/common/pause-fixes.ts';
  import { formatPause } from '../../../../main/results/claims/claim-words.ts';
  import { findRunRecipe } from '../../../../main/results/episodes/writer-cost.ts';
  import { findRepairMs } from '../../../../main/contract/producer-losses.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatDuration } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Figure from '../../../ui/Figure.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import RepeatRunDialog from '../../experiments/RepeatRunDialog.svelte';
  import SettingDiff from './SettingDiff.svelte';
  import Step from './Step.svelte';
  import Steps from './Steps.svelte';

  const { runId }: { runId: string } = $props();
  const { cluster, router } = getPage();
  const request = new RequestState<FailureRun>();
  onMount(() => void request.load(cluster.bridge.request('failure.get', { runId })));
  const repetition = new RequestState<RunRepetition | null>();
  onMount(() => void repetition.load(cluster.bridge.request('failure.repetition', {})));
  const repeatedId = $derived(repetition.value?.ofRunId === runId ? repetition.value.runId : null);

  /** A fix ends a wait after about ten seconds, which a shorter failure cannot show. */
  const provingMsMin = 15_000;
  const keyOf = ({ service, activity }: PauseFix): string => `${service} ${activity}`;
  const run = $derived(request.value);
  const fixes = $derived(run ? listPauseFixes(run) : []);
  let chosenKey = $state('');
  const shown = $derived(
    fixes.find((each) => keyOf(each) === chosenKey) ??
      fixes.find(({ advice }) => advice.kind === 'settings') ??
      fixes[0],
  );
  const recipe = $derived(run?.recording ? findRunRecipe(run.recording) : null);

  const appliedKeys = new SvelteSet<string>();
  const statedChanges = $derived(
    fixes.flatMap((fix) =>
      fix.advice.kind === 'settings' && appliedKeys.has(keyOf(fix))
        ? { service: fix.service, activity: fix.activity, change: formatSettings(fix.advice.settings).join(' and ') }
        : [],
    ),
  );
  let isConfirming = $state(false);
</script>

<section>
  {#if request.refusal}
    <RefusalBox refusal={request.refusal} />
  {:else if run === null}
    <EmptyState title="Loading the result…" />
  {:else if shown === undefined}
    <EmptyState title="No service kept waiting for a replaced leader in this run" />
  {:else}
    {const { service, activity, clientIds, library, waitedMs, isLong, oldLeaderId, advice } = $derived(shown)}
    {const lines = $derived(advice.kind === 'settings' ? formatSettings(advice.settings) : [])}
    {const client = $derived(activity === 'writes' ? 'producer' : 'consumer')}
    {#if fixes.length > 1}
      <div>
        <Segmented
          label="Service"
          choices={fixes.map((each) => ({ value: keyOf(each), label: `${each.service} (${each.activity})` }))}
          value={keyOf(shown)}
          onchange={(key) => (chosenKey = key)}
        />
      </div>
    {/if}
    <Steps headline="The {activity} of {service} waited {formatPause(waitedMs)}." tone={isLong ? 'degraded' : 'plain'}>
      <Step number={1} label="Pause" title="What happened">
        {#snippet action()}<a href={router.href('drills', ['runs', runId])}>Replay</a>{/snippet}
        <Figure value={formatPause(waitedMs)} tone={isLong ? 'degraded' : undefined} />
        <p>
          {run.title.replace(/, repeated$/, '')}. Other brokers took over from broker {oldLeaderId}, but the
          {client} did not reach them for most of that time.
        </p>
      </Step>
      <Step
        number={2}
        label="Fix"
        title={['No setting is advised', 'Change one setting', 'Change two settings'][lines.length] ?? ''}
      >
        {#snippet action()}
          {#if lines.length > 0}
            <CopyButton look="primary" label="Copy" text={lines.join('\n')} />
          {:else if advice.kind === 'none' && advice.needsSafeProducer}
            <a href={router.href('producers', [], { producer: shown.client })}>Show the producer’s fix</a>
          {/if}
        {/snippet}
        {#if advice.kind === 'settings'}
          <p>
            This applies to its {library} {client}{clientIds.length === 1
              ? `, which has the client id “${clientIds[0]}”`
              : 's'}.
          </p>
          <SettingDiff lines={lines.map((text) => ({ change: 'add', text }))} />
          <p>{advice.effect}</p>
          <p><b>The price.</b> {advice.price}</p>
        {:else}
          <p>{advice.reason}</p>
        {/if}
        {#snippet footer()}
          {#if advice.kind === 'settings'}
            Restart the {client} with this change.
            {#if !advice.isVisible}
              <Switch
                label="I have applied it"
                tip="The brokers cannot see this setting"
                checked={appliedKeys.has(keyOf(shown))}
                onchange={(isApplied) => (isApplied ? appliedKeys.add(keyOf(shown)) : appliedKeys.delete(keyOf(shown)))}
              />
            {/if}
          {/if}
        {/snippet}
      </Step>
      <Step number={3} label="Proof" title="Prove it">
        {#snippet action()}
          {#if recipe}<Button onclick={() => (isConfirming = true)}>Repeat that failure…</Button>{/if}
        {/snippet}
        {#if recipe === null}
          <p>Only a kill, stop, freeze or cut of one leader can be repeated from here.</p>
        {:else}
          <p>Keep your services running, and repeat the failure. The new run compares both for each service.</p>
          {#if lines.length > 0 && findRepairMs(recipe.failures) < provingMsMin}
            <p>
              This failure lasted only {formatDuration(findRepairMs(recipe.failures))}, so the change may make no
              visible difference. Cause one of 30 s before you apply it.
            </p>
          {/if}
        {/if}
        {#if repeatedId}
          <p><a href={router.href('drills', ['runs', repeatedId])}>Open the last repetition</a></p>
        {/if}
      </Step>
    </Steps>
    <RepeatRunDialog {runId} {statedChanges} bind:open={isConfirming} />
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--panel-gap);
  }
  a {
    color: var(--accent-text);
  }
</style>
