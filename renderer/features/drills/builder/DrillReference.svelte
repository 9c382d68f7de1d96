<!-- Shows docs/DRILLS.md in a dialog, so that the reference is available offline and matches this version. -->
<script lang="ts">
  import markdown from '../../../../docs/DRILLS.md?raw';
  import Dialog from '../../../ui/Dialog.svelte';

  let { open = $bindable() }: { open: boolean } = $props();
  // Links lead to other pages of the manual, which the app does not contain, so only their text is kept.
  const blocks = markdown
    .replaceAll(/<!--.*-->\n/g, '')
    .replaceAll(/\[([^[\]]+)\]\([^)]+\)/g, '$1')
    .split(/\n{2,}|\n(?=- )/)
    // Skip the title and the introduction, which is about the rest of the manual.
    .slice(2);
  const rowsOf = (table: string): string[][] =>
    table
      .trim()
      .split('\n')
      .slice(2)
      .map((row) => row.slice(2, -2).split(' | '));
</script>

{#snippet inline(text: string)}
  {#each text.split(/(`[^`]*`|\*\*[^*]*\*\*|\b_[A-Z][^_]*_\b)/) as part, index (index)}
    {#if part.startsWith('`')}
      <code>{part.slice(1, -1)}</code>
    {:else if part.startsWith('**')}
      <strong>
        {part.slice(2, -2)}
      </strong>
    {:else if part.startsWith('_')}
      <em>{part.slice(1, -1)}</em>
    {:else}
      {part}
    {/if}
  {/each}
{/snippet}

<Dialog bind:open title="Drill reference" width={860}>
  <article>
    {#each blocks as block, index (index)}
      {#if block.startsWith('#')}
        <h3>{block.replace(/^#+ /, '')}</h3>
      {:else if block.startsWith('```')}
        <pre>{block.replaceAll(/```\w*\n?/g, '')}</pre>
      {:else if block.startsWith('|')}
        <table>
          <tbody>
            {#each rowsOf(block) as cells, row (row)}
              <tr>
                {#each cells as cell, column (column)}<td>{@render inline(cell)}</td>{/each}
              </tr>
            {/each}
          </tbody>
        </table>
      {:else}
        <p>{@render inline(block.replace(/^- /, ''))}</p>
      {/if}
    {/each}
  </article>
</Dialog>

<style>
  article {
    display: grid;
    gap: 8px;
    padding: 8px 16px 16px;
  }
  h3 {
    margin-top: 8px;
    font-size: var(--size-heading);
    font-weight: 600;
  }
  code {
    font-family: var(--font-mono);
    font-size: var(--size-table);
  }
  table {
    border-collapse: collapse;
  }
  td {
    padding: 4px 8px 4px 0;
    border-top: 1px solid var(--line);
    vertical-align: top;
  }
  td:first-child {
    width: 30%;
  }
</style>
