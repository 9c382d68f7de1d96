<!-- The complete preview of a project file, for a dialog's form. -->
<script lang="ts">
  import { hasDifferences, type ProjectChanges } from '../../../../main/contract/project-link.ts';
  import { serviceConsentNote } from '../../../../main/contract/declared-services.ts';
  import { capitalize } from '../../../../main/core/text/format.ts';
  import RiskList from '../../../ui/RiskList.svelte';
  import { describeUnlisted } from './project-words.ts';

  /** `restartNote` explains how the settings that need a restart take effect. */
  const { changes, restartNote }: { changes: ProjectChanges; restartNote: string } = $props();
  const { actions, restartSettings, unlistedTopics, notes, retentionCuts, risks } = $derived(changes);
  const kept = $derived([...(unlistedTopics.length > 0 ? [describeUnlisted(unlistedTopics)] : []), ...notes]);
</script>

{#snippet section(title: string, lines: readonly string[], note?: string)}
  {#if lines.length > 0}
    <section aria-label={title}>
      <h3>{title}</h3>
      <ul>
        {#each lines as line, index (index)}<li>{line}</li>{/each}
      </ul>
      {#if note !== undefined}<p>{note}</p>{/if}
    </section>
  {/if}
{/snippet}

{@render section('Changes', actions.map(capitalize))}
{@render section(
  'Records at risk',
  retentionCuts,
  'Existing records can be deleted at once, even if no consumer has read them.',
)}
{#if risks.length > 0}
  {const title = $derived(changes.runsServices ? 'Commands and access' : 'Access outside the repository')}
  <section aria-label={title}>
    <h3>{title}</h3>
    <RiskList {risks} hasCommands={changes.runsServices} />
    <p>{changes.runsServices ? serviceConsentNote : ''} Allow this only if you trust the file’s author.</p>
  </section>
{/if}
{@render section('Settings that need a restart', restartSettings.map(capitalize), restartNote)}
{@render section('Differences that remain', kept)}
{#if !hasDifferences(changes)}<p>The cluster already matches the file.</p>{/if}

<style>
  section,
  ul {
    display: grid;
    gap: 4px;
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: inherit;
    font-weight: 600;
  }
  ul {
    padding-left: 18px;
    list-style: disc;
  }
  section p {
    color: var(--text-2);
  }
</style>
