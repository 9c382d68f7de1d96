<!-- Lists the ways in which a clone differs from its source. Long lists of names are collapsed. -->
<script lang="ts">
  import { cloneDifferenceHeadings, describeCloneDifference } from '../../../../../main/project/common/clone-text.ts';
  import type { CloneDifference } from '../../../../../main/contract/clone-views.ts';

  const { notes }: { notes: readonly CloneDifference[] } = $props();
  const shownSubjectsMax = 5;
</script>

{#each Object.entries(cloneDifferenceHeadings) as [kind, heading] (kind)}
  {const some = $derived(notes.filter((note) => note.kind === kind))}
  {#if some.length > 0}
    <div class="notes wide">
      <h3>{heading}</h3>
      <ul aria-label={heading}>
        {#each some as note (note.text)}
          <li>
            {#if note.subjects.length > shownSubjectsMax}
              <details>
                <summary>{describeCloneDifference(note, shownSubjectsMax)}</summary>
                {note.subjects.slice(shownSubjectsMax).join(', ')}
              </details>
            {:else}
              {describeCloneDifference(note)}
            {/if}
          </li>
        {/each}
      </ul>
    </div>
  {/if}
{/each}

<style>
  .notes {
    font-size: var(--size-table);
    line-height: 16px;
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: inherit;
    font-weight: 600;
  }
  ul {
    display: grid;
    gap: 4px;
    margin: 4px 0 0;
    padding-left: 16px;
    list-style: disc;
    color: var(--text-2);
  }
  summary {
    cursor: pointer;
  }
</style>
