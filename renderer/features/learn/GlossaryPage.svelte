<!-- The glossary: all terms by subject, or those that match a search. -->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import SearchBox from '../../ui/SearchBox.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import { searchGlossary } from './find-terms.ts';
  import { glossarySubjects } from './glossary.ts';
  import TermList from './TermList.svelte';

  const { router } = getPage();
  const search = $derived(router.query('q'));
  const subjects = $derived(
    search.trim() === '' ? glossarySubjects : [{ title: 'Matches', terms: searchGlossary(search) }],
  );
</script>

<Toolbar label="Glossary search">
  <SearchBox label="Search terms" value={search} width={320} oninput={(q) => router.setQuery({ q })} />
  <span class="caption">On any screen, point at a term, or press <kbd>F1</kbd> for all terms that it shows.</span>
</Toolbar>
{#if subjects.every(({ terms }) => terms.length === 0)}
  <EmptyState title="No term matches “{search}”">
    Names and explanations were searched.
    {#snippet actions()}<Button onclick={() => router.setQuery({ q: null })}>Clear the search</Button>{/snippet}
  </EmptyState>
{:else}
  <div class="subjects">
    {#each subjects as { title, terms } (title)}
      <h2>{title}</h2>
      <TermList {terms} />
    {/each}
  </div>
{/if}

<style>
  .subjects {
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 0 16px 16px;
    background: var(--surface-1);
  }
  h2 {
    padding: 20px 0 6px;
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
  }
</style>
