// `highwater probe --service NAME`: the running cluster fills in the probe of a declared service and runs it, so that the
// result also appears in the app.

import { resolve } from 'node:path';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import type { SupervisorConnection } from '../../main/cluster/supervisor/control-client.ts';
import type { InputOf } from '../../main/contract/contract.ts';
import { describeExternalVariables } from '../../main/contract/declared-services.ts';
import type { ProbeReport } from '../../main/contract/probe-views.ts';
import type { ProbePrinter } from '../../main/probe/report-text.ts';
import type { ArgumentsOf } from './command-table.ts';
import { listenForShutdownSignals } from './end-signal.ts';
import { escapeToOneLine } from './output/terminal.ts';
import { connectToRunningCluster } from './running.ts';
import { locateClusterOfProject } from './target/project-cluster.ts';
import { UsageError } from './usage.ts';

type Request = InputOf<'probe.start'>;
/** The settings that the command line gives. They replace those that the cluster has filled in. */
export type ProbeOverrides = { readonly [Name in keyof Request]?: Request[Name] | undefined };

/** `drill` is the text of a drill that repeats the first finding, or null if there is none. */
export type ProbeResult = { readonly report: ProbeReport; readonly drill: string | null };

export async function probeService(
  name: string,
  { values }: ArgumentsOf<'probe'>,
  overrides: ProbeOverrides,
  printer: ProbePrinter | null,
): Promise<ProbeResult> {
  const unsupported = (['engine', 'controllers', 'output', 'file'] as const).find((each) => each in values);
  if (unsupported !== undefined) throw new UsageError(`--${unsupported} cannot be used with --service`);
  const { cluster, data } = values;
  const selection = { ...(cluster !== undefined && { cluster }), ...(data !== undefined && { data }) };
  const connection = await connectToRunningCluster(
    locateClusterOfProject('probe', { values: selection, positionals: [] }),
  );
  try {
    const { request: planned, obstacle, external = [] } = await connection.request('probe.planService', { name });
    const inherited = external.filter(({ variable }) => overrides.env?.[variable] === undefined);
    if (inherited.length > 0 && values['allow-external'] !== true)
      throw new ClusterError(
        'NOT_PROBED',
        describeExternalVariables(inherited, 'probe'),
        'write the value out under "env" in the project file, or add --allow-external',
      );
    const givesResults = values.check !== undefined || values.verify !== undefined;
    if (obstacle !== null && !(obstacle.option in values) && !(obstacle.option === 'out' && givesResults))
      throw new ClusterError('NOT_PROBED', obstacle.text, `you can also give it with --${obstacle.option}`);
    const request: Request = {
      ...planned,
      ...Object.fromEntries(Object.entries(overrides).filter(([, value]) => value !== undefined)),
      env: { ...planned.env, ...overrides.env },
      headers: { ...planned.headers, ...overrides.headers },
      ...(overrides.schema !== undefined && { schema: resolve(overrides.schema) }),
    };
    console.error(escapeToOneLine(describeRequest(name, request)));
    const probeId = await follow(connection, request, printer);
    const report = await connection.request('probe.get', { probeId });
    const drill = await connection.request('probe.report', { probeId, form: 'drill' }).catch((error: unknown) => {
      if (error instanceof ClusterError && error.code === 'NOTHING_FOUND') return null;
      throw error;
    });
    return { report, drill: drill?.text ?? null };
  } finally {
    connection.close();
  }
}

function describeRequest(name: string, { from = [], to = [], record, check }: Request): string {
  const [inputs, outputs] = [[from].flat().join(', '), [to].flat().join(', ')];
  const input =
    inputs === ''
      ? 'The send command gives it records'
      : `It gets records like ${record?.slice(0, 200) ?? 'the default one'} in ${inputs}`;
  const output =
    check === undefined
      ? outputs === ''
        ? 'the verify command judges it'
        : `its results are in ${outputs}`
      : 'the check lists its results';
  return `Probing ${name} on a temporary cluster. ${input}, and ${output}.`;
}

/** Starts the probe, prints its progress, and returns its id at its end. A signal stops it, which keeps its results. */
async function follow(
  connection: SupervisorConnection,
  request: Request,
  printer: ProbePrinter | null,
): Promise<string> {
  const signals = listenForShutdownSignals();
  const ended = Promise.withResolvers<string | null>();
  const noted = new Set<string>();
  let printedCount = 0;
  // Only one probe runs at a time, and the start of a second one is refused.
  connection.subscribe('probe.progress', (view) => {
    for (const note of [view.progress?.warning ?? [], view.progress?.estimate ?? []].flat()) {
      if (!noted.has(note)) console.error(note);
      noted.add(note);
    }
    for (const result of view.moments.slice(printedCount)) printer?.printResult(result);
    printedCount = view.moments.length;
    if (view.isOver) ended.resolve(view.failure);
  });
  try {
    const { probeId } = await connection.request('probe.start', request);
    void connection.closed.then(() => ended.resolve('the cluster stopped during the probe'));
    void signals.whenRequested.then(() => connection.request('probe.stop', {})).catch(() => undefined);
    const failure = await ended.promise;
    if (failure !== null) throw new ClusterError('NOT_PROBED', failure);
    return probeId;
  } finally {
    signals.release();
  }
}
