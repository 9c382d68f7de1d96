<!-- The buttons that open a finished run's drill file in the editor, or run it again, with or without a change. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { DrillRunRecord, DrillSummary } from '../../../main/contract/drill-views.ts';
  import { changeDrillSetting, keepWaitTimes, listDrillSettings } from '../../../main/what-if/drill-variants.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import ChangeOneThing from './ChangeOneThing.svelte';
  import ConfirmPrograms from './ConfirmPrograms.svelte';
  import { setDraftFolder } from './draft-folders.ts';
  import { findFreeDraftName, openSimulation } from './open-drill.ts';

  const { run, library }: { run: DrillRunRecord; library: readonly DrillSummary[] } = $props();
  const { cluster, drills, router, notices, appPreferences } = getPage();
  const presets = new RequestState(cluster.responses.last('producers.presets', {}));

  let commands = $state.raw<readonly string[]>([]);
  let isConfirming = $state(false);
  let folder = $derived(run.directory ?? '');
  let isChanging = $state(false);
  /** The changed file that the next run uses, or null for an unchanged run. */
  let variant: string | null = null;
  const settings = $derived(run.verdict?.incident ? [] : listDrillSettings(run.source));
  const wasOnTemporaryCluster = $derived(run.snapshot.dataDir !== cluster.model?.facts.dataDir);

  $effect(() => {
    if (isChanging) untrack(() => void presets.load(cluster.responses.request('producers.presets', {})));
  });

  /** Opens the draft or library drill that has the run's text. A draft that has changed since is left as it is. */
  function edit(): void {
    const { source, drill, directory } = run;
    const drafts = drills.drafts.all;
    let name =
      [...drafts].find(([, draft]) => draft.source === source)?.[0] ??
      library.find((each) => each.source === source && !drafts.has(each.name))?.name;
    if (name === undefined) {
      name = findFreeDraftName(drafts, drill);
      void drills.drafts.write(name, source);
    }
    if (directory !== undefined) setDraftFolder(appPreferences, name, directory);
    router.go('drills', [name], { edit: 'yes' });
  }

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
    isChanging = false;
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
{#if settings.length > 0}
  <Button disabled={drills.isRunning} onclick={() => (isChanging = true)}>Change one thing…</Button>
{/if}
{#if !run.verdict?.incident}
  <Button
    tip="Rewind this drill in the simulation, and act differently"
    onclick={() => openSimulation(router, run.source, run)}>What if…</Button
  >
{/if}
{#if isChanging}
  <ChangeOneThing
    {settings}
    presets={presets.value ?? []}
    refusal={presets.refusal}
    note="The drill runs again with the same seed, on {wasOnTemporaryCluster ? 'a temporary cluster' : 'this cluster'}."
    onrun={(setting, ...change) =>
      confirmOrStart(
        keepWaitTimes(changeDrillSetting(run.source, setting, ...change), setting.kind === 'remedy' ? [] : run.steps),
      )}
    onclose={() => (isChanging = false)}
  />
{/if}
<ConfirmPrograms bind:open={isConfirming} bind:folder {commands} onconfirm={() => start().catch(reportFailure)} />
