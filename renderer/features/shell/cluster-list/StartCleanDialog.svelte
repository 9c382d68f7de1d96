<!-- Previews and confirms Start clean. Its second choice wipes the whole data directory, which needs a restart. -->
<script lang="ts">
  import { describeClean, listUnlistedTopics, type CleanPreview } from '../../../../main/contract/clean-views.ts';
  import type { WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatBytes, plural } from '../../../text/format.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import FormWarning from '../../../ui/FormWarning.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import RiskList from '../../../ui/RiskList.svelte';
  import Segmented from '../../../ui/Segmented.svelte';

  const { workspace: opened }: { workspace: WorkspaceView } = $props();
  const { workspaceActions, workspaces } = getPage();
  const workspace = $derived(workspaces.find(opened.id) ?? opened);
  const isRunning = $derived(workspace.state === 'running');
  const isStopped = $derived(workspace.state === 'stopped' || workspace.state === 'failed');
  const choices = [
    { value: 'records', label: 'Empty the topics' },
    { value: 'everything', label: 'Wipe everything' },
  ] as const;
  // A cluster on a full disk cannot start, so only the wipe can help it.
  // svelte-ignore state_referenced_locally
  let scope = $state<'records' | 'everything'>(opened.obstacle?.kind === 'no-space' ? 'everything' : 'records');
  let ticked = $state<string[]>([]);
  const preview = new RequestState<CleanPreview>();
  const size = new RequestState<{ readonly bytes: number }>();
  const loadPreview = () => preview.load(workspaceActions.request('cluster.previewClean', {}, opened.id));
  $effect(() => {
    if (scope === 'everything') void size.load(workspaceActions.request('workspaces.dataSize', { id: opened.id }));
    else if (isRunning) void loadPreview();
  });
  const shown = $derived(isRunning && preview.refusal === null ? preview.value : null);
  const unlisted = $derived(shown === null ? [] : listUnlistedTopics(shown));

  async function clean({ token }: CleanPreview): Promise<void> {
    const deletedTopics = unlisted.map(({ topic }) => topic).filter((topic) => ticked.includes(topic));
    try {
      await workspaceActions.startClean(workspace, { token, deletedTopics });
    } catch (error) {
      void loadPreview();
      throw error;
    }
    close();
  }

  function close(): void {
    // The user may have closed this dialog during the wait, and opened another.
    if (workspaceActions.dialog?.kind === 'reset') workspaceActions.close();
  }

  const action = $derived.by(() => {
    if (scope === 'everything') {
      const onsubmit = () => workspaceActions.wipe(workspace).then(close);
      return { submit: 'Wipe cluster', submitting: 'Wiping…', danger: true, onsubmit };
    }
    if (isStopped)
      return {
        submit: 'Start the cluster',
        submitting: 'Starting…',
        onsubmit: () => workspaceActions.start(workspace),
      };
    if (isRunning && preview.refusal !== null) return { submit: 'Check again', onsubmit: loadPreview };
    const onsubmit = async () => (shown === null ? undefined : clean(shown));
    return { submit: 'Start clean', submitting: 'Cleaning…', danger: true, disabled: shown === null, onsubmit };
  });
</script>

<Dialog
  bind:open={() => true, () => workspaceActions.close()}
  title="Start clean on {workspace.name}?"
  {...shown?.file ? { description: shown.file } : {}}
  width={540}
>
  <DialogForm {...action} onclose={() => workspaceActions.close()}>
    <div><Segmented label="Data to delete" {choices} value={scope} onchange={(value) => (scope = value)} /></div>
    {#if scope === 'everything'}
      <ul class="consequences">
        <li>
          {size.value === null ? 'All files' : `${formatBytes(size.value.bytes)} of files`} with all topics, groups,
          schemas and ACLs will be removed from {workspace.dataDir}. This can’t be undone.
        </li>
        {#if !isStopped}<li>The cluster stops and starts again. Restart your services afterwards.</li>{/if}
        <li>Settings, ports, checkpoints and drill runs stay. The cluster gets a new cluster id.</li>
        <li>
          If the cluster has a project file, it gets that file’s number of brokers, and its topics and ACLs return with
          the next start.
        </li>
      </ul>
    {:else if isStopped}
      <p class="note">The cluster is stopped. Start it to see what will be deleted.</p>
    {:else if isRunning && preview.refusal}
      <RefusalBox refusal={preview.refusal} title="The topics can’t be emptied" />
    {:else if shown}
      <ul class="consequences">
        {#each describeClean(shown) as line (line)}<li>{line}</li>{/each}
      </ul>
      {#if unlisted.length > 0}
        <fieldset>
          <legend>The file does not list these topics. They are emptied, or deleted if you tick them.</legend>
          <div class="topics">
            {#each unlisted as { topic, records } (topic)}
              <label>
                <input
                  type="checkbox"
                  bind:checked={
                    () => ticked.includes(topic),
                    (isChecked) => (ticked = isChecked ? [...ticked, topic] : ticked.filter((each) => each !== topic))
                  }
                />
                <span class="truncate">Delete {topic}</span>
                <span class="count">{plural(records, 'record')}</span>
              </label>
            {/each}
          </div>
        </fieldset>
      {/if}
      {#if shown.risks.length > 0}
        <FormWarning><RiskList risks={shown.risks} /></FormWarning>
      {/if}
    {:else}
      <p class="note" role="status">{isRunning ? 'Counting the records…' : 'Waiting for the cluster…'}</p>
    {/if}
  </DialogForm>
</Dialog>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    margin-bottom: 6px;
    padding: 0;
    color: var(--text-2);
  }
  .topics {
    max-height: 168px;
    overflow-y: auto;
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 28px;
  }
  .count {
    margin-left: auto;
    color: var(--text-3);
    white-space: nowrap;
  }
</style>
