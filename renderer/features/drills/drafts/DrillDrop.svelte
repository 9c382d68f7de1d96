<!--
  Handles files that are dropped anywhere on the page. A drill file opens in the drill editor, and a project file or
  folder opens its cluster. Other files are rejected with a notice, unless another component handles the drop.
  While the connection form is open, all dropped files go to that form instead.
-->
<script lang="ts">
  import { getPage } from '../../../state/context.ts';
  import { isDrillFile } from '../../../../main/contract/drill-source.ts';
  import { readFileAsText } from '../../../text/read-text.ts';
  import { openChosenFile } from './open-drill.ts';

  const page = getPage();

  const hasFile = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes('Files') === true;

  function isConnectionFormOpen(): boolean {
    const { dialog } = page.workspaceActions;
    return dialog?.kind === 'connect' || (dialog?.kind === 'edit' && dialog.workspace.settings.kind === 'external');
  }

  /** Runs in the capture phase, before an editor or list on the page can handle the dropped file. */
  function handleYamlDrop(event: DragEvent): void {
    // A YAML file for the connection form is a client configuration. It may contain passwords, so it must not be saved
    // as a drill draft.
    if (isConnectionFormOpen()) return;
    const files = [...(event.dataTransfer?.files ?? [])];
    const file = files.find(({ name }) => isDrillFile(name));
    const isFolder = event.dataTransfer?.items[0]?.webkitGetAsEntry()?.isDirectory === true;
    const isOpened = isFolder && files[0] !== undefined && window.highwater?.openProject(files[0]) === true;
    if (!file && !isOpened) return;
    event.preventDefault();
    event.stopPropagation();
    if (!file || isOpened) return;
    const others = files.filter((each) => each !== file);
    void readFileAsText(file).then((text) => openChosenFile(page, file, text, others));
  }

  /** Rejects a drop that nothing handled. Otherwise the browser would navigate to the file. */
  function rejectUnhandledDrop(event: DragEvent): void {
    const file = event.dataTransfer?.files[0];
    if (!file || event.defaultPrevented) return;
    event.preventDefault();
    const advice =
      'Drill files and project files end in .yaml or .yml. For an exported cluster, choose Import on Clusters. For records, choose Import in their topic’s menu.';
    page.notices.refused('Not a drill file', {
      code: 'REQUEST_FAILED',
      message: `${file.name} is not a drill file or a project file.`,
      advice,
    });
  }
</script>

<svelte:window
  ondragover={(event) => {
    if (hasFile(event)) event.preventDefault();
  }}
  ondropcapture={handleYamlDrop}
  ondrop={rejectUnhandledDrop}
/>
