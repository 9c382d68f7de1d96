// Starts and continues the record jobs of all clusters of the app, and keeps the inputs that must not be saved.

import { ClusterError, errorResponseToClusterError } from '../../cluster/cluster-error.ts';
import { isBoundEndpoint } from '../../contract/bindings.ts';
import { EngineApiClient } from '../../contract/client.ts';
import type { InputOf, OutputOf } from '../../contract/contract.ts';
import type { StartedRecordJob } from '../../contract/endpoints/record-jobs.ts';
import { type AppApi, findCluster, openSession, subscribeTo, wrapClusterAsAppApi } from '../../contract/host.ts';
import type { JobDetails, JobKeeper, JobView } from '../../contract/job-views.ts';
import { type RecordJobDetails, type RecordJobPlan, schemaConsentCode } from '../../contract/record-job-views.ts';
import { emptyAccount } from '../../contract/write-account.ts';
import { defaultDeliveryTimeoutMs } from '../common/bulk-writer.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { countTargetPartitions, describeAddedPartitions } from './added-partitions.ts';
import type { ExportTarget } from './files/export-target.ts';
import { checkBytes, type ImportFile, sizeInFingerprint } from './files/import-file.ts';
import type { JobFiles } from './files/job-files.ts';
import { type JobContext, type RecordJobWork, type Request, RequestCutoff } from './record-job.ts';
import { planRanges, runExport } from './run-export.ts';
import { runGeneration, startGeneration } from './run-generation.ts';
import { prepareImport } from './run-import.ts';
import { prepareSendBack } from './run-send-back.ts';
import { prepareSendTo } from './run-send-to.ts';

export type RecordJobOptions = {
  readonly app: AppApi;
  readonly files: JobFiles;
  readonly clock: Clock;
  readonly deliveryTimeoutMs?: number;
};

type Address = string | null;
type Saved = JobDetails<'records'>;
type Inputs = Pick<InputOf<'recordJobs.start'>, 'secret' | 'listed' | 'availablePartitions'> & {
  readonly file?: ImportFile | undefined;
};
type Run = Inputs & { readonly jobId?: string; readonly checksSchemas: boolean };
type Prepared = { readonly record: Saved; readonly work: RecordJobWork; readonly target?: ExportTarget };

/** Only an open dialog shows the details of a job, so those of older jobs are dropped. */
const detailedJobsMax = 20;

export class RecordJobService {
  readonly #options: RecordJobOptions;
  /** The inputs of each job, until it is done or dismissed. Only an uploaded file stays open while its job is stopped. */
  readonly #kept = new Map<string, Inputs & { readonly unsubscribe: () => void }>();
  readonly #details = new Map<string, RecordJobDetails>();

  constructor(options: RecordJobOptions) {
    this.#options = options;
  }

