<!--
  Opens a drill file dropped anywhere on the page in the editor, and stops other dropped files from replacing the app.
-->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import { isDrillFile } from '../../../main/contract/drill-source.ts';
  import { readText } from '../../text/read-text.ts';
  import { openDrill } from './open-drill.ts';

  const page = getPage();

  const holdsFile = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes('Files') === true;

  /** Runs in the capture phase, before an editor or list on the page can handle the dropped file. */
  function take(event: DragEvent): void {
    const file = event.dataTransfer?.files[0];
    if (!file || !isDrillFile(file.name)) return;
    event.preventDefault();
    event.stopPropagation();
    void readText(file).then((text) => openDrill(page, file.name, text));
  }

  /** Rejects a drop that nothing handled. Otherwise the browser would navigate to the file. */
  function refuse(event: DragEvent): void {
    const file = event.dataTransfer?.files[0];
    if (!file || event.defaultPrevented) return;
    event.preventDefault();
    const advice = 'Drill files end in .yaml or .yml.';
    page.notices.refused('Not a drill file', {
      code: 'REQUEST_FAILED',
      message: `${file.name} is not a drill file.`,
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
