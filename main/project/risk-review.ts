// Compares the risks of a cluster with those that the user has accepted, which `highwater/accepted-risks.json` stores.
//
// A cluster gets that record before a file first gives it a risk. The saved settings of a cluster without the record
// therefore come from the user or from an earlier version of Highwater, and count as accepted.

import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { ClusterError } from '../cluster/cluster-error.ts';
import { definitionOf } from '../cluster/supervisor/cluster-definition.ts';
import type { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import type { Topology } from '../cluster/supervisor/topology.ts';
import type { ExternalSettings } from '../contract/connection-views.ts';
import type { RiskQuestion, WorkspaceSettings } from '../contract/workspace-views.ts';
import { listRisks, type RiskSources } from '../cluster/risks/list-risks.ts';
import { describeRisk, type Risk } from '../cluster/risks/risk.ts';
import { brokerEngineNameOf } from '../core/settings/broker-engine.ts';
import { DiskError } from '../runtime/runtime.ts';
import { digestProgram } from './program-digest.ts';
import { resolveRiskPath } from './project-origin.ts';
import { readConfirmedPaths } from './project-ownership.ts';
import type { Project } from './project.ts';

const fileName = 'accepted-risks.json';
const recordSchema = v.object({ accepted: v.array(v.string()) });
/** The record also keeps earlier acceptances, because a start without the project file reviews only some risks. */
const earlierKeysMax = 1000;

export type RiskReview = RiskQuestion & {
  /** The risks that can send the user's secrets to another machine. A warning is not enough for these. */
  readonly leaks: readonly string[];
  /** Must be called before the start. Without an acceptance, the next review lists the same risks again. */
  save(isAccepted: boolean): void;
};

const noRisks: RiskReview = { risks: [], leaks: [], token: '', save: () => undefined };

export const riskSourcesOf = (settings: WorkspaceSettings): RiskSources =>
  settings.kind === 'external' ? { connection: settings } : settings;

/** Makes the first start of a cluster that was created from a file wait for an acceptance, if it has any risk. */
export function markAsImported(directory: ClusterDirectory, settings: WorkspaceSettings): void {
  if (listRisks(riskSourcesOf(settings)).length > 0) directory.writeDocument(fileName, { accepted: [] });
}

export function reviewConnection(directory: ClusterDirectory, connection: ExternalSettings): RiskReview {
  const accepted = readAccepted(directory);
  if (accepted === null) return noRisks;
  // A route receives the connection's logins, so it counts as much as a login that is read from the user's files.
  const risks = listRisks({ connection }).map((risk) => ({ message: risk.text, key: keyOf(risk, ''), canLeak: true }));
  return buildReview(directory, accepted, risks);
}

/** Returns a filter for the risks that exist on an engine. The others stay unaccepted, in case the engine changes. */
const existsOn =
  (engine: string | undefined) =>
  ({ needsApacheKafka }: Risk): boolean =>
    needsApacheKafka !== true || brokerEngineNameOf(engine) === 'apache-kafka';

/**
 * Reviews a local cluster's saved settings and its project file. If `directory` is null, no acceptance is remembered.
 * `engine` is the choice that overrides both, and `isAdvertised` is true if an option opens the cluster to the network.
 */
export async function reviewStart(
  directory: ClusterDirectory | null,
  project: Project | null,
  engine?: string,
  isAdvertised = false,
): Promise<RiskReview> {
  const accepted = directory && readAccepted(directory);
  const ofProject = project?.origin?.risks ?? [];
  if (accepted === null && ofProject.length === 0) return noRisks;
  // A start fails if it cannot read the topology, and reports that itself.
  const topology = readOr(null, () => directory?.readTopology() ?? null);
  const saved = topology === null ? [] : listSavedRisks(topology);
  const isReplaced = ({ setting: [, key, name = ''] }: Risk): boolean =>
    key === 'engine' ? project?.cluster.engine !== undefined : project?.cluster.configs[name] !== undefined;
  const kept = saved.filter((risk) => !isReplaced(risk)).map((risk) => ({ ...risk, message: describeRisk(risk) }));
  const possible = [...ofProject, ...kept].filter(existsOn(engine ?? project?.cluster.engine ?? topology?.engine));
  const risks = markPublishedFiles(await Promise.all(possible.map(addKey)), isAdvertised);
  if (directory === null || accepted !== null) return buildReview(directory, accepted ?? [], risks);
  const confirmedPaths = readConfirmedPaths(directory, project?.origin?.file);
  const existing = [...(await Promise.all(saved.map(addKey))), ...risks.filter(({ text }) => confirmedPaths.has(text))];
  return buildReview(
    directory,
    existing.flatMap(({ key }) => key ?? []),
    risks,
    true,
  );
}

/**
 * Reviews the project file of a temporary cluster. `record` holds the acceptances of all such clusters, each of which
 * counts only for its own file.
 */
export async function reviewTemporaryStart(
  record: ClusterDirectory,
  project: Project | null,
  engine?: string,
  isAdvertised = false,
): Promise<RiskReview> {
  if (!project?.origin) return noRisks;
  const { file, risks: all } = project.origin;
  const risks = await Promise.all(all.filter(existsOn(engine ?? project.cluster.engine)).map(addKey));
  if (risks.length === 0) return noRisks;
  const ofFile = markPublishedFiles(risks, isAdvertised).map((risk) => ({
    ...risk,
    key: risk.key && digest([file, risk.key]),
  }));
  const review = buildReview(record, readAccepted(record) ?? [], ofFile);
  // If the home directory cannot be written, the next start only asks again.
  return { ...review, save: (isAccepted) => readOr(undefined, () => review.save(isAccepted)) };
}

/** Reviews a drill, whose acceptance is never remembered. The user who names a drill file means to run its programs. */
export async function reviewOnce(risks: readonly Risk[], engine: string | undefined): Promise<RiskReview> {
  const possible = risks.filter(existsOn(engine)).map((risk) => ({ ...risk, message: describeRisk(risk) }));
  const keyed = await Promise.all(possible.map(addKey));
  return buildReview(
    null,
    [],
    keyed.map((risk) => ({ ...risk, canLeak: risk.kind === 'secret' })),
  );
}

/** Throws ClusterError if the review has a risk that needs the user's consent. `advice` names the way to give it. */
export function rejectLeaks({ leaks }: Pick<RiskReview, 'leaks'>, advice: string): void {
  if (leaks.length === 0) return;
  const message = `a file that you have not accepted could send your secrets to another machine: ${leaks.join('; ')}`;
  throw new ClusterError('RISKS_NOT_ACCEPTED', message, advice);
}

/** A null key belongs to a program whose content is unknown. It needs an acceptance at every start. */
type KeyedRisk = { readonly message: string; readonly key: string | null; readonly canLeak: boolean };

/** A path outside the repository can lead to a secret, which a cluster that uses the network can pass on. */
function markPublishedFiles<Given extends Risk & KeyedRisk>(risks: readonly Given[], isAdvertised: boolean): Given[] {
  const usesNetwork = isAdvertised || risks.some(({ kind }) => kind === 'network');
  return risks.map((risk) => (usesNetwork && risk.kind === 'path' ? { ...risk, canLeak: true } : risk));
}

function buildReview(
  directory: ClusterDirectory | null,
  accepted: readonly string[],
  risks: readonly KeyedRisk[],
  needsRecord = false,
): RiskReview {
  const pending = risks.filter(({ key }) => key === null || !accepted.includes(key));
  return {
    risks: pending.map(({ message }) => message),
    leaks: pending.filter(({ canLeak }) => canLeak).map(({ message }) => message),
    token: digest(pending.map(({ key, message }) => key ?? message)),
    save(isAccepted) {
      const added = isAccepted ? pending.flatMap(({ key }) => key ?? []) : [];
      if (directory === null || (!needsRecord && added.length === 0)) return;
      directory.createFolder();
      directory.writeDocument(fileName, { accepted: [...accepted.slice(-earlierKeysMax), ...added] });
    },
  };
}

function listSavedRisks(topology: Topology): Risk[] {
  const { engine, configs, savedAddress } = definitionOf(topology);
  return listRisks({ engine, configs, advertise: savedAddress }, resolveRiskPath);
}

/** Returns null if the cluster has no record. A damaged record accepts nothing. */
function readAccepted(directory: ClusterDirectory): readonly string[] | null {
  return readOr([], () => directory.readDocument(fileName, recordSchema)?.accepted ?? null);
}

function readOr<Value>(fallback: Value, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    if (error instanceof ClusterError || error instanceof DiskError) return fallback;
    throw error;
  }
}

async function addKey<Given extends Risk>(risk: Given): Promise<Given & Pick<KeyedRisk, 'key' | 'canLeak'>> {
  const content = risk.kind === 'program' && risk.path !== undefined ? await digestProgram(risk.path) : '';
  const canLeak = risk.kind === 'secret' || risk.kind === 'program';
  return { ...risk, canLeak, key: content === null ? null : keyOf(risk, content) };
}

const keyOf = ({ text, hiddenValue = '' }: Risk, content: string): string => digest([text, hiddenValue, content]);
export const digest = (parts: readonly unknown[]): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex');
