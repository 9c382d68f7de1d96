<!-- Compares runs in one sentence, a table of differences, and a chart. The table's head chooses the run on the stage. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Future } from '../../../main/what-if/branches.ts';
  import { tabulateDifferences } from '../../../main/what-if/run-difference.ts';

  type Props = {
    sentence: string;
    sideEffects: string | null;
    sides: readonly { name: string; run: Future['run']; isShown: boolean }[];
    onshow: (run: Future['run']) => void;
    children?: Snippet;
  };
  const { sentence, sideEffects, sides, onshow, children }: Props = $props();
  const uid = $props.id();
  const verdicts = $derived(sides.map(({ run }) => run.verdict));
  let showsAll = $state(false);
</script>

<section aria-label="Comparison">
  <p role="status"><b>{sentence}</b> {sideEffects}</p>
  <table aria-label="Differences">
    <thead>
      <tr>
        <td><label><input type="checkbox" bind:checked={showsAll} /> All differences</label></td>
        {#each sides as { name, run, isShown } (name)}
          <th scope="col">
            <label><input type="radio" name={uid} checked={isShown} onchange={() => onshow(run)} /> {name}</label>
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each tabulateDifferences(verdicts, showsAll) as { label, cells }}
        <tr
          ><th scope="row">{label}</th>{#each cells as cell}<td>{cell}</td>{/each}</tr
        >
      {/each}
    </tbody>
  </table>
  <div>{@render children?.()}</div>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: fit-content(50%) minmax(0, 1fr);
    align-items: start;
    padding-left: 16px;
    border-bottom: 1px solid var(--line);
    font-size: var(--size-table);
  }
  p {
    grid-column: 1 / -1;
    padding: 8px 16px 4px 0;
  }
  b {
    display: block;
    font-size: var(--size-heading);
    font-weight: 550;
  }
  table {
    border-collapse: collapse;
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  th {
    text-align: left;
    font-weight: 400;
  }
  tr > :not(:first-child) {
    padding: 2px 0 2px 12px;
    text-align: right;
    white-space: nowrap;
    font-weight: 550;
  }
  input {
    margin: 0 2px 0 0;
    vertical-align: -2px;
  }
</style>