  async start(input: InputOf<'recordJobs.start'>, address: Address): Promise<StartedRecordJob> {
    const { request } = this.#connect(address);
    const { plan, total } =
      input.plan.action === 'export' && input.wanted ? await planRanges(request, input.plan, input.wanted) : input;
    const partitionCount = await countTargetPartitions(this.#connectToOther(plan) ?? request, plan);
    const file = plan.action === 'import' ? await this.#options.files.take(input.fileId ?? '') : undefined;
    const record = { plan, total, account: emptyAccount, scanned: 0, warnings: [], partitionCount };
    return this.#run(address, record, { ...input, file, checksSchemas: true });
  }

  async previewContinue(jobId: string, address: Address): Promise<OutputOf<'recordJobs.previewContinue'>> {
    const { jobs, request } = this.#connect(address);
    const job = jobs.requireStopped('records', jobId);
    const { plan } = job;
    const kept = this.#kept.get(jobId);
    const partitionCount = await countTargetPartitions(this.#connectToOther(plan) ?? request, plan);
    return {
      needsFile: plan.action === 'import' && kept?.file === undefined && !this.#options.files.canReopen(job.paths?.[0]),
      needsSecret: plan.action === 'send-to' && plan.masking !== null && kept?.secret === undefined,
      partitionWarning: describeAddedPartitions(job, partitionCount),
    };
  }

  async continue(input: InputOf<'recordJobs.continue'>, address: Address): Promise<StartedRecordJob> {
    const { jobId, fileId } = input;
    const { files } = this.#options;
    const { jobs, request } = this.#connect(address);
    const job = jobs.requireStopped('records', jobId);
    const partitionCount = await countTargetPartitions(this.#connectToOther(job.plan) ?? request, job.plan);
    const warning = describeAddedPartitions(job, partitionCount);
    if (warning !== null && input.acceptsAddedPartitions !== true)
      throw new ClusterError(
        'PARTITIONS_ADDED',
        warning,
        'to accept that, close this dialog and choose Continue in the banner',
      );
    const kept = this.#kept.get(jobId);
    let { plan } = job;
    let file = kept?.file;
    if (plan.action === 'import') {
      const [path] = job.paths ?? [];
      plan = { ...plan, rate: input.rate ?? plan.rate };
      if (fileId !== undefined) file = await files.take(fileId);
      else if (path !== undefined) file = await files.reopen(path);
    }
    const checksSchemas = job.problem?.code !== schemaConsentCode;
    const run = { jobId, file, secret: kept?.secret ?? input.secret, listed: kept?.listed, checksSchemas };
    return this.#run(address, { ...job, plan, partitionCount }, run);
  }

  detailsOf(jobId: string): RecordJobDetails {
    return this.#details.get(jobId) ?? {};
  }

  generate({ options }: InputOf<'recordJobs.generate'>, address: Address): Promise<null> {
    return startGeneration({ ...this.#connect(address), clock: this.#options.clock }, options);
  }

  continueGenerating(jobId: string, address: Address): Promise<null> {
    const cluster = { ...this.#connect(address), clock: this.#options.clock };
    return runGeneration(cluster, cluster.jobs.requireStopped('generation', jobId), jobId);
  }

  /** Call this after the clusters have closed, which ends their jobs. */
  async close(): Promise<void> {
    await Promise.all([...this.#kept.keys()].map((jobId) => this.#release(jobId)));
  }

  async #run(address: Address, saved: Saved, run: Run): Promise<StartedRecordJob> {
    const { clock, deliveryTimeoutMs = defaultDeliveryTimeoutMs } = this.#options;
    const { file } = run;
    let prepared: Prepared | null = null;
    try {
      const { jobs, request } = this.#connect(address, saved.plan.previewed.clusterId);
      const cutoff = new RequestCutoff();
      const details = this.detailsOf(run.jobId ?? '');
      prepared = await this.#prepare(
        { request: cutoff.wrap(request), clock, deliveryTimeoutMs, details },
        saved,
        run,
        cutoff,
      );
      if (prepared === null) return null;
      // The Save dialog and the checks can take long. Meanwhile, another window can restart the cluster or continue the job.
      const isOutdated =
        this.#connect(address).jobs !== jobs ||
        (run.jobId !== undefined && jobs.requireStopped('records', run.jobId).account !== saved.account);
      if (isOutdated)
        throw new ClusterError('JOB_CHANGED', 'the job or its cluster was restarted meanwhile', 'try again');
      const { record, work, target } = prepared;
      const closeFiles = () => Promise.all([target?.close(), file?.path === null || file?.handle.close()]);
      const guarded: RecordJobWork = (job) => cutoff.guard(clock, job.closing, () => work(job)).finally(closeFiles);
      const jobId = jobs.start('records', record, guarded, run.jobId);
      this.#keep(address, jobId, run, details);
      return { jobId, downloadPath: target?.downloadPath ?? null };
    } catch (error) {
      await prepared?.target?.close();
      if (file !== this.#kept.get(run.jobId ?? '')?.file) await file?.handle.close();
      throw error;
    }
  }

  /** Makes the checks that precede the job. Resolves to null if the user cancels the Save dialog. */
  async #prepare(context: JobContext, record: Saved, run: Run, cutoff: RequestCutoff): Promise<Prepared | null> {
    const { plan } = record;
    const { file, secret = '', listed = [], availablePartitions = [], checksSchemas } = run;
    switch (plan.action) {
      case 'send-back':
        return { record, work: await prepareSendBack(context, plan) };
      case 'send-to': {
        const other = this.#connectToOther(plan);
        return {
          record,
          work: await prepareSendTo(context, plan, { otherCluster: other && cutoff.wrap(other), secret }),
        };
      }
      case 'export': {
        const target = await this.#options.files.openExport(plan, record.chosenPath);
        return (
          target && {
            record: { ...record, chosenPath: target.chosenPath, partialPath: target.partialPath },
            target,
            work: (job) => runExport(context, job, { plan, target, listed }),
          }
        );
      }
      case 'import': {
        if (file === undefined) throw new ClusterError('NO_FILE', 'the import has no file', 'select it again');
        const isNew = run.jobId === undefined;
        const bytes = await checkBytes(file.handle, isNew ? file.size : sizeInFingerprint(plan.fingerprint));
        const identified = isNew ? { ...plan, fingerprint: bytes.fingerprint } : plan;
        return {
          record: { ...record, plan: identified, paths: file.path === null ? [] : [file.path] },
          work: await prepareImport(context, identified, { file, bytes, availablePartitions, checksSchemas }),
        };
      }
    }
  }

  #keep(address: Address, jobId: string, { file, secret, listed }: Inputs, details: RecordJobDetails): void {
    const [oldestId = ''] = this.#details.set(jobId, details).keys();
    if (this.#details.size > detailedJobsMax) this.#details.delete(oldestId);
    void this.#release(jobId, file);
    const unsubscribe = subscribeTo(this.#options.app, 'jobs.changed', address, (jobs) => {
      const isOpen = (jobs as readonly JobView[]).some(({ id, state }) => id === jobId && state !== 'done');
      if (!isOpen) void this.#release(jobId);
    });
    this.#kept.set(jobId, { file: file?.path === null ? file : undefined, secret, listed, unsubscribe });
  }

  async #release(jobId: string, fileInUse?: ImportFile): Promise<void> {
    const kept = this.#kept.get(jobId);
    this.#kept.delete(jobId);
    kept?.unsubscribe();
    if (kept?.file !== fileInUse) await kept?.file?.handle.close();
  }

  /** With `clusterId`, every change is bound to the cluster that the page showed. */
  #connect(address: Address, clusterId?: string): { readonly jobs: JobKeeper; readonly request: Request } {
    const cluster = findCluster(this.#options.app, address);
    if (cluster.jobs === undefined) throw new ClusterError('NEEDS_APP', 'this cluster cannot run jobs');
    const send = connectTo(wrapClusterAsAppApi(cluster));
    const request: Request = (endpoint, input) => {
      const name: string = endpoint;
      if (clusterId === undefined || !isBoundEndpoint(name)) return send(endpoint, input);
      return send(endpoint, { ...input, previewed: { clusterId, ...input.previewed } });
    };
    return { jobs: cluster.jobs, request };
  }

  #connectToOther(plan: RecordJobPlan): Request | null {
    if (plan.action !== 'send-to' || plan.workspace === null) return null;
    const { id } = plan.workspace;
    const send = connectTo(this.#options.app);
    return (endpoint, input) => send(endpoint, input, id);
  }
}

/** A job's requests go through a session, so that they are validated like those of the page. */
function connectTo(app: AppApi): Request {
  const client = new EngineApiClient((message) => session.receive(message), errorResponseToClusterError);
  const session = openSession(app, (message) => client.receive(message));
  return client.request;
}
