<!-- "What to change": one entry for each cause that a drill found, worst first. -->
<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { plural } from '../../../../main/core/text/format.ts';
  import { nameServices, type ChangeAction, type DrillChange } from '../../../../main/service-drill/common/changes.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import Card from '../../../ui/Card.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import Sentence from '../../../ui/Sentence.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { toListKey } from './record-lists.ts';

  type Props = {
    changes: readonly DrillChange[];
    onlist: (listKey: string) => void;
    onuncheck: (names: readonly string[], isUnchecked: boolean) => void;
  };
  const { changes, onlist, onuncheck }: Props = $props();
  const { router } = getPage();

  /** The entries whose code is shown, by their services and their advice. */
  const expanded = new SvelteSet<string>();

  const glyphs = {
    lost: { shape: 'cross', tone: 'lost' },
    undecided: { shape: 'ring', tone: 'muted' },
    degraded: { shape: 'half', tone: 'degraded' },
    muted: { shape: 'ring', tone: 'muted' },
  } as const;

  function open({ service, action }: DrillChange['subjects'][number]): void {
    if (action?.kind === 'run') router.go('drills', ['runs', action.runId]);
    if (action?.kind === 'inputs') onlist(toListKey(service.id, action.measure, action.failureKind));
    if (action?.kind !== 'fix') return;
    router.go('producers', [], {
      producer: service.name,
      topic: service.producers.find(({ key }) => key === action.producerKey)?.topic ?? '',
      ...(action.lossCount > 1 && { losses: String(action.lossCount) }),
    });
  }

  function labelAction(action: ChangeAction, isShared: boolean): string {
    if (action.kind === 'inputs') return `Show the ${isShared ? 'inputs' : plural(action.count, 'input')}`;
    return action.kind === 'fix' ? 'Show the fix' : 'Open the run';
  }
</script>

<!-- A shared entry lets the user choose the service. -->
{#snippet choice(
  { subjects }: DrillChange,
  label: string,
  run: (subject: DrillChange['subjects'][number]) => void,
  look: 'quiet' | undefined,
)}
  {#if subjects.length > 1}
    <Menu items={subjects.map((each) => ({ kind: 'action', label: each.service.name, run: () => run(each) }))}>
      {#snippet trigger({ props })}<Button {...props} {...look && { look }}>{label}</Button>{/snippet}
    </Menu>
  {:else}
    <Button {...look && { look }} onclick={() => subjects.forEach(run)}>{label}</Button>
  {/if}
{/snippet}

<div class="changes">
  <Card title="What to change">
    <ul>
      {#each changes as change, index (index)}
        {const { subjects, tone, observation, settings, advice, code, unchecking } = $derived(change)}
        {const action = $derived(subjects[0]?.action)}
        {const key = $derived(`${nameServices(change)} ${advice}`)}
        {const isExpanded = $derived(expanded.has(key))}
        <li>
          <b><StateGlyph {...glyphs[tone]} size={10} />{nameServices(change)}</b>
          <div>
            <p><Sentence text={observation} /></p>
            {#if settings.length > 0}
              <p class="advice settings">
                Use {#each settings as line, at (at)}<code class="mono">{line}</code>{/each}
              </p>
            {/if}
            {#if advice}
              <p class="advice"><Sentence text={advice} /></p>
            {/if}
          </div>
          <div class="actions">
            {#if unchecking}
              {const isOffered = $derived(unchecking === 'offered')}
              {@render choice(
                change,
                isOffered ? 'Leave unchecked' : 'Require a check',
                ({ service }) => onuncheck([service.name], isOffered),
                isOffered && !action ? undefined : 'quiet',
              )}
            {/if}
            {#if action}
              {@render choice(
                change,
                labelAction(action, subjects.length > 1),
                open,
                code.length > 0 ? 'quiet' : undefined,
              )}
            {/if}
            {#if code.length > 0}
              <Button aria-expanded={isExpanded} onclick={() => expanded.delete(key) || expanded.add(key)}>
                {isExpanded ? 'Hide the fix' : 'Show the fix'}
              </Button>
            {/if}
          </div>
          {#each isExpanded ? code : [] as { title, lines } (title)}
            <figure>
              <figcaption>
                In {title}
                <CopyButton text={lines.join('\n')} label="Copy the fix for {title}" />
              </figcaption>
              <pre class="mono">{lines.join('\n')}</pre>
            </figure>
          {/each}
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
  .actions {
    display: flex;
    gap: 4px;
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
  figure {
    grid-column: 2 / -1;
    margin: 0;
  }
  figcaption {
    display: flex;
    align-items: center;
    gap: 4px;
    color: var(--text-2);
  }
  pre {
    margin: 0;
    padding: 8px;
    border-radius: 4px;
    background: var(--surface-2);
    font-size: var(--size-table);
    white-space: pre-wrap;
  }
  code {
    padding: 0 4px;
    border-radius: 4px;
    background: var(--surface-2);
    font-size: var(--size-table);
  }
</style>
