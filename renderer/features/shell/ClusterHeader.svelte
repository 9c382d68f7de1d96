<!-- The page header, with the cluster's name, status and bootstrap address. -->
<script lang="ts">
  import { formatBrokerEngine } from '../../../main/core/settings/broker-engine.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { clusterStatus } from '../../state/cluster-status.ts';
  import { clusterStatusStyles, timingProfileDescriptions } from '../../state/status-styles.ts';
  import { workspaceStatusStyle } from '../../state/workspace-words.ts';
  import CopyButton from '../../ui/CopyButton.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import ClusterName from './ClusterName.svelte';
  import ProjectChip from './project/ProjectChip.svelte';
  import type { MenuItem } from '../../ui/Menu.svelte';
  import Chip from '../../ui/Chip.svelte';
  import Button from '../../ui/Button.svelte';

  const { menu }: { menu: readonly MenuItem[] } = $props();
  const page = getPage();
  const { screen, cluster } = page;
  const model = getModel();
  const facts = $derived(model.current.facts);
  const status = $derived(clusterStatus(model.current));
  const workspace = $derived(page.showsIncidentCluster ? null : page.workspaces.find(page.router.route.workspace));
  /** The brokers can be healthy although the start has failed, for example on a topic of the project file. */
  const failed = $derived(workspace?.state === 'failed' ? workspace : null);
  const statusStyle = $derived(failed ? workspaceStatusStyle(failed) : clusterStatusStyles[status]);
  const name = $derived(
    facts.ephemeral ? 'Ephemeral cluster' : ((facts.dataDir ?? '').split(/[\\/]/).filter(Boolean).at(-1) ?? 'Cluster'),
  );
  const { workspaceActions } = page;
  const cleanable = $derived(facts.external === null ? workspace : null);
  const projectLink = $derived(workspace?.project);
  const mac = navigator.platform.startsWith('Mac');
</script>

<header class={['header', { old: cluster.freshness === 'disconnected' }]}>
  <ClusterName
    {name}
    items={menu}
    tip="Cluster id {facts.clusterId}&#10;{facts.dataDir ?? 'not on this machine'}{facts.ephemeral
      ? '\nNothing is kept when it stops'
      : ''}"
  />
  <span class="state {statusStyle.tone}" data-tip={facts.problem ?? statusStyle.meaning}>
    <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} size={10} />{statusStyle.word}{status ===
    'visiblyReady'
      ? ' (visible topics)'
      : ''}
  </span>
  {#if projectLink}<ProjectChip link={projectLink} />{/if}
  {#if facts.engine !== undefined && facts.engine.name !== 'highwater'}
    <Chip tip="The program that this cluster’s brokers run">
      {formatBrokerEngine(facts.engine)}
    </Chip>
  {/if}
  {#if facts.profile !== null}
    <Chip tip={timingProfileDescriptions[facts.profile]}>
      {facts.profile === 'laptop' ? 'short timeouts' : 'Kafka’s timeouts'}
    </Chip>
  {/if}
  {#if facts.external?.isReadOnly}<Chip tip="Highwater refuses all changes here">read-only</Chip>{/if}
  <span class="space"></span>
  <div class="bootstrap">
    <span class="caption spare">bootstrap</span>
    <span class="mono truncate address">{facts.bootstrap}</span>
    <CopyButton text={facts.bootstrap} label="Copy bootstrap address" />
    {#if facts.secured !== null && facts.external !== null}
      <Chip tip="See “Connect a client” for sample code">{facts.secured.protocol}</Chip>
    {:else if facts.secured !== null}
      <Chip tip="Clients connect to&#10;{facts.secured.bootstrap}&#10;See “Connect a client” for sample code">
        {facts.secured.protocol}
      </Chip>
      <CopyButton text={facts.secured.bootstrap} label="Copy {facts.secured.protocol} address" />
    {/if}
  </div>
  {#if cleanable !== null}
    <span class="clean">
      <Button look="quiet" onclick={() => workspaceActions.open({ kind: 'reset', workspace: cleanable })}>
        Start clean…
      </Button>
    </span>
  {/if}
  <Button onclick={() => (screen.connectClientOpen = true)}>Connect a client</Button>
  <Button look="quiet" onclick={() => (screen.paletteOpen = true)}>Actions <kbd>{mac ? '⌘' : 'Ctrl'} K</kbd></Button>
</header>
{#if failed?.problem}
  <div class="failure">
    <RefusalBox
      title="The start did not finish"
      refusal={{ code: 'START_FAILED', message: failed.problem, advice: null }}
    />
  </div>
{/if}
{#if facts.problem}
  <div class="problem" role="alert"><StateGlyph shape="triangle" tone="lost" />{facts.problem}</div>
{/if}

<style>
  .failure {
    flex: none;
    margin: 10px var(--page-gutter) 0;
  }
  .header {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 44px;
    flex: none;
    padding: 0 var(--page-gutter);
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  .state {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    height: 22px;
    padding: 0 10px 0 8px;
    border-radius: 999px;
    font-size: var(--size-table);
    font-weight: 600;
    white-space: nowrap;
  }
  .state.ok {
    background: var(--ok-soft);
    color: var(--ok-text);
  }
  .state.degraded {
    background: var(--degraded-soft);
    color: var(--degraded-text);
  }
  .state.lost {
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  .caption {
    white-space: nowrap;
  }
  .space {
    flex: 1;
  }
  .bootstrap {
    display: flex;
    align-items: center;
    gap: 8px;
    min-width: 0;
    height: 28px;
    padding: 0 2px 0 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--surface-2);
  }
  .address {
    font-size: var(--size-table);
    user-select: all;
  }
  /* In a small window, hide the captions to leave room for the bootstrap address. */
  @media (max-width: 1400px) {
    .spare {
      display: none;
    }
  }
  .old {
    filter: grayscale(1);
  }
  .problem {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 8px 16px;
    background: var(--lost-soft);
    color: var(--lost-text);
    font-weight: 500;
  }
  @media (max-width: 959px) {
    .header {
      flex-wrap: wrap;
      gap: 4px 6px;
      height: auto;
      padding-block: 6px;
    }
    /* The sidebar has a button for the actions too. */
    .header > :global(button:last-child),
    .clean,
    .space {
      display: none;
    }
    .bootstrap {
      flex: 1 1 0;
      min-width: min-content;
    }
    .address {
      flex: 1;
      width: 0;
    }
  }
</style>
