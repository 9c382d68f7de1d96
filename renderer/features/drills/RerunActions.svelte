<!-- The buttons that open a finished run's drill file in the editor, or run it again, with or without a change. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { DrillRunRecord, DrillSummary } from '../../../main/contract/drill-views.ts';
  import { changeDrillSetting, keepWaitTimes } from '../../../main/what-if/drill-variants.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import type { ChangeOffer } from './ChangeOneThing.svelte';
  import ConfirmPrograms from './ConfirmPrograms.svelte';
  import { editDrillOfRun, openSimulation } from './open-drill.ts';

  const { run, library }: { run: DrillRunRecord; library: readonly DrillSummary[] } = $props();
  const page = getPage();
  const { cluster, drills, router, notices } = page;
  const presets = new RequestState(cluster.responses.last('producers.presets', {}));

  let commands = $state.raw<readonly string[]>([]);
  let isConfirming = $state(false);
  let folder = $derived(run.directory ?? '');
  /** The changed file that the next run uses, or null for an unchanged run. */
  let variant: string | null = null;
  const wasOnTemporaryCluster = $derived(run.snapshot.dataDir !== cluster.model?.facts.dataDir);

  onMount(() => void presets.load(cluster.responses.request('producers.presets', {})));

  export const offerChange = (): ChangeOffer => ({
    isBusy: drills.isRunning,
    presets: presets.value ?? [],
    refusal: presets.refusal,
    note: `The drill runs again with the same seed, on ${wasOnTemporaryCluster ? 'a temporary cluster' : 'this cluster'}.`,
    onrun: (setting, ...change) =>
      confirmOrStart(
        keepWaitTimes(changeDrillSetting(run.source, setting, ...change), setting.kind === 'remedy' ? [] : run.steps),
      ),
  });

  const edit = (): void => editDrillOfRun(page, run, library);
  const reportFailure = (error: unknown): void => notices.refused('The drill did not start', toDisplayableError(error));

  async function confirmOrStart(changed: string | null): Promise<void> {
    variant = changed;
    const { summary, problems } = await cluster.bridge.request('drill.check', { source: changed ?? run.source });
    if (summary === null && changed !== null) throw new Error(problems.join('\n'));
    // A file that an earlier version accepted may be invalid now. The editor shows why.
    if (summary === null) return edit();
    commands = summary.programs;
    if (commands.length > 0) isConfirming = true;
    else await start();
  }

  async function start(): Promise<void> {
    const mayRunPrograms = isConfirming;
    isConfirming = false;
    const input = { mayRunPrograms, directory: folder, onTemporaryCluster: wasOnTemporaryCluster };
    const query = variant === null ? {} : { beside: run.runId };
    const file = variant === null ? { source: run.source } : { source: variant, seed: run.seed };
    await cluster.bridge.request('drill.run', { ...input, ...file });
    router.go('drills', ['run'], query);
  }
</script>

<Button onclick={edit}>Edit</Button>
<Button disabled={drills.isRunning} onclick={() => void confirmOrStart(null).catch(reportFailure)}>Run again</Button>
{#if !run.verdict?.incident}
  <Button tip="Simulate this drill, and change its steps" onclick={() => openSimulation(router, run.source, run)}
    >What if…</Button
  >
{/if}
<ConfirmPrograms bind:open={isConfirming} bind:folder {commands} onconfirm={() => start().catch(reportFailure)} />
