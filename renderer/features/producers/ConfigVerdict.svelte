<!-- Shows whether a configuration is safe and how to fix it. The settings in effect are shown on request. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { classifyProducerConfig, producerConfigLabels } from '../../../main/contract/producer-config-labels.ts';
  import type { ProducerConfigCheckView } from '../../../main/contract/producer-config-views.ts';
  import Button from '../../ui/Button.svelte';
  import CopyButton from '../../ui/CopyButton.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import type { ConfigDraft } from './config-draft.svelte.ts';

  type Props = { check: ProducerConfigCheckView; draft: ConfigDraft; children: Snippet };
  const { check, draft, children }: Props = $props();
  const looks = {
    safe: { shape: 'disc', tone: 'ok' },
    conditional: { shape: 'ring', tone: 'degraded' },
    versioned: { shape: 'ring', tone: 'degraded' },
    unsafe: { shape: 'triangle', tone: 'lost' },
    rejected: { shape: 'cross', tone: 'lost' },
    unknown: { shape: 'ring', tone: 'degraded' },
  } as const;
  const kind = $derived(classifyProducerConfig(check));
  const { shape, tone } = $derived(looks[kind]);
  /** The fix that the user applied last. It stays on display, so that it can still be copied. */
  let applied = $state.raw<ProducerConfigCheckView['fix']>(null);
  const fix = $derived(check.fix ?? (applied?.text === draft.text ? applied : null));

  let original: Pick<ConfigDraft, 'text' | 'library' | 'profile'> | null = null;

  function applyFix(): void {
    applied = check.fix;
    original = { text: draft.text, library: draft.library, profile: draft.profile };
    draft.library = check.library?.name;
    draft.profile = undefined;
    draft.text = applied?.text ?? draft.text;
  }
</script>

<p class="verdict" role="status">
  <b style:color="var(--{tone}-text)"><StateGlyph {shape} {tone} size={10} /> {producerConfigLabels[kind]}</b>
  {check.summary}
</p>
{#if draft.note}<p class="quiet">{draft.note}</p>{/if}
{#if check.candidates.length > 0}
  <div class="row" role="group" aria-label="Libraries">
    {#each check.candidates as name (name)}
      <Button size="small" onclick={() => (draft.library = name)}>
        {name}
      </Button>
    {/each}
  </div>
{/if}
{#each check.problems.filter(({ isInSummary }) => !isInSummary) as { message }, index (index)}
  <p class="problem">
    {message}
  </p>
{/each}
{#if check.fix?.topicChange}<p>{check.fix.topicChange}</p>{/if}
{#if fix && fix.lines.length > 0}
  <div class="row fix">
    <span class="quiet">{check.fix ? `Fix${check.profile === null ? '' : ` for ${check.profile}`}` : 'Applied'}</span>
    <pre class="mono">{fix.lines.join('\n')}</pre>
    <CopyButton label="Copy the fix" text={fix.lines.join('\n')} />
    {#if check.fix && check.library}
      <Button
        size="small"
        tip="Shows only the producer settings, with the fix. Undo restores your text"
        onclick={applyFix}
      >
        Check the fixed settings
      </Button>
    {:else if !check.fix}
      <Button size="small" onclick={() => Object.assign(draft, original)}>Undo</Button>
    {/if}
  </div>
{/if}
{#if check.notes.length > 0}<p class="quiet">{check.notes.join(' ')}</p>{/if}
{@render children()}
{#if check.library && check.settings.length > 0}
  <details>
    <summary>Settings in effect and assumptions</summary>
    <p class="quiet assumptions">
      The defaults are those of {check.library.release}. This check assumes the following. {check.assumptions.join(' ')}
    </p>
    <dl>
      {#each check.settings as { name, value, origin, reason } (name)}
        <dt class="mono">{name}</dt>
        <dd class={{ given: origin !== 'default' }}>{value}</dd>
        <dd class="quiet">{origin}{reason === null ? '' : `: ${reason}`}</dd>
      {/each}
    </dl>
  </details>
{/if}

<style>
  .verdict {
    font-size: var(--size-heading);
    line-height: 20px;
  }
  b {
    display: inline-flex;
    align-items: baseline;
    gap: 6px;
    margin-right: 4px;
  }
  .assumptions {
    margin-top: 8px;
  }
  b,
  .given {
    font-weight: 600;
  }
  .quiet,
  summary {
    color: var(--text-2);
  }
  .problem {
    color: var(--degraded-text);
  }
  .row {
    display: flex;
    align-items: baseline;
    gap: 8px;
  }
  .fix {
    align-items: center;
    padding: 6px 6px 6px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius-panel);
    background: var(--surface-2);
  }
  pre {
    flex: 1;
    margin: 0 0 0 4px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  dl {
    display: grid;
    grid-template-columns: max-content max-content 1fr;
    gap: 4px 16px;
    margin: 8px 0 0;
  }
  dd {
    margin: 0;
  }
</style>
