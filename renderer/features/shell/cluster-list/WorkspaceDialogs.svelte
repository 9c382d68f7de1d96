<!-- Renders whichever workspace dialog is open, regardless of the screen that opened it. -->
<script lang="ts">
  import { getPage } from '../../../state/context.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import AllowChangesDialog from './AllowChangesDialog.svelte';
  import CheckpointsDialog from './CheckpointsDialog.svelte';
  import CloneDialog from './clone/CloneDialog.svelte';
  import CloneProgressDialog from './clone/CloneProgressDialog.svelte';
  import CompareDialog from './clone/CompareDialog.svelte';
  import ConnectionForm from './ConnectionForm.svelte';
  import DuplicateDialog from './DuplicateDialog.svelte';
  import ImportDialog from './ImportDialog.svelte';
  import EndExerciseDialog from './EndExerciseDialog.svelte';
  import InterruptDialog from './InterruptDialog.svelte';
  import KafkaConnectDialog from './KafkaConnectDialog.svelte';
  import LossDialog from './LossDialog.svelte';
  import ProjectDialog from './ProjectDialog.svelte';
  import ReplacedClusterDialog from './ReplacedClusterDialog.svelte';
  import RestoreDialog from './RestoreDialog.svelte';
  import RetentionDialog from './RetentionDialog.svelte';
  import RisksDialog from './RisksDialog.svelte';
  import StartCleanDialog from './StartCleanDialog.svelte';
  import WorkspaceForm from './WorkspaceForm.svelte';

  const { workspaceActions, workspaces } = getPage();
  const dialog = $derived(workspaceActions.dialog);
  const waiting = $derived(workspaces.list?.workspaces.find((each) => each.retentionQuestion !== undefined));
  const unaccepted = $derived(workspaces.list?.workspaces.find((each) => each.riskQuestion !== undefined));
  const replaced = $derived(workspaces.list?.workspaces.find((each) => each.replacement !== undefined));
</script>

{#if dialog?.kind === 'create'}
  <WorkspaceForm workspace={null} />
{:else if dialog?.kind === 'connect'}
  <ConnectionForm workspace={null} />
{:else if dialog?.kind === 'edit' && dialog.workspace.settings.kind === 'external'}
  <ConnectionForm workspace={dialog.workspace} />
{:else if dialog?.kind === 'edit'}
  <WorkspaceForm workspace={dialog.workspace} />
{:else if dialog?.kind === 'allow-changes'}
  <AllowChangesDialog workspace={dialog.workspace} />
{:else if dialog?.kind === 'kafka-connect'}
  <KafkaConnectDialog workspace={dialog.workspace} />
{:else if dialog?.kind === 'import'}
  <ImportDialog />
{:else if dialog?.kind === 'project'}
  {#key dialog}<ProjectDialog project={dialog.project} />{/key}
{:else if dialog?.kind === 'clone'}
  <CloneDialog workspace={dialog.workspace} />
{:else if dialog?.kind === 'clone-progress'}
  {#key dialog}<CloneProgressDialog id={dialog.id} name={dialog.name} />{/key}
{:else if dialog?.kind === 'compare'}
  <CompareDialog workspace={dialog.workspace} />
{:else if dialog?.kind === 'checkpoints'}
  <CheckpointsDialog workspace={dialog.workspace} />
{:else if dialog?.kind === 'restore'}
  {#key dialog}<RestoreDialog workspace={dialog.workspace} name={dialog.name} />{/key}
{:else if dialog?.kind === 'restarting'}
  <Dialog bind:open={() => true, () => workspaceActions.close()} title="{dialog.title}…" width={420}>
    <p role="status">The brokers are restarting at the same addresses.</p>
  </Dialog>
{:else if dialog?.kind === 'end-exercise'}
  <EndExerciseDialog workspace={dialog.workspace} />
{:else if dialog?.kind === 'interrupt'}
  <InterruptDialog workspace={dialog.workspace} />
{:else if dialog?.kind === 'duplicate'}
  <DuplicateDialog workspace={dialog.workspace} />
{:else if dialog?.kind === 'reset'}
  <StartCleanDialog workspace={dialog.workspace} />
{:else if dialog?.kind === 'stop' || dialog?.kind === 'delete'}
  <LossDialog workspace={dialog.workspace} verb={dialog.kind} />
{:else if unaccepted !== undefined}
  {#key unaccepted.id}<RisksDialog workspace={unaccepted} />{/key}
{:else if waiting !== undefined}
  <RetentionDialog workspace={waiting} />
{:else if replaced !== undefined}
  <ReplacedClusterDialog workspace={replaced} />
{/if}
