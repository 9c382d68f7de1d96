<!-- The page of one connector. It shows the connector's state and actions, with Overview, Config and Offsets tabs. -->
<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import {
    validateConnectorName,
    shortClassName,
    type ConnectorConfig,
  } from '../../../../main/contract/connect-views.ts';
  import { sortConnectorConfig } from '../../../../main/contract/connector-config-text.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import FormWarning from '../../../ui/FormWarning.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import TabList from '../../../ui/TabList.svelte';
  import TabPanel from '../../../ui/TabPanel.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import { ConnectorActions, hasConnectorFailure, connectorsReadOnlyReason } from './connector-actions.ts';
  import { markConnectorStateOutdated } from './connector-styles.ts';
  import ConnectorEditor from './ConnectorEditor.svelte';
  import ConnectorOffsets from './ConnectorOffsets.svelte';
  import ConnectorOverview from './ConnectorOverview.svelte';
  import ConnectorStateLabel from './ConnectorStateLabel.svelte';
  import DeleteConnectorDialog from './DeleteConnectorDialog.svelte';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import WorkerNotices from './WorkerNotices.svelte';

  const { name }: { name: string } = $props();
  const page = getPage();
  const { cluster, router } = page;
  const polled = pollWhileVisible(() => cluster.bridge.request('connect.describe', { name }));
  const actions = new ConnectorActions(page, polled.refresh);

  const isMissing = $derived(polled.refusal?.code === 'UNKNOWN_CONNECTOR');
  const details = $derived.by(() => {
    if (polled.value === null || isMissing) return null;
    return polled.refusal
      ? { ...polled.value, connector: markConnectorStateOutdated(polled.value.connector) }
      : polled.value;
  });
  const config = $derived(details?.config ? sortConnectorConfig(details.config) : null);
  const configText = $derived(JSON.stringify(config, null, 2));
  const instanceState = $derived(details?.connector.instance?.state);
  const isHalted = $derived(instanceState === 'PAUSED' || instanceState === 'STOPPED');
  const blockedReason = $derived(
    connectorsReadOnlyReason(page) ??
      (validateConnectorName(name) === null ? null : 'Connect’s REST API cannot address this name'),
  );

  const connectorTabs = [
    { id: 'overview', label: 'Overview' },
    { id: 'config', label: 'Config' },
    { id: 'offsets', label: 'Offsets' },
  ];
  const uid = $props.id();
  const tab = $derived(connectorTabs.find(({ id }) => id === router.query('tab'))?.id ?? 'overview');
  /**
   * The connector's config at the time the editor was opened, or null while the editor is closed. Later polls do not
   * affect the edit.
   */
  let editedConfig = $state.raw<ConnectorConfig | null>(null);
  let isDeleting = $state(false);

  const menu = $derived<MenuItem[]>([
    {
      kind: 'action',
      label: 'Restart connector and tasks',
      blocked: blockedReason ?? (instanceState === 'STOPPED' ? 'It is stopped' : null),
      run: () => void actions.restart(name, 'all'),
    },
    {
      kind: 'action',
      label: 'Stop',
      hint: 'shuts its tasks down',
      blocked: blockedReason ?? (instanceState === 'STOPPED' ? 'It is stopped' : null),
      run: () => void actions.setState(name, 'stop'),
    },
    { kind: 'separator' },
    { kind: 'action', label: 'Delete…', danger: true, blocked: blockedReason, run: () => (isDeleting = true) },
  ]);
</script>

{#snippet action(label: string, run: () => unknown, look: 'plain' | 'primary' = 'plain')}
  <Button size="small" {look} disabled={blockedReason !== null} tip={blockedReason ?? undefined} onclick={run}>
    {label}
  </Button>
{/snippet}
{#snippet headActions()}
  {#if details}
    {#if hasConnectorFailure(details.connector)}
      {@render action(
        instanceState === 'FAILED' ? 'Restart connector' : 'Restart failed tasks',
        () => actions.restart(name, 'failed'),
        'primary',
      )}
    {/if}
    {@render action(isHalted ? 'Resume' : 'Pause', () => actions.setState(name, isHalted ? 'resume' : 'pause'))}
    {#if config}{@render action('Edit…', () => (editedConfig = config))}{/if}
    <Menu items={menu} heading={name}>
      {#snippet trigger({ props })}
        <IconButton {...props} label="More for {name}"><Ellipsis size={16} /></IconButton>
      {/snippet}
    </Menu>
  {/if}
{/snippet}

<PageHead title={name} crumbs={[{ label: 'Connectors', href: router.href('connectors') }]} actions={headActions}>
  {#snippet tabs()}
    {#if details}
      <TabList
        id={uid}
        tabs={connectorTabs}
        current={tab}
        label="Connector"
        onchange={(id) => router.setQuery({ tab: id })}
      />
    {/if}
  {/snippet}
  {#snippet facts()}
    {#if details}
      {const { state: connectorState, className, type } = $derived(details.connector)}
      <span role="status" aria-label="State"><ConnectorStateLabel state={connectorState} /></span>
      {#if className !== null}<span data-tip={className}>{shortClassName(className)}, {type}</span>{/if}
    {/if}
  {/snippet}
</PageHead>
<PageBody>
  {#if isMissing}
    <EmptyState title="There is no connector {name}">
      {#snippet actions()}<Button onclick={() => router.go('connectors')}>All connectors</Button>{/snippet}
    </EmptyState>
  {:else}
    <WorkerNotices connect={details} {polled} />
  {/if}
  {#if details}
    <TabPanel id={uid} current={tab}>
      {#if tab === 'overview'}
        <ConnectorOverview {details} blocked={blockedReason} onrestart={(task) => void actions.restart(name, task)} />
      {:else if tab === 'offsets'}
        <ConnectorOffsets {details} blocked={blockedReason} onstop={() => void actions.setState(name, 'stop')} />
      {:else if config}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <section aria-label="Config" tabindex="0">
          {#if details.maskingNote}<FormWarning>{details.maskingNote}</FormWarning>{/if}
          <p>Passwords are hidden. <CopyButton text={configText} label="Copy the config" /></p>
          <pre class="mono">{configText}</pre>
        </section>
      {:else}
        <EmptyState title="The config appears when the connector has started" low />
      {/if}
    </TabPanel>
  {:else if !polled.refusal}
    <EmptyState title="Waiting for the workers…" low />
  {/if}
</PageBody>
{#if editedConfig}
  <ConnectorEditor
    existing={{ name, config: editedConfig }}
    onclose={() => (editedConfig = null)}
    onsaved={polled.refresh}
  />
{/if}
{#if isDeleting}<DeleteConnectorDialog {name} onclose={() => (isDeleting = false)} />{/if}

<style>
  section {
    display: grid;
    align-content: start;
    gap: 8px;
    padding: 12px 16px 24px;
    overflow: auto;
  }
  p {
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--text-2);
  }
  pre {
    margin: 0;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--surface-1);
    font-size: var(--size-table);
    line-height: 18px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
