<!-- Asks for confirmation before a workspace is deleted, or before a stop that would delete its data. -->
<script lang="ts">
  import type { WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatBytes, plural } from '../../../text/format.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import { describeDrillTopics, workspaceActionDisabledReason } from '../../../state/workspace-words.ts';

  const { workspace, verb }: { workspace: WorkspaceView; verb: 'stop' | 'delete' } = $props();
  const { workspaceActions, router } = getPage();
  const size = new RequestState<{ readonly bytes: number }>();
  $effect(() => {
    void size.load(workspaceActions.request('workspaces.dataSize', { id: workspace.id }));
  });

  const stopsFirst = $derived(verb === 'delete' && workspaceActionDisabledReason('stop', workspace) === null);
  const noun = $derived(workspace.settings.kind === 'external' ? 'connection' : 'cluster');
  const verbLabels = { stop: 'Stop', delete: 'Delete' } as const;
  const actionsByVerb = {
    stop: (each: WorkspaceView) => workspaceActions.stopAndDeleteData(each),
    delete: (each: WorkspaceView) => workspaceActions.delete(each),
  };
  const consequences = $derived.by<string[]>(() => {
    const { settings, dataDir } = workspace;
    if (settings.kind === 'external') {
      const jobs = (workspace.openJobs ?? []).map(({ text }) => `This job can then no longer be continued: ${text}`);
      return ['Only the connection and its login are deleted. The cluster itself is not changed.', ...new Set(jobs)];
    }
    const bytes = size.value === null ? 'All files' : `${formatBytes(size.value.bytes)} of files`;
    const data = `${bytes} (topics, groups and logs of ${workspace.isUnreadable === true ? 'all brokers' : plural(settings.brokers, 'broker')}, not counting indexes) are removed from ${dataDir ?? ''}.`;
    const { figures } = workspace;
    const topics =
      figures === null
        ? []
        : [`${plural(figures.topicCount, 'topic')}${describeDrillTopics(figures)} with all records and groups.`];
    const lines: Readonly<Record<typeof verb, readonly string[]>> = {
      stop: [data, ...topics, 'It is ephemeral: the next start creates an empty cluster with a new cluster id.'],
      delete: [
        ...(stopsFirst ? ['The cluster is running. It is stopped first, which disconnects its clients.'] : []),
        data,
        'Settings, checkpoints and drill runs are deleted, too. Export the cluster first to keep its settings.',
      ],
    };
    return [...lines[verb], 'This can’t be undone.'];
  });

  async function runAction(): Promise<void> {
    if (stopsFirst) await workspaceActions.request('workspaces.stop', { id: workspace.id });
    await actionsByVerb[verb](workspace);
    if (verb === 'delete') router.setQuery({ selected: null });
    workspaceActions.close();
  }
</script>

<Dialog bind:open={() => true, () => workspaceActions.close()} title="{verbLabels[verb]} {workspace.name}?" width={460}>
  <DialogForm
    onsubmit={runAction}
    onclose={() => workspaceActions.close()}
    submit={stopsFirst ? 'Stop and delete' : `${verbLabels[verb]} ${noun}`}
    close="Keep it"
    danger
  >
    <ul class="consequences">
      {#each consequences as line (line)}<li>{line}</li>{/each}
    </ul>
  </DialogForm>
</Dialog>
