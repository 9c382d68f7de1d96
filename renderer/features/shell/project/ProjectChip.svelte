<!-- Shows the folder of the cluster's project file. It opens a note about the file that the bar does not show. -->
<script lang="ts">
  import type { ProjectLinkView } from '../../../../main/contract/project-link.ts';
  import Chip from '../../../ui/Chip.svelte';
  import { hasNote, restoreNote, showsNote } from './dismissed-notes.ts';

  const { link }: { link: ProjectLinkView } = $props();
  const charactersMax = 28;
  const folder = $derived(
    link.folder.length > charactersMax ? `…${link.folder.slice(1 - charactersMax)}` : link.folder,
  );
</script>

{#if hasNote(link) && !showsNote(link)}
  <button type="button" data-tip="Show the note about {link.fileName}" onclick={() => restoreNote(link)}>
    <Chip tone="accent">{folder} · {link.changes ? 'differs' : 'not read'}</Chip>
  </button>
{:else}
  <Chip tip="This cluster follows&#10;{link.file}">{folder}</Chip>
{/if}

<style>
  button {
    display: flex;
    border-radius: 999px;
  }
</style>
