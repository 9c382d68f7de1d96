<!-- Creates, edits and tests a connection to an external cluster. An existing one can be edited while disconnected. -->
<script lang="ts">
  import { tick } from 'svelte';
  import * as v from 'valibot';
  import {
    usesTls,
    environments,
    usesSasl,
    saslMechanisms,
    securityProtocols,
  } from '../../../../main/contract/connection-views.ts';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import type { WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { ConnectionTestRunner } from './connection-test.svelte.ts';
  import { getPage } from '../../../state/context.ts';
  import { rememberForm } from '../../../state/form-memory.svelte.ts';
  import { environmentStyles, protocolDescriptions } from '../../../text/external-words.ts';
  import Button from '../../../ui/Button.svelte';
  import ChoiceField from '../../../ui/ChoiceField.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import ConfigImport from './ConfigImport.svelte';
  import { ConnectionDraft } from './connection-draft.svelte.ts';
  import ConnectionTest from './ConnectionTest.svelte';
  import FindLocalKafka from './FindLocalKafka.svelte';
  import LoginFields from './LoginFields.svelte';
  import PemField from './PemField.svelte';
  import { listSharedSchemaRegistries } from './registry-connection-draft.svelte.ts';
  import RegistryFields from './RegistryFields.svelte';
  import RouteFields from './RouteFields.svelte';

  /** The connection to edit, or null to create one. */
  const { workspace }: { workspace: WorkspaceView | null } = $props();
  const { router, workspaceActions, workspaces, appPreferences } = getPage();

  // The form is recreated each time it opens, so the initial value of the prop is enough.
  // svelte-ignore state_referenced_locally
  const draft = new ConnectionDraft(workspace, (endpoint, input) => workspaceActions.request(endpoint, input));
  const { settings, secrets, withoutTls } = $derived(draft);
  let connectImmediately = $state(true);
  let refusal = $state.raw<ErrorResponse | null>(null);
  let picker = $state<HTMLInputElement | null>(null);
  const testRunner = new ConnectionTestRunner((endpoint, input) => workspaceActions.request(endpoint, input));
  $effect(() => () => testRunner.end());
  let routeFields = $state<RouteFields>();

  // Remember only the fields listed below, and only for a new connection. They include no password, token, key or
  // certificate.
  const savedForm =
    draft.before !== null
      ? null
      : rememberForm(appPreferences, 'connect', {
          schema: v.object({
            name: v.string(),
            bootstrap: v.string(),
            protocol: v.picklist(securityProtocols),
            mechanism: v.picklist(saslMechanisms),
            user: v.string(),
            environment: v.picklist(environments),
            readOnly: v.boolean(),
          }),
          read: () => {
            const { name, bootstrap, protocol, mechanism, environment, readOnly } = draft;
            // With AWS IAM, the user field holds an access key id. Do not save it, because it is part of a credential.
            const user = mechanism === 'AWS_MSK_IAM' ? '' : draft.user;
            return { name, bootstrap, protocol, mechanism, user, environment, readOnly };
          },
          write: (saved) => Object.assign(draft, saved),
        });

  function close(): void {
    savedForm?.discard();
    workspaceActions.close();
  }

  /**
   * Scrolls to the end of the form as the connection test progresses, so that its latest step and the form's buttons
   * stay visible.
   */
  function scrollToFormEnd(element: HTMLElement): void {
    void [testRunner.steps, testRunner.report];
    element.closest('form')?.lastElementChild?.scrollIntoView({ block: 'end' });
  }

  /** Shows the filled field in place of the test's result, which no longer applies. */
  async function useMap(map: string): Promise<void> {
    draft.setRoute({ kind: 'map', value: map.replaceAll(',', '\n') });
    testRunner.clear();
    await tick();
    routeFields?.focusMap();
  }

  /**
   * Handles a paste into the bootstrap field. Text that contains a client configuration is imported into the form.
   * Other text is inserted as addresses, with its line breaks replaced by commas.
   */
  async function handlePaste(event: ClipboardEvent & { currentTarget: HTMLInputElement }): Promise<void> {
    // Keep the untrimmed text for parsing, because YAML depends on the indentation of its first line.
    const text = event.clipboardData?.getData('text') ?? '';
    const pasted = text.trim();
    if (!/[\r\n={]|: /.test(pasted)) return;
    const field = event.currentTarget;
    event.preventDefault();
    if (await draft.importText(text)) return;
    const { selectionStart, selectionEnd } = field;
    field.setRangeText(pasted.replaceAll(/[\r\n]+/g, ', '), selectionStart ?? 0, selectionEnd ?? 0, 'end');
    draft.bootstrap = field.value;
  }

  function useLocal(bootstrap: string): void {
    Object.assign(draft, { bootstrap, protocol: 'PLAINTEXT', name: draft.name || bootstrap });
  }

  function handleDrop(event: DragEvent): void {
    const files = [...(event.dataTransfer?.files ?? [])];
    const text = event.dataTransfer?.getData('text') ?? '';
    if (files.length === 0 && text === '') return;
    event.preventDefault();
    void (files.length > 0 ? draft.importFiles(files) : draft.importText(text));
  }

  async function save(): Promise<void> {
    const { name } = draft;
    if (workspace !== null) {
      const opened =
        workspace.settings.kind === 'external' ? { name: workspace.name, settings: workspace.settings } : undefined;
      await workspaceActions.request('workspaces.update', {
        id: workspace.id,
        name,
        settings,
        secrets,
        withoutTls,
        opened,
      });
      workspaceActions.notify(`${name} was changed.`);
    } else {
      const { id } = await workspaceActions.request('workspaces.create', { name, settings, secrets });
      router.setQuery({ selected: id });
      workspaceActions.notify(`${name} was added.`);
      if (connectImmediately) {
        void workspaceActions.startById(id, name);
        close();
        return router.enter(id);
      }
    }
    close();
  }
</script>

<!--
  Listen on the document, so that this handler runs before the window's handler in `DrillDrop.svelte`, which rejects
  any dropped file that was not handled. That component does not intercept YAML files while this form is open.
-->
<svelte:document ondragover={(event) => event.preventDefault()} ondrop={handleDrop} />
<Dialog
  bind:open={() => true, () => workspaceActions.close()}
  title={workspace === null ? 'Connect to a cluster' : `Connection to ${workspace.name}`}
  description={
    workspace === null
      ? 'Connect any Kafka cluster, directly or through a tunnel.'
      : 'Changes apply when you connect again.'
  }
  width={620}
>
  <DialogForm
    columns={2}
    onsubmit={save}
    onclose={close}
    submit={workspace === null ? 'Add cluster' : 'Save connection'}
    disabled={!draft.canConnect || draft.name.trim() === ''}
    shownByFields={['NAME_TAKEN', 'BAD_ADDRESS', 'BAD_REGISTRY_ADDRESS', 'REGISTRY_NAME_TAKEN']}
    bind:refusal
  >
    <Field label="Name" error={refusal?.code === 'NAME_TAKEN' ? refusal.message : null}>
      {#snippet control(props)}
        <input {...props} type="text" bind:value={draft.name} maxlength="60" spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
    <ChoiceField
      label="Environment"
      choices={environments.map((value) => ({ value, label: environmentStyles[value].word }))}
      value={draft.environment}
      onchange={(value) => draft.chooseEnvironment(value)}
    />
    <Field
      label="Bootstrap"
      hint="host:port, several separated by commas; or paste a configuration file"
      wide
      error={refusal?.code === 'BAD_ADDRESS' ? refusal.message : null}
    >
      {#snippet control(props)}
        <input
          {...props}
          class="mono"
          type="text"
          bind:value={draft.bootstrap}
          onpaste={(event) => void handlePaste(event)}
          placeholder="kafka-1.example.com:9092"
          spellcheck="false"
          autocomplete="off"
        />
      {/snippet}
    </Field>
    {#if workspace === null && draft.bootstrap === ''}<FindLocalKafka onchoose={useLocal} />{/if}
    {#if draft.taken !== null}
      <div class="wide"><ConfigImport result={draft.taken} onprofile={(name) => void draft.chooseProfile(name)} /></div>
    {/if}
    <RouteFields bind:this={routeFields} {draft} />
    <div class="wide">
      <ChoiceField
        label="Security"
        choices={securityProtocols.map((value) => ({ value, label: value }))}
        value={draft.protocol}
        onchange={(value) => (draft.protocol = value)}
        meaning={protocolDescriptions[draft.protocol]}
      />
    </div>
    {#if draft.isDisablingTls}
      <div class="wide">
        <Switch
          label="Connect without encryption: others on the network can read what is sent"
          checked={draft.withoutTls}
          onchange={(checked) => (draft.withoutTls = checked)}
        />
      </div>
    {/if}
    {#if usesSasl(draft.protocol)}<LoginFields {draft} />{/if}
    {#if usesTls(draft.protocol)}
      <PemField
        label="CA certificate"
        hint="PEM, PKCS #12 or JKS; empty: this machine’s"
        bind:value={draft.authority}
        {draft}
        storePart="trusted"
        onstore={({ trusted }) => (draft.authority = trusted)}
      />
      <PemField
        label="Client certificate"
        hint="if the brokers require one"
        bind:value={draft.certificate}
        {draft}
        storePart="chain"
        onstore={({ chain, privateKey }) => {
          draft.certificate = chain;
          draft.privateKey = privateKey;
        }}
      />
      {#if draft.certificate.trim() !== ''}
        <PemField
          label="Client private key"
          hint={draft.kept.includes('privateKey') ? 'PEM; empty: unchanged' : 'PEM, not encrypted'}
          bind:value={draft.privateKey}
          {draft}
          storePart="privateKey"
          onstore={({ privateKey }) => (draft.privateKey = privateKey)}
        />
      {/if}
    {/if}
    <RegistryFields
      {draft}
      {refusal}
      shared={listSharedSchemaRegistries(workspaces.list?.workspaces ?? [], workspace?.id)}
    />
    <div class="wide">
      <Switch
        label="Read-only: refuse all changes"
        checked={draft.readOnly}
        onchange={(checked) => (draft.readOnly = checked)}
      />
    </div>
    {#if testRunner.hasStarted}
      <div class="wide test" {@attach scrollToFormEnd}>
        <ConnectionTest
          steps={testRunner.steps}
          report={testRunner.report}
          running={testRunner.running}
          refusal={testRunner.refusal}
          onmap={(map) => void useMap(map)}
        />
      </div>
    {/if}
    {#snippet before()}
      <input
        bind:this={picker}
        type="file"
        multiple
        hidden
        onchange={(event) => void draft.importFiles([...(event.currentTarget.files ?? [])])}
      />
      <Button tip="Properties, YAML, JSON or .env, with the key stores that it names" onclick={() => picker?.click()}>
        From a file…
      </Button>
      <Button
        disabled={!draft.canConnect || testRunner.running}
        onclick={() => void testRunner.run({ id: workspace?.id ?? null, settings, secrets, withoutTls })}
      >
        Test
      </Button>
      {#if workspace === null}
        <Switch
          label="Connect now"
          checked={connectImmediately}
          onchange={(checked) => (connectImmediately = checked)}
        />
      {/if}
    {/snippet}
  </DialogForm>
</Dialog>

<style>
  .test {
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
  }
</style>
