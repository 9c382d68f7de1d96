<!--
  Creates a topic. The broker validates the input as the user types, and errors about a field are shown beside that
  field.
-->
<script lang="ts">
  import * as v from 'valibot';
  import { untrack } from 'svelte';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import { topicSettingDescriptions } from '../../../main/core/settings/texts/topics-and-groups.ts';
  import type { ConfigView } from '../../../main/contract/endpoints/topics.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { sendDebouncedRequest } from '../../state/debounced-request.ts';
  import { rememberForm } from '../../state/form-memory.svelte.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { plural } from '../../text/format.ts';
  import { parseConfigLines } from '../../text/config-lines.ts';
  import { describeOtherDefaults, readableConfigValue, toRawConfigValue } from './topic-configs.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import NumberField from '../../ui/NumberField.svelte';

  const { screen, actions, cluster, clusterPreferences } = getPage();
  const model = getModel();
  const readOnly = $derived(model.current.facts.external?.isReadOnly === true);
  const brokerCount = $derived(model.current.brokers.length);

  let topic = $state('');
  let partitions = $state(6);
  let replicationFactor = $state(untrack(() => Math.min(3, brokerCount)));
  let configText = $state('');
  let configsField = $state<HTMLTextAreaElement>();
  let refusal = $state.raw<ErrorResponse | null>(null);

  const savedForm = rememberForm(clusterPreferences, 'createTopic', {
    schema: v.object({
      topic: v.string(),
      partitions: v.number(),
      replicationFactor: v.number(),
      configText: v.string(),
    }),
    read: () => ({ topic, partitions, replicationFactor, configText }),
    write: (saved) => ({ topic, partitions, replicationFactor, configText } = saved),
  });

  $effect(() => {
    if (!screen.createTopicOpen) return;
    refusal = null;
    // If no topic name has been entered yet, recompute the default replication factor from the current number of
    // brokers.
    untrack(() => {
      if (topic === '') replicationFactor = Math.min(3, brokerCount);
    });
  });

  function close(): void {
    screen.createTopicOpen = false;
    savedForm.discard();
  }

  // The default topic configs, loaded each time the dialog opens. The common ones are offered as shortcuts.
  const defaults = new RequestState<{ readonly configs: readonly ConfigView[] }>();
  $effect(() => {
    if (screen.createTopicOpen) void defaults.load(cluster.bridge.request('topic.configDefaults', {}));
  });
  const shownDefaults = [
    'cleanup.policy',
    'retention.ms',
    'min.insync.replicas',
    'compression.type',
    'max.message.bytes',
  ];
  const defaultRows = $derived(
    shownDefaults.flatMap((name) => defaults.value?.configs.find((config) => config.name === name) ?? []),
  );
  const otherDefaults = $derived(defaults.value?.configs.filter(({ name }) => !shownDefaults.includes(name)) ?? []);

  function override(name: string, value: string): void {
    const line = `${name}=${value}`;
    if (!configText.split('\n').some((known) => known.trim().startsWith(`${name}=`)))
      configText = configText.trim() === '' ? line : `${configText.trimEnd()}\n${line}`;
    configsField?.focus();
  }

  // The pause in typing after which the broker validates the form.
  const checkDebounceMs = 300;
  $effect(() => {
    const requested = { topic, partitions, replicationFactor, configs: rawConfigs };
    if (!screen.createTopicOpen || topic.trim() === '' || configs.problem !== null) return;
    // Skip validation while a number field is empty.
    if (!Number.isInteger(partitions) || !Number.isInteger(replicationFactor)) return;
    return sendDebouncedRequest(
      checkDebounceMs,
      () => cluster.bridge.request('topic.validate', requested),
      () => (refusal = null),
      (error) => (refusal = error),
    );
  });

  const configs = $derived(parseConfigLines(configText));
  const rawConfigs = $derived(
    Object.fromEntries(Object.entries(configs.values).map(([name, text]) => [name, toRawConfigValue(name, text)])),
  );
  /** Maps Kafka error codes to the form field beside which the error is shown. */
  const fields: Readonly<Record<string, 'topic' | 'partitions' | 'replicationFactor' | 'configs'>> = {
    INVALID_TOPIC_EXCEPTION: 'topic',
    TOPIC_ALREADY_EXISTS: 'topic',
    INVALID_PARTITIONS: 'partitions',
    INVALID_REPLICATION_FACTOR: 'replicationFactor',
    INVALID_CONFIG: 'configs',
  };
  const fieldError = (field: string): string | null =>
    refusal !== null && fields[refusal.code] === field ? `${refusal.code}: ${refusal.message}` : null;

  async function create(): Promise<void> {
    await actions.createTopic({
      topic,
      partitions,
      replicationFactor,
      ...(configs.count > 0 ? { configs: rawConfigs } : {}),
    });
    close();
  }
</script>

<Dialog changesCluster bind:open={screen.createTopicOpen} title="Create a topic">
  <DialogForm
    columns={2}
    onsubmit={create}
    onclose={close}
    submit="Create topic"
    submitting="Creating…"
    disabled={readOnly || topic.trim() === '' || configs.problem !== null}
    shownByFields={Object.keys(fields)}
    bind:refusal
  >
    <Field label="Name" wide error={fieldError('topic')}>
      {#snippet control(props)}
        <input {...props} type="text" bind:value={topic} maxlength="249" spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
    <NumberField label="Partitions" min={1} required bind:value={partitions} error={fieldError('partitions')} />
    <NumberField
      label="Replication factor"
      hint={plural(brokerCount, 'broker')}
      error={fieldError('replicationFactor')}
      min={1}
      max={32_767}
      required
      bind:value={replicationFactor}
    />
    <Field
      label="Configs"
      hint="one name=value per line, optional"
      wide
      error={configs.problem ?? fieldError('configs')}
    >
      {#snippet control(props)}
        <textarea
          {...props}
          class="mono"
          rows="3"
          bind:value={configText}
          bind:this={configsField}
          spellcheck="false"
          placeholder="min.insync.replicas=2"
        ></textarea>
      {/snippet}
    </Field>
    {#if model.current.facts.quorum.leaderId === null && model.current.facts.external === null}
      <p class="note" role="status">
        There is no active controller. Topics can be created when the quorum has a majority again.
      </p>
    {/if}
    {#if defaultRows.length > 0}
      <div class="defaults wide" role="group" aria-label="Default configs">
        {#each defaultRows as config (config.name)}
          <button
            type="button"
            data-tip="{topicSettingDescriptions[config.name] ?? ''}&#10;Click to override it"
            onclick={() => override(config.name, config.value ?? '')}
          >
            <span class="mono">{config.name}</span>
            <b>{readableConfigValue(config.name, config.value) ?? config.value}</b>
          </button>
        {/each}
        <span class="more">{describeOtherDefaults(otherDefaults)}</span>
      </div>
    {/if}
  </DialogForm>
</Dialog>

<style>
  .defaults {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px;
  }
  button {
    display: inline-flex;
    gap: 6px;
    height: 22px;
    align-items: center;
    padding: 0 8px;
    border-radius: var(--radius-control);
    background: var(--surface-3);
    font-size: var(--size-caption);
    color: var(--text-2);
  }
  button:hover {
    color: var(--text-1);
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
  .more {
    font-size: var(--size-table);
    color: var(--text-3);
  }
</style>
