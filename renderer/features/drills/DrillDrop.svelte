<!--
  Handles files dropped anywhere on the page: a drill file opens in the editor, and a project file opens the dialog
  that creates its cluster. Other files are stopped from replacing the app.
-->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import { isDrillFile } from '../../../main/contract/drill-source.ts';
  import { isProjectFile } from '../../../main/contract/project-source.ts';
  import { readText } from '../../text/read-text.ts';
  import { openDrill } from './open-drill.ts';

  const page = getPage();

  const holdsFile = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes('Files') === true;

  /** Runs in the capture phase, before an editor or list on the page can handle the dropped file. */
  function take(event: DragEvent): void {
    const files = [...(event.dataTransfer?.files ?? [])];
    const file = files.find(({ name }) => isDrillFile(name));
    if (!file) return;
    event.preventDefault();
    event.stopPropagation();
    const others = files.filter((each) => each !== file);
    void readText(file).then((text) => {
      if (!isProjectFile(file.name, text)) return openDrill(page, file.name, text);
      page.workspaceActions.open({ kind: 'project', project: { fileName: file.name, text, others } });
    });
  }

  /** Rejects a drop that nothing handled. Otherwise the browser would navigate to the file. */
  function refuse(event: DragEvent): void {
    const file = event.dataTransfer?.files[0];
    if (!file || event.defaultPrevented) return;
    event.preventDefault();
    const advice = 'Drill files and project files end in .yaml or .yml.';
    page.notices.refused('Not a drill file', {
      code: 'REQUEST_FAILED',
      message: `${file.name} is not a drill file or a project file.`,
      advice,
    });
  }
</script>

<svelte:window
  ondragover={(event) => {
    if (holdsFile(event)) event.preventDefault();
  }}
  ondropcapture={take}
  ondrop={refuse}
/>
