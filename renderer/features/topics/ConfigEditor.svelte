<!--
  Edits one topic config and shows its description and sources. The broker validates the value as the user types
  (IncrementalAlterConfigs with validateOnly), so errors appear before saving.
-->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import type { ConfigView } from '../../../main/contract/endpoints/topics.ts';
  import { topicSettingDescriptions } from '../../../main/core/settings/texts/topics-and-groups.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getPage } from '../../state/context.ts';
  import { promptForMinInSyncChange, promptForSettingChange } from '../../state/data-loss-prompts.ts';
  import { sendDebouncedRequest } from '../../state/debounced-request.ts';
  import { type ConfigEdit, readableConfigValue, topicConfigHints, toRawConfigValue } from './topic-configs.ts';
  import { actOnce } from '../../ui/act-once.ts';
  import Button from '../../ui/Button.svelte';
  import Field from '../../ui/Field.svelte';
  import CloseButton from '../../ui/CloseButton.svelte';
  import { findInheritedConfig, configSourceLabels } from '../../text/config-source.ts';
  import { PreviewedTopics } from '../../state/previewed-topics.svelte.ts';

  type Props = {
    topic: string;
    config: ConfigView;
    edit: ConfigEdit | null;
    onsaved: () => Promise<void>;
    onclose: () => void;
  };
  let { topic, config, edit = $bindable(), onsaved, onclose }: Props = $props();
  const { cluster, notices, screen } = getPage();
  const preview = new PreviewedTopics(() => [topic]);

  const checkDebounceMs = 250;
  /** The field follows the cluster's value until the user edits it. */
  const text = $derived(edit?.name === config.name ? edit.text : (config.value ?? ''));
  function setText(typed: string): void {
    edit = { name: config.name, text: typed };
  }
  /**
   * `validationError` is the error from validating while the user types. `saveError` is the error from the last attempt
   * to save.
   */
  let validationError = $state.raw<ErrorResponse | null>(null);
  let saveError = $state.raw<ErrorResponse | null>(null);
  const refusal = $derived(validationError ?? saveError);
  let checking = $state(false);
  let saving = $state(false);

  const note = $derived(topicConfigHints[config.name]);
  const options = $derived(note?.options ?? (config.kind === 'boolean' ? ['true', 'false'] : null));
  const inherited = $derived(findInheritedConfig(config));
  const raw = $derived(toRawConfigValue(config.name, text));
  const changed = $derived(raw !== (config.value ?? ''));
  const readable = $derived(raw === text ? readableConfigValue(config.name, text) : `${raw} ${note?.unit ?? ''}`);

  $effect(() => {
    const value = raw;
    saveError = null;
    if (!changed) {
      validationError = null;
      checking = false;
      return;
    }
    checking = true;
    const finish = (error: ErrorResponse | null): void => {
      validationError = error;
      checking = false;
    };
    return sendDebouncedRequest(
      checkDebounceMs,
      () =>
        cluster.bridge.request('topic.alterConfigs', {
          topic,
          set: { [config.name]: value },
          unset: [],
          validateOnly: true,
        }),
      () => finish(null),
      finish,
    );
  });

  /** If the editor is closed before a save fails, the error is shown as a notice instead of in the form. */
  let isClosed = false;
  onDestroy(() => (isClosed = true));

  /**
   * Saves the change, reloads the configs and shows a notice. `outcome` returns the notice's text for the new value.
   * Returns false if the change was declined or rejected, or the editor has been closed.
   */
  async function send(set: Record<string, string>, unset: string[], outcome: () => string): Promise<boolean> {
    const configLabel = `${config.name} of ${topic}`;
    const change = { name: config.name, before: config.value, after: set[config.name] ?? inherited?.value ?? null };
    const format = (value: string): string => readableConfigValue(change.name, value) ?? (value || 'empty');
    saving = true;
    const prompt =
      promptForSettingChange(change, topic, format) ?? (await promptForMinInSyncChange(change, topic, cluster.bridge));
    saving = false;
    if (!(await screen.confirmDataLoss(prompt))) return false;
    saving = true;
    saveError = null;
    try {
      const configs = [{ topic, name: change.name, value: change.before }];
      const input = { topic, set, unset, validateOnly: false, previewed: { topics: preview.topics, configs } };
      await preview.renewIfOutdated(cluster.bridge.request('topic.alterConfigs', input));
      await onsaved();
      notices.done(isClosed ? `${configLabel} was changed.` : `${configLabel} is ${outcome()}.`);
      return !isClosed;
    } catch (error) {
      if (isClosed) notices.refused(`${configLabel} was not changed`, toDisplayableError(error));
      else saveError = toDisplayableError(error);
      return false;
    } finally {
      saving = false;
    }
  }

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const value = raw;
    if (!changed || saving) return;
    const isSaved = await send({ [config.name]: value }, [], () => (value === '' ? 'empty' : value));
    if (isSaved && raw === value) edit = null;
  }

  async function reset(): Promise<void> {
    // `outcome` is a function so that it reads the inherited value after the configs are reloaded. While an override
    // exists, Kafka does not always report the inherited value.
    const outcome = (): string => `back to ${config.source === 'topic' ? 'its default' : config.value || 'empty'}`;
    if (await send({}, [config.name], outcome)) edit = null;
  }
