<!--
  Creates a local cluster or edits a stopped one. Broker configs are validated by Kafka's rules as the user types.
-->
<script lang="ts">
  import { quickRejoinDescription } from '../../../../main/core/settings/quick-rejoin.ts';
  import { controllersMax } from '../../../../main/core/nodes.ts';
  import * as v from 'valibot';
  import {
    brokerEngineNameOf,
    defaultKafkaVersion,
    findBrokerEngineProblem,
    type BrokerEngineName,
  } from '../../../../main/core/settings/broker-engine.ts';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import { workspaceBrokersMax, type WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { isHostName } from '../../../../main/core/text/host-name.ts';
  import { getPage } from '../../../state/context.ts';
  import { sendDebouncedRequest } from '../../../state/debounced-request.ts';
  import { rememberForm } from '../../../state/form-memory.svelte.ts';
  import { parseConfigLines } from '../../../text/config-lines.ts';
  import { timingProfileDescriptions } from '../../../state/status-styles.ts';
  import ChoiceField from '../../../ui/ChoiceField.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import { assignRacks, formatRacks } from './assign-racks.ts';

  /** The workspace to edit, or null to create one. */
  const { workspace }: { workspace: WorkspaceView | null } = $props();
  const { router, workspaceActions, appPreferences } = getPage();

  // The form is recreated each time it opens, so the initial value of the prop is enough.
  // svelte-ignore state_referenced_locally
  const before = workspace?.settings.kind === 'local' ? workspace.settings : null;
  // svelte-ignore state_referenced_locally
  let name = $state(workspace?.name ?? '');
  let brokers = $state(before?.brokers ?? 3);
  let controllers = $state<number | null>(before?.controllers ?? null);
  let profile = $state<'laptop' | 'kafka'>(before?.profile ?? 'laptop');
  let engineName = $state<BrokerEngineName>(brokerEngineNameOf(before?.engine));
  let kafkaSource = $state(before?.engine?.replace(/^[^@]*@?/, '') ?? '');
  const engine = $derived(
    engineName === 'highwater' ? undefined : `apache-kafka${kafkaSource.trim() === '' ? '' : `@${kafkaSource.trim()}`}`,
  );
  const engineProblem = $derived(engine === undefined ? null : findBrokerEngineProblem(engine));
  let port = $state<number | null>(before?.port ?? null);
  let racks = $state(before ? formatRacks(before.racks, before.brokers) : '');
  let configText = $state(
    Object.entries(before?.configs ?? {})
      .map(([key, value]) => `${key}=${value}`)
      .join('\n'),
  );
  let schemaRegistry = $state(before?.schemaRegistry === true);
  let quickRejoin = $state(before === null || before.quickRejoin === true);
  let advertise = $state(before?.advertise ?? '');
  const advertiseProblem = $derived(
    advertise.trim() === '' || isHostName(advertise.trim()) ? null : 'a host name or an address, without a port',
  );
  let startImmediately = $state(true);
  /**
   * Set once the cluster has been created. If its start then fails, resubmitting updates it instead of creating
   * another.
   */
  let createdId = $state<string | null>(null);
  let refusal = $state.raw<ErrorResponse | null>(null);
  let problems = $state.raw<readonly { name: string; message: string; severity: 'error' | 'warning' }[]>([]);

  // Only a new cluster's input is remembered. An existing cluster's form starts from its stored settings.
  const savedForm =
    before !== null
      ? null
      : rememberForm(appPreferences, 'createCluster', {
          schema: v.object({
            name: v.string(),
            brokers: v.number(),
            controllers: v.optional(v.nullable(v.number()), null),
            profile: v.picklist(['laptop', 'kafka']),
            port: v.nullable(v.number()),
            racks: v.string(),
            configText: v.string(),
            schemaRegistry: v.boolean(),
            quickRejoin: v.optional(v.boolean(), true),
            advertise: v.string(),
            engineName: v.optional(v.picklist(['highwater', 'apache-kafka']), 'highwater'),
            kafkaSource: v.optional(v.string(), ''),
          }),
          read: () => ({
            name,
            brokers,
            controllers,
            profile,
            port,
            racks,
            configText,
            schemaRegistry,
            quickRejoin,
            advertise,
            engineName,
            kafkaSource,
          }),
          write: (saved) =>
            ({
              name,
              brokers,
              controllers,
              profile,
              port,
              racks,
              configText,
              schemaRegistry,
              quickRejoin,
              advertise,
              engineName,
              kafkaSource,
            } = saved),
        });

  function close(): void {
    savedForm?.discard();
    workspaceActions.close();
  }

  const configs = $derived(parseConfigLines(configText));
  const rackList = $derived(assignRacks(racks, brokers));
  const rackProblem = $derived(rackList.length > brokers ? `${rackList.length} racks for ${brokers} brokers.` : null);
  const errors = $derived(problems.filter(({ severity }) => severity === 'error'));
  const warnings = $derived(problems.filter(({ severity }) => severity === 'warning'));
  const isReady = $derived(
    name.trim() !== '' &&
      configs.problem === null &&
      errors.length === 0 &&
      rackProblem === null &&
      engineProblem === null &&
      advertiseProblem === null,
  );
  const replicationWarning = $derived(
    brokers >= 1 && brokers < 3
      ? `Internal topics will have replication factor ${brokers}: fewer brokers can't hold three copies.`
      : null,
  );

  // svelte-ignore state_referenced_locally
  let showsOptions = $state(workspace !== null);
  /** The options unfold when remembered input differs from the defaults, or when one of them may be rejected. */
  const hasChangedOptions = $derived(
    [port, controllers, engine, racks, configText, advertise, schemaRegistry].some(Boolean) ||
      profile !== 'laptop' ||
      !quickRejoin ||
      !startImmediately,
  );
  $effect(() => {
    if (hasChangedOptions || (refusal !== null && refusal.code !== 'NAME_TAKEN')) showsOptions = true;
  });

  const checkDebounceMs = 250;
  $effect(() => {
    const requested = configs.values;
    if (configs.problem !== null) return;
    return sendDebouncedRequest(
      checkDebounceMs,
      () => workspaceActions.request('workspaces.checkConfigs', { configs: requested }),
      (response) => (problems = response.problems),
    );
  });

  async function save(): Promise<void> {
    const settings = {
      kind: 'local' as const,
      brokers,
      ...(controllers ? { controllers } : {}),
      racks: rackList,
      profile,
      ...(engine === undefined ? {} : { engine }),
      port,
      configs: configs.values,
      schemaRegistry,
      quickRejoin: quickRejoin && engine === undefined,
      ...(advertise.trim() === '' ? {} : { advertise: advertise.trim() }),
    };
    if (workspace !== null) {
      await workspaceActions.request('workspaces.update', { id: workspace.id, name, settings });
      workspaceActions.notify(`${name} was changed.`);
    } else {
      if (createdId === null) createdId = (await workspaceActions.request('workspaces.create', { name, settings })).id;
      else await workspaceActions.request('workspaces.update', { id: createdId, name, settings });
      const id = createdId;
      router.setQuery({ selected: id });
      if (startImmediately) await workspaceActions.request('workspaces.start', { id });
      workspaceActions.notify(`${name} was created.`);
    }
    // The user may have closed the form and moved on during a slow start.
    const opened = startImmediately && workspaceActions.dialog?.kind === 'create' ? createdId : null;
    close();
    if (opened !== null) router.enter(opened);
  }
</script>

<Dialog
  bind:open={() => true, () => workspaceActions.close()}
  title={workspace === null ? 'Create a cluster' : `Settings of ${workspace.name}`}
  description={
    workspace === null ? 'Real brokers on this machine, one process each.' : 'Changes apply at the next start.'
  }
  width={560}
>
  <DialogForm
    columns={2}
    onsubmit={save}
    onclose={close}
    submit={workspace === null ? 'Create cluster' : 'Save settings'}
    submitting={workspace === null ? 'Creating…' : 'Saving…'}
    disabled={!isReady}
    shownByFields={['NAME_TAKEN', 'PORT_TAKEN', 'BAD_OPTION']}
    bind:refusal
  >
    <Field label="Name" error={refusal?.code === 'NAME_TAKEN' ? refusal.message : null}>
      {#snippet control(props)}
        <input {...props} type="text" bind:value={name} maxlength="60" spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
    <NumberField
      label="Brokers"
      hint="1 to {workspaceBrokersMax}"
      min={1}
      max={workspaceBrokersMax}
      required
      bind:value={brokers}
    />
    {#if workspace === null}
      <details class="wide" bind:open={showsOptions}><summary>More options</summary></details>
    {/if}
    {#if showsOptions}
      <NumberField
        label="First port"
        hint="empty: a free range"
        error={
          refusal?.code === 'PORT_TAKEN' || refusal?.code === 'BAD_OPTION'
            ? [refusal.message, refusal.advice].filter(Boolean).join('; ')
            : null
        }
        min={1}
        max={65535}
        placeholder="automatic"
        bind:value={port}
      />
      <NumberField
        label="Dedicated controllers"
        hint="optional"
        min={0}
        max={controllersMax}
        placeholder="none: the brokers are controllers"
        bind:value={controllers}
      />
      <div class="wide">
        <ChoiceField
          label="Engine"
          choices={[
            { value: 'highwater', label: 'Highwater' },
            { value: 'apache-kafka', label: 'Apache Kafka' },
          ]}
          value={engineName}
          onchange={(value) => (engineName = value)}
          meaning={
            engineName === 'highwater'
              ? 'Starts in about a second and supports every fault.'
              : 'Needs Java, and has no disk, power or clock faults. The first start downloads it, which can take minutes.'
          }
        />
      </div>
      {#if engineName === 'apache-kafka'}
        <Field label="Kafka version" hint="or the path of a distribution" wide error={engineProblem}>
          {#snippet control(props)}
            <input
              {...props}
              type="text"
              bind:value={kafkaSource}
              placeholder={defaultKafkaVersion}
              spellcheck="false"
              autocomplete="off"
            />
          {/snippet}
        </Field>
      {/if}
      <div class="wide">
        <ChoiceField
          label="Timeouts"
          choices={[
            { value: 'laptop', label: 'Short' },
            { value: 'kafka', label: 'Kafka’s' },
          ]}
          value={profile}
          onchange={(value) => (profile = value)}
          meaning={timingProfileDescriptions[profile].replace(/^[^:]*: ./, (begin) => begin.slice(-1).toUpperCase())}
        />
      </div>
      <Field
        label="Racks"
        hint="separated by commas, assigned to the brokers in turn, optional"
        wide
        error={rackProblem}
      >
        {#snippet control(props)}
          <input
            {...props}
            type="text"
            bind:value={racks}
            placeholder="a, b, c"
            spellcheck="false"
            autocomplete="off"
          />
        {/snippet}
      </Field>
      <Field
        label="Broker configs"
        hint="one name=value per line, optional"
        wide
        error={configs.problem ?? (errors.length > 0 ? errors.map(({ message }) => message).join('\n') : null)}
      >
        {#snippet control(props)}
          <textarea
            {...props}
            class="mono"
            rows="3"
            bind:value={configText}
            spellcheck="false"
            placeholder="auto.create.topics.enable=false"
          ></textarea>
        {/snippet}
      </Field>
      <Field
        label="Address for other machines"
        hint="for clients in containers and elsewhere, optional"
        wide
        error={advertiseProblem}
      >
        {#snippet control(props)}
          <input
            {...props}
            type="text"
            bind:value={advertise}
            placeholder="host.docker.internal"
            spellcheck="false"
            autocomplete="off"
          />
        {/snippet}
      </Field>
      {#if advertise.trim() !== ''}
        <p class="note warning">Every machine that reaches this one can then connect, without a login.</p>
      {/if}
      <div class="wide">
        <Switch
          label="Schema registry for Avro, Protobuf and JSON Schema"
          checked={schemaRegistry}
          onchange={(checked) => (schemaRegistry = checked)}
        />
      </div>
      {#if engine === undefined}
        <div class="wide">
          <Switch
            label="Quick rejoin: restarted consumers do not wait, unlike on Kafka"
            tip={quickRejoinDescription}
            checked={quickRejoin}
            onchange={(checked) => (quickRejoin = checked)}
          />
        </div>
      {:else}
        <p class="note">Apache Kafka has no quick rejoin: a restarted consumer waits for its old session to expire.</p>
      {/if}
    {/if}
    {#each warnings as warning (warning.name)}
      <p class="note warning">
        {warning.message.replace(/[^?]$/, '$&.')}
      </p>
    {/each}
    {#if replicationWarning}<p class="note warning">{replicationWarning}</p>{/if}
    {#if createdId !== null && refusal !== null}
      <p class="note warning">The cluster was created, but did not start.</p>
    {/if}
    {#snippet before()}
      {#if workspace === null && showsOptions}
        <Switch label="Start now" checked={startImmediately} onchange={(checked) => (startImmediately = checked)} />
      {/if}
    {/snippet}
  </DialogForm>
</Dialog>

<style>
  summary {
    width: fit-content;
    font-size: var(--size-table);
    color: var(--accent-text);
  }
  .note.warning {
    color: var(--degraded-text);
  }
</style>
