<!--
  The Check screen: the findings of the cluster's check, and the predicted effects of a broker or rack outage.
  It also shows rehearsals, which simulate such an outage on a local copy of the cluster.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { withControllerRacks } from '../../main/contract/controller-racks.ts';
  import { formatFindingCounts } from '../../main/cluster/common/check-words.ts';
  import ControllerRacks from '../features/check/ControllerRacks.svelte';
  import FindingsTab from '../features/check/FindingsTab.svelte';
  import { replicationFingerprint } from '../features/check/fingerprint.ts';
  import { CheckState } from '../features/check/check-state.svelte.ts';
  import NotCheckedTab from '../features/check/NotCheckedTab.svelte';
  import { parseOutageTargetsParameter } from '../features/check/what-if-address.ts';
  import WhatIfTab from '../features/check/WhatIfTab.svelte';
  import RehearsalPage from '../features/check/rehearsal/RehearsalPage.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import { savedControllerRacks } from '../state/controller-racks.ts';
  import { RequestState } from '../state/loaded.svelte.ts';
  import { formatDateTimeWithoutMillis } from '../text/date-time.ts';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import TabList from '../ui/TabList.svelte';
  import TabPanel from '../ui/TabPanel.svelte';
  import PageHead from '../ui/PageHead.svelte';
  import RefusalBox from '../ui/RefusalBox.svelte';
  import { saveFile } from '../ui/save-file.ts';
  import type { OutageRehearsalView } from '../../main/contract/rehearsal-views.ts';

  const { cluster, clusterPreferences, router } = getPage();
  const model = getModel();
  /**
   * How long the "What if" tab waits before refreshing after a local cluster changes. An external cluster uses its
   * polling interval instead.
   */
  const rereadDelayMs = 500;

  const fingerprint = $derived(replicationFingerprint(model.current));
  const check = new CheckState(cluster.bridge, () => fingerprint);
  const uid = $props.id();
  const tab = $derived(
    ['what-if', 'not-checked'].find((id) => id === router.query('tab')) ??
      (router.query('without') === '' ? 'findings' : 'what-if'),
  );
  const controllerRacks = $derived(savedControllerRacks(clusterPreferences));
  const report = $derived(check.report.value?.value ?? null);
  const notCheckedCount = $derived(new Set(report?.notChecked.flatMap(({ checks }) => checks)).size);
  const shape = $derived(check.shape.value?.value ?? null);
  const activeRequest = $derived(tab === 'what-if' ? check.shape : check.report);
  const readWallMs = $derived((tab === 'what-if' ? shape : report?.shape)?.readWallMs);
  const isOutdated = $derived(check.isOutdated(activeRequest));

  // Run the check once the saved racks are known, and again whenever the user changes them.
  $effect(() => {
    const racks = controllerRacks;
    if (clusterPreferences.isLoaded) untrack(() => void check.runCheck(racks));
  });
  $effect(() => {
    if (tab === 'what-if') untrack(() => void check.readShape());
  });
  // Reload the what-if prediction automatically when the cluster changes, because an operator may rely on it to decide
  // on a broker restart.
  $effect(() => {
    if (tab !== 'what-if' || !isOutdated || check.shape.loading) return;
    const delayMs = untrack(() => model.current.facts.external?.everyMs ?? rereadDelayMs);
    const timer = setTimeout(() => void check.readShape(), delayMs);
    return () => clearTimeout(timer);
  });

  const showsRehearsal = $derived(router.route.path[0] === 'rehearsal');
  const lastRehearsal = new RequestState<OutageRehearsalView | null>();
  $effect(() => {
    if (!showsRehearsal) untrack(() => void lastRehearsal.load(cluster.bridge.request('rehearsal.get', {})));
  });

  const saving = new RequestState<void>();
  /**
   * Saves an HTML report. It contains the outage prediction if one is open on the "What if" tab, and the findings
   * otherwise.
   */
  async function saveReport(): Promise<void> {
    const { targets } = parseOutageTargetsParameter(tab === 'what-if' ? router.query('without') : '');
    const clusterName = model.current.facts.bootstrap;
    const { html } = await cluster.bridge.request('check.report', { clusterName, without: targets, controllerRacks });
    saveFile(targets.length === 0 ? 'highwater-check.html' : 'highwater-what-if.html', 'text/html', html);
  }

  function checkAgain(): void {
    void check.runCheck(controllerRacks);
    if (tab === 'what-if') void check.readShape();
  }