</script>

<section class="editor" aria-labelledby="config-name">
  <header>
    <h2 class="mono" id="config-name">{config.name}</h2>
    <CloseButton label="Close" onclick={onclose} />
  </header>
  <p>{topicSettingDescriptions[config.name] ?? config.documentation ?? 'No description is available.'}</p>
  <form onsubmit={actOnce(() => save)} novalidate>
    <Field
      label="Value"
      hint={checking ? 'Checking…' : (readable ?? `${config.kind}`)}
      error={refusal ? `${refusal.code}: ${refusal.message}` : null}
    >
      {#snippet control(props)}
        {#if options && !config.readOnly}
          <select {...props} bind:value={() => text, setText}>
            {#each options.includes(text) ? options : [...options, text] as option (option)}
              <option value={option}>
                {option}
              </option>
            {/each}
          </select>
        {:else}
          <input
            {...props}
            type="text"
            class="mono"
            bind:value={() => text, setText}
            readonly={config.readOnly}
            spellcheck="false"
          />
        {/if}
      {/snippet}
    </Field>
    {#if note?.unit && !config.readOnly}
      <p class="caption">You can add a unit, as in {note.unit === 'ms' ? '30s, 12h or 3d' : '500MB or 1GiB'}.</p>
    {/if}
    <div class="buttons">
      <Button
        look="quiet"
        disabled={config.source !== 'topic' || saving}
        tip={config.source === 'topic' ? undefined : 'Not overridden for this topic'}
        onclick={() => void reset()}
      >
        Reset to {inherited?.value ?? 'default'}
      </Button>
      <Button look="primary" type="submit" disabled={!changed || saving || (validationError !== null && !checking)}>
        {saving ? 'Saving…' : 'Save'}
      </Button>
    </div>
  </form>
  <h3>Value sources</h3>
  <ol>
    {#each
      config.synonyms.length > 0
        ? config.synonyms
        : [{ name: config.name, value: config.value, source: config.source }] as synonym, index (index)
    }
      <li class={{ wins: index === 0 }}>
        <span class="from">{configSourceLabels[synonym.source].word}</span>
        <span class="mono truncate">{synonym.value ?? '—'}</span>
        <span class="mono name truncate">{synonym.name}</span>
      </li>
    {/each}
  </ol>
  <p class="caption">The first value applies.</p>
</section>

<style>
  .editor {
    display: flex;
    flex-direction: column;
    gap: 12px;
    flex: 1;
    padding: 16px;
    overflow: auto;
    background: var(--surface-1);
  }
  header {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: 8px;
  }
  h2 {
    font-size: var(--size-body);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  p {
    color: var(--text-2);
    text-wrap: pretty;
  }
  .caption {
    color: var(--text-3);
  }
  form {
    display: grid;
    gap: 12px;
  }
  .buttons {
    display: flex;
    justify-content: space-between;
    gap: 8px;
  }
  h3 {
    margin-top: 8px;
    font-size: var(--size-table);
    font-weight: 600;
  }
  li {
    display: grid;
    grid-template-columns: 84px minmax(0, 1fr) minmax(0, 1.4fr);
    gap: 8px;
    padding: 4px 8px;
    border-left: 2px solid var(--line-strong);
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  li.wins {
    border-color: var(--accent);
    background: var(--accent-soft);
    color: var(--text-1);
  }
  .name {
    color: var(--text-3);
  }
  .wins .name {
    color: var(--text-2);
  }
</style>
