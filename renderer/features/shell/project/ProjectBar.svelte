<!-- Offers to apply a project file that differs from the cluster, or notes that the file is missing or invalid. -->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import type { ProjectChanges, ProjectLinkView } from '../../../../main/contract/project-link.ts';
  import { losesDataOnStop, type WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import { closeNote, showsNote } from './dismissed-notes.ts';
  import { summarizeChanges } from './project-words.ts';
  import ProjectChangeList from './ProjectChangeList.svelte';

  const { workspace, link }: { workspace: WorkspaceView; link: ProjectLinkView } = $props();
  const { notices, workspaceActions } = getPage();
  /** The preview in the dialog. It stays as it was opened, so that a confirmation covers only what the user has read. */
  let reviewed = $state.raw<ProjectChanges | null>(null);
  let isApplying = $state(false);
  const needsConsent = ({ retentionCuts, risks }: ProjectChanges): boolean => retentionCuts.length + risks.length > 0;
  const restartNote = $derived(
    losesDataOnStop(workspace)
      ? 'Stop the cluster and start it again. It is ephemeral, so its data is then deleted.'
      : 'The next start of the cluster applies them.',
  );

  async function apply(changes: ProjectChanges): Promise<void> {
    if (needsConsent(changes)) return void (reviewed = changes);
    const title = `${link.fileName} could not be applied`;
    isApplying = true;
    await workspaceActions
      .applyProject(workspace.id, link.fileName, changes)
      .catch((error: unknown) => notices.refused(title, toDisplayableError(error)));
    isApplying = false;
  }

  async function dismiss(): Promise<void> {
    const ids = [...(link.changes?.undismissed ?? [])];
    closeNote(link);
    if (ids.length === 0) return;
    await workspaceActions
      .request('project.dismiss', { ids }, workspace.id)
      .catch((error: unknown) => notices.refused('The differences could not be dismissed', toDisplayableError(error)));
  }

  async function applyReviewed(changes: ProjectChanges): Promise<void> {
    try {
      await workspaceActions.applyProject(workspace.id, link.fileName, changes);
      reviewed = null;
    } catch (error) {
      if (toDisplayableError(error).code === 'PROJECT_CHANGED') reviewed = link.changes ?? reviewed;
      throw error;
    }
  }
</script>

{#if showsNote(link)}
  {const { changes } = $derived(link)}
  <section class={{ quiet: changes === undefined }} aria-label="Project file">
    <p role="status">
      {#if changes === undefined}
        {link.problem} The cluster stays as it is.
      {:else}
        <strong>{link.fileName} differs from the cluster.</strong>
        {summarizeChanges(changes)}
      {/if}
    </p>
    {#if changes !== undefined}
      <Button look="quiet" onclick={() => (reviewed = changes)}>Details</Button>
      {#if changes.actions.length > 0}
        <Button look="primary" disabled={isApplying} onclick={() => apply(changes)}>
          {isApplying ? 'Applying…' : needsConsent(changes) ? 'Apply…' : 'Apply'}
        </Button>
      {:else if changes.restartSettings.length > 0 && !losesDataOnStop(workspace)}
        <Button look="primary" onclick={() => workspaceActions.restart(workspace)}>Restart</Button>
      {/if}
    {/if}
    <button type="button" class="close" aria-label="Dismiss" onclick={dismiss}><X size={14} /></button>
  </section>
{/if}
{#if reviewed !== null}
  {const changes = $derived(reviewed)}
  {const canApply = $derived(changes.actions.length > 0)}
  <Dialog bind:open={() => true, () => (reviewed = null)} title="Changes in {link.fileName}" width={560}>
    <DialogForm
      onsubmit={() => applyReviewed(changes)}
      onclose={() => (reviewed = null)}
      {...canApply ? { submit: changes.risks.length > 0 ? 'Allow and apply' : 'Apply' } : { close: 'Close' }}
      submitting="Applying…"
      danger={needsConsent(changes)}
    >
      <ProjectChangeList {changes} {restartNote} />
    </DialogForm>
  </Dialog>
{/if}

<style>
  section {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    margin: 10px var(--page-gutter) 0;
    padding: 8px 8px 8px 16px;
    border: 1px solid var(--accent);
    border-radius: var(--radius-panel);
    background: var(--accent-soft);
  }
  .quiet {
    padding-block: 2px;
    border-color: var(--line);
    background: var(--surface-1);
  }
  p {
    flex: 1;
    min-width: 0;
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
  strong {
    font-weight: 600;
    color: var(--text-1);
  }
  .close {
    display: grid;
    place-items: center;
    flex: none;
    width: 28px;
    height: 28px;
    border-radius: var(--radius-control);
    color: var(--text-2);
  }
  .close:hover {
    background: var(--fill);
    color: var(--text-1);
  }
</style>