</script>

{#if showsRehearsal}
  <main><RehearsalPage /></main>
{:else}
  <main aria-busy={activeRequest.value === null && activeRequest.refusal === null}>
    <PageHead title="Check">
      {#snippet tabs()}
        <TabList
          id={uid}
          label="Check views"
          current={tab}
          onchange={(id) => router.setQuery({ tab: id === 'findings' ? null : id, without: null, list: null, q: null })}
          tabs={[
            { id: 'findings', label: 'Findings', count: report?.findings.length },
            { id: 'what-if', label: 'Outage impact' },
            ...(notCheckedCount > 0 || tab === 'not-checked'
              ? [{ id: 'not-checked', label: 'Not checked', count: notCheckedCount || undefined }]
              : []),
          ]}
        />
      {/snippet}
      {#snippet facts()}
        {#if report !== null}
          <span>
            {check.isOutdated(check.report) ? 'findings out of date' : formatFindingCounts(report.findings)}
          </span>
        {/if}
        {#if readWallMs !== undefined}<span>read at {formatDateTimeWithoutMillis(readWallMs)}</span>{/if}
      {/snippet}
      {#snippet actions()}
        <Button size="small" look="quiet" onclick={() => router.go('producers', ['check'])}>Check a producer</Button>
        {#if lastRehearsal.value !== null || lastRehearsal.refusal !== null}
          <Button size="small" look="quiet" onclick={() => router.go('check', ['rehearsal'])}>Last rehearsal</Button>
        {/if}
        <Button
          size="small"
          tip="One HTML file that opens without Highwater"
          disabled={report === null || saving.loading}
          onclick={() => void saving.load(saveReport())}
        >
          Save report
        </Button>
        <Button size="small" disabled={check.report.loading} onclick={checkAgain}>
          {check.report.loading ? 'Checking…' : 'Check again'}
        </Button>
      {/snippet}
    </PageHead>

    <PageBody>
      {#if saving.refusal !== null}<RefusalBox refusal={saving.refusal} />{/if}
      <TabPanel id={uid} current={tab}>
        <p class={['outdated', { shown: isOutdated }]} role="status">
          {#if isOutdated}
            The cluster has changed since it was read.
            {tab === 'what-if' ? 'Reading it again…' : 'Check again to update the findings.'}
          {/if}
        </p>
        {#if activeRequest.refusal !== null}
          <div class="refusal"><RefusalBox refusal={activeRequest.refusal} onretry={checkAgain} /></div>
        {:else if tab === 'what-if' && shape !== null}
          <ControllerRacks {shape} />
          <WhatIfTab shape={withControllerRacks(shape, controllerRacks)} />
        {:else if tab === 'what-if' || report === null}
          <EmptyState title="Reading the cluster…">The check is read-only and does not change the cluster.</EmptyState>
        {:else if tab === 'not-checked'}
          <ControllerRacks shape={report.shape} />
          <NotCheckedTab {report} />
        {:else}
          <FindingsTab {report} {isOutdated} onrecheck={check.report.loading ? null : checkAgain} />
        {/if}
      </TabPanel>
    </PageBody>
  </main>
{/if}

<style>
  .outdated {
    font-size: var(--size-table);
    color: var(--degraded-text);
  }
  .refusal {
    flex: 1;
    padding: 16px;
    background: var(--surface-1);
  }
  .shown {
    padding: 6px 12px;
    background: var(--degraded-soft);
  }
</style>
