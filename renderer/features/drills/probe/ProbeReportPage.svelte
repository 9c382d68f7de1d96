<!--
  The report of a probe (a fault injection test of the user's program): the findings with suggested fixes, then the
  result of every injected fault.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { formatBrokerEngine } from '../../../../main/core/settings/broker-engine.ts';
  import type { ProbeReport } from '../../../../main/contract/probe-views.ts';
  import {
    describeOutputRecordCount,
    formatProbeVerdict,
    formatProbeReportTitle,
  } from '../../../../main/results/words/probe-words.ts';
  import { describeInputRecord, describeProgramTopics } from '../../../../main/probe/common/probe-topic-words.ts';
  import { findRequestTrace } from '../../../../main/probe/common/request-trace-words.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatDateTimeWithoutMillis } from '../../../text/date-time.ts';
  import Button from '../../../ui/Button.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import { saveFile } from '../../../ui/save-file.ts';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { chooseProbeGlyph } from './probe-words.ts';
  import ProbeMoments from './ProbeMoments.svelte';
  import ProbeRequestTrace from './ProbeRequestTrace.svelte';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { joinCommand } from './command-line.ts';
  import { getProbeDraft } from './probe-draft.svelte.ts';

  const { probeId }: { probeId: string } = $props();
  const { cluster, notices, probes, router, workspaces } = getPage();
  const draft = getProbeDraft(workspaces.keyOf(router.route.workspace));
  const reportRequest = new RequestState<ProbeReport>();
  $effect(() => {
    const id = probeId;
    untrack(() => void reportRequest.load(cluster.bridge.request('probe.get', { probeId: id }), { forget: true }));
  });
  const report = $derived(reportRequest.value);
  const warnings = $derived(report?.warnings ?? []);
  const title = $derived(report?.service === undefined ? 'Probe' : `Probe of ${report.service}`);
  const types = { html: 'text/html', json: 'application/json', drill: 'text/yaml' } as const;

  /** A saved report lacks some settings, such as the environment, so an older probe opens the form for review. */
  async function probeAgain(): Promise<void> {
    try {
      if (report?.service !== undefined) return await probeServiceAgain(report.service, report.promise);
      const request = draft.requests.get(probeId);
      if (request === undefined) draft.commands.command = joinCommand(report?.command ?? []);
      else draft.requests.set((await cluster.bridge.request('probe.start', request)).probeId, request);
      router.go('drills', ['probe']);
    } catch (error) {
      notices.refused('The probe did not start', toDisplayableError(error));
    }
  }

  /** The service is planned again, because its fix may have changed its command. */
  async function probeServiceAgain(name: string, promise: ProbeReport['promise']): Promise<void> {
    const { request, obstacle } = await cluster.bridge.request('probe.planService', { name });
    if (obstacle !== null) throw new Error(obstacle.text);
    await cluster.bridge.request('probe.start', { ...request, promise });
    router.go('drills', ['probe']);
  }

  async function save(form: keyof typeof types): Promise<void> {
    const { fileName, text } = await cluster.bridge.request('probe.report', { probeId, form });
    saveFile(fileName, types[form], text);
  }
</script>

<PageHead
  {title}
  crumbs={[
    { label: 'Drills', href: router.href('drills') },
    { label: 'Your program', href: router.href('drills', ['probe']) },
  ]}
>
  {#snippet facts()}
    {#if report}
      <span>{formatDateTimeWithoutMillis(report.startedWallMs)}</span><span>
        {(report.elapsedMs / 1000).toFixed(0)} s
      </span>
    {/if}
  {/snippet}
  {#snippet actions()}
    {#if report && report.findings.length + warnings.length > 0}
      <Button
        tip="The clearest sequence of failures as a drill file: it fails until the program is fixed"
        onclick={() => void save('drill')}
      >
        Save as a drill
      </Button>
    {/if}
    <Button tip="The whole report in machine-readable form" onclick={() => void save('json')}>JSON</Button>
    <Button tip="A single HTML file that opens without Highwater" onclick={() => void save('html')}>Report</Button>
    <Button look="primary" disabled={report === null || probes.isRunning} onclick={() => void probeAgain()}>
      Probe again
    </Button>
  {/snippet}
</PageHead>

<PageBody>
  <div class="body">
    {#if reportRequest.refusal}<RefusalBox refusal={reportRequest.refusal} />{/if}
    {#if report}
      <section class="verdict" aria-label="Verdict">
        <StateGlyph {...chooseProbeGlyph(report.outcome, warnings.length > 0)} size={14} />
        <h2>{formatProbeReportTitle(report)}</h2>
        {#if report.moments.length > 0}<p>{formatProbeVerdict(report)}</p>{/if}
      </section>
      <p class="command">
        <code>{report.command.join(' ')}</code>
        {describeProgramTopics(report)} · {formatBrokerEngine(report.engine)}
      </p>
      {#if report.failure !== null}<pre class="finding failure">{report.failure}</pre>{/if}
      {#each [...report.findings, ...warnings, ...report.notes] as finding (finding)}
        {const isWarning = $derived(!report.findings.includes(finding))}
        {const trace = $derived(findRequestTrace(finding, report))}
        {const example = $derived(report.moments[finding.moments[0] ?? 0]?.examples[0])}
        <section class={['finding', { warning: isWarning }]}>
          <h2>{warnings.includes(finding) ? 'Warning: ' : isWarning ? 'Note: ' : ''}{finding.title}</h2>
          <p>{finding.why}</p>
          {#if trace}<ProbeRequestTrace {trace} />{/if}
          <p><strong>Fix:</strong> {finding.advice}</p>
          {#if example && !isWarning}
            <p class="example">
              For example {describeInputRecord(example, report)}: {describeOutputRecordCount(example)}
            </p>
          {/if}
        </section>
      {/each}
      {#if report.moments.length > 0}
        <ProbeMoments {probeId} conversation={report.conversation} moments={report.moments} />
      {/if}
    {/if}
  </div>
</PageBody>

<style>
  .body {
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 16px;
    background: var(--surface-1);
    font-size: var(--size-body);
    line-height: 20px;
  }
  .command {
    margin-bottom: 12px;
    color: var(--text-2);
    font-size: var(--size-table);
  }
  .command code {
    color: var(--text-1);
    overflow-wrap: anywhere;
  }
  .finding {
    max-width: 76ch;
    margin: 12px 0;
    padding: 10px 16px;
    border-left: 3px solid var(--lost);
    background: var(--surface-2);
    white-space: pre-wrap;
  }
  .warning {
    border-color: var(--degraded);
  }
  .failure {
    border-color: var(--text-3);
  }
  section.finding {
    display: grid;
    gap: 4px;
    white-space: normal;
  }
  .finding h2 {
    font-size: var(--size-heading);
    font-weight: 600;
  }
  .example {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .verdict {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 2px 8px;
    margin-bottom: 8px;
  }
  .verdict h2 {
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
  }
  .verdict p {
    grid-column: 2;
    color: var(--text-2);
  }
</style>
