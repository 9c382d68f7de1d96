<!-- "What to change": one entry for each cause that a drill found, worst first. -->
<script lang="ts">
  import { plural } from '../../../../main/core/text/format.ts';
  import type { DrillChange } from '../../../../main/service-drill/common/changes.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import Card from '../../../ui/Card.svelte';
  import Sentence from '../../../ui/Sentence.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { toListKey } from './record-lists.ts';

  const { changes, onlist }: { changes: readonly DrillChange[]; onlist: (listKey: string) => void } = $props();
  const { router } = getPage();

  function showFix({ name, producers }: DrillChange['service'], producerKey: string, lossCount: number): void {
    router.go('producers', [], {
      producer: name,
      topic: producers.find(({ key }) => key === producerKey)?.topic ?? '',
      ...(lossCount > 1 && { losses: String(lossCount) }),
    });
  }
</script>

<div class="changes">
  <Card title="What to change">
    <ul>
      {#each changes as { service, tone, observation, settings, advice, action }, index (index)}
        <li>
          <b><StateGlyph shape={tone === 'lost' ? 'cross' : 'half'} {tone} size={10} />{service.name}</b>
          <div>
            <p><Sentence text={observation} /></p>
            {#if settings.length > 0}
              <p class="advice settings">
                Use {#each settings as line, at (at)}<code class="mono">{line}</code>{/each}
              </p>
            {/if}
            {#if advice}<p class="advice"><Sentence text={advice} /></p>{/if}
          </div>
          {#if action?.kind === 'fix'}
            <Button onclick={() => showFix(service, action.producerKey, action.lossCount)}>Show the fix</Button>
          {:else if action?.kind === 'inputs'}
            <Button onclick={() => onlist(toListKey(service.id, 'withoutResult'))}>
              Show the {plural(action.count, 'input')}
            </Button>
          {:else if action?.kind === 'run'}
            <Button onclick={() => router.go('drills', ['runs', action.runId])}>Open the run</Button>
          {/if}
        </li>
      {/each}
    </ul>
  </Card>
</div>

<style>
  .changes {
    display: grid;
    flex: 1 0 auto;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: 20% minmax(0, 1fr) auto;
    align-items: center;
    gap: 4px 8px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  b > :global(svg) {
    display: inline;
    margin-right: 6px;
  }
  .advice {
    color: var(--text-2);
  }
  .settings {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 2px 6px;
  }
  code {
    padding: 0 4px;
    border-radius: 4px;
    background: var(--surface-2);
    font-size: var(--size-table);
  }
</style>
