<!--
  Duplicates a workspace (a local cluster or a saved connection). The data of a stopped local cluster can be copied
  too.
-->
<script lang="ts">
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import type { WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatBytes } from '../../../text/format.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import Switch from '../../../ui/Switch.svelte';

  const { workspace }: { workspace: WorkspaceView } = $props();
  const { router, workspaceActions } = getPage();

  // The dialog is recreated each time it opens, so the initial value of the prop is enough.
  // svelte-ignore state_referenced_locally
  let name = $state(`${workspace.name} copy`);
  let withData = $state(false);
  let refusal = $state.raw<ErrorResponse | null>(null);
  const size = new RequestState<{ readonly bytes: number }>();
  $effect(() => {
    void size.load(workspaceActions.request('workspaces.dataSize', { id: workspace.id }));
  });
  const isRunning = $derived(workspace.figures !== null);

  async function duplicate(): Promise<void> {
    const { id } = await workspaceActions.request('workspaces.duplicate', { id: workspace.id, name, withData });
    router.setQuery({ selected: id });
    workspaceActions.notify(`${name} is a copy of ${workspace.name}.`);
    workspaceActions.close();
  }
</script>

<Dialog
  bind:open={() => true, () => workspaceActions.close()}
  title="Duplicate {workspace.name}"
  description={
    workspace.settings.kind === 'external'
      ? 'Creates another connection with the same settings.'
      : 'The copy has the same settings and its own ports.'
  }
  width={440}
>
  <DialogForm
    onsubmit={duplicate}
    onclose={() => workspaceActions.close()}
    submit="Duplicate"
    submitting="Copying…"
    disabled={name.trim() === ''}
    shownByFields={['NAME_TAKEN']}
    bind:refusal
  >
    <Field label="Name" error={refusal?.code === 'NAME_TAKEN' ? refusal.message : null}>
      {#snippet control(props)}
        <input {...props} type="text" bind:value={name} maxlength="60" spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
    {#if workspace.project !== undefined}
      <p class="note">
        The copy does not follow {workspace.project.fileName}, so it has that file’s topics only if you copy the data.
      </p>
    {/if}
    {#if workspace.settings.kind === 'external'}
      <p class="note">Login and certificates are copied with it.</p>
    {:else if isRunning}
      <p class="note">Its data can be copied while it is stopped.</p>
    {:else}
      <Switch
        label="Copy data{size.value === null ? '' : `, ${formatBytes(size.value.bytes)}`}"
        checked={withData}
        onchange={(checked) => (withData = checked)}
      />
    {/if}
  </DialogForm>
</Dialog>
