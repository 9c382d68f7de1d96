<!-- A sentence of a search's result, with a button that plays its drill under that same sentence. -->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import type { Statement } from './search-result.ts';
  import { watchStatement } from './watch-statement.ts';

  const { statement }: { statement: Statement } = $props();
  const { router } = getPage();
  const id = $props.id();
  const watch = () => watchStatement(router, statement);
</script>

<span {id}>{statement.sentence}</span>
{#if statement.drill !== null}<button type="button" aria-describedby={id} onclick={watch}>Watch it</button>{/if}

<style>
  button {
    color: var(--accent-text);
    text-decoration: underline;
    white-space: nowrap;
    cursor: pointer;
  }
</style>
