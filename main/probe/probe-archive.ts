// Implements the endpoints that read and delete saved probes. They need no running cluster.

import { ClusterError } from '../cluster/cluster-error.ts';
import type { InputOf, OutputOf } from '../contract/contract.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import { generateDrillForFirstBug, generateDrillForFault } from './generate-drill.ts';
import type { ProbeStore } from './probe-store.ts';
import { renderProbeReportHtml } from './report-html.ts';

export type ProbeArchiveHandlers = Pick<EndpointHandlers, `probe.${'list' | 'get' | 'report' | 'delete'}`>;

export function createProbeArchiveHandlers(store: ProbeStore): ProbeArchiveHandlers {
  return {
    'probe.list': () => ({ current: null, probes: store.list() }),
    'probe.get': ({ probeId }) => store.read(probeId).report,
    'probe.report': (input) => exportProbe(store, input),
    'probe.delete': ({ probeId }) => {
      store.delete(probeId);
      return null;
    },
  };
}

function exportProbe(store: ProbeStore, { probeId, form, index }: InputOf<'probe.report'>): OutputOf<'probe.report'> {
  const { report, plan, partitions } = store.read(probeId);
  if (form === 'html') return { fileName: `probe-${probeId}.html`, text: renderProbeReportHtml(report) };
  if (form === 'json') return { fileName: `probe-${probeId}.json`, text: `${JSON.stringify(report, null, 1)}\n` };
  const text =
    index === undefined
      ? generateDrillForFirstBug(report, plan, partitions)
      : generateDrillForFault(report, plan, partitions, index);
  if (text === null) throw new ClusterError('NOTHING_FOUND', 'this probe found nothing that breaks the program');
  return { fileName: 'found.yaml', text };
}
