// Brings a saved run to today's form. Every run that is read from a disk passes through here. It adds the typed facts that
// runs of earlier versions have only in their sentences and names, which no other code may read. A fact that such a run
// neither recorded nor implies stays absent, which means that it is unknown.

import type {
  ClientTimelineEvent,
  DrillRunRecord,
  DrillStepRecord,
  ExpectationResult,
  DrillVerdict,
  ProducerVerdict,
} from '../../contract/drill-views.ts';
import { schemasTopic } from '../../core/partitions/internal-topics.ts';
import { formatShorterPauseKey, slowWriteThresholdMs } from '../../results/timeline/client-gaps.ts';
import { upgradeDrillSource } from '../common/upgrade-drill.ts';
import { listDrillResources } from '../user-cluster/drill-resources.ts';

export function upgradeSavedRun(run: DrillRunRecord): DrillRunRecord {
  const { steps, marks, verdict } = run;
  // The list of resources and the facts of steps were both added after version 0.9.0.
  const hasStepFacts = run.owned !== undefined;
  return {
    ...run,
    ...inferOwnership(run),
    source: upgradeDrillSource(run.source),
    steps: steps.map((step) => upgradeStep(hasStepFacts ? step : addStepFacts(inferLeaders(step)))),
    marks: marks.map(upgradeMark),
    verdict: verdict && upgradeVerdict(moveGroupPauses(verdict)),
  };
}

function upgradeVerdict(verdict: DrillVerdict): DrillVerdict {
  const { failure, assumptions, expectations, producers } = verdict;
  return {
    ...findFailuresInCauses(verdict),
    // Up to version 0.8.0, only this text recorded a stop by the user.
    ...(failure === 'the run was stopped' && { isStopped: true }),
    // All assumptions were shown before some were marked as key ones.
    ...(assumptions && { keyAssumptions: assumptions }),
    ...verdict,
    expectations: expectations.map(upgradeExpectation),
    producers: producers.map(upgradeProducer),
  };
}

/** A group's pause after its start-up used to be stored under the key of a producer's shorter pause. */
function moveGroupPauses(verdict: DrillVerdict): DrillVerdict {
  const { pausesAfterStartUp = [], producers, causes, suspects, blamedChanges } = verdict;
  const groups = pausesAfterStartUp.filter(({ client }) => !producers.some(({ producer }) => producer === client));
  const keys = new Map(
    groups.map(({ client }) => [formatShorterPauseKey(client), formatShorterPauseKey(client, 'reads')]),
  );
  const move = <Value>(entries: Readonly<Record<string, Value>>) =>
    Object.fromEntries(Object.entries(entries).map(([key, value]) => [keys.get(key) ?? key, value]));
  return {
    ...verdict,
    ...(causes && { causes: move(causes) }),
    ...(suspects && { suspects: move(suspects) }),
    ...(blamedChanges && { blamedChanges: move(blamedChanges) }),
  };
}

/** Writes were only slow if no record waited for even half of the period. */
function upgradeProducer(producer: ProducerVerdict): ProducerVerdict {
  const { failed, latencyMaxMs, unavailableMs } = producer;
  const {
    isSlow = failed === 0 && unavailableMs >= slowWriteThresholdMs && (latencyMaxMs ?? Infinity) < unavailableMs / 2,
  }: Partial<ProducerVerdict> = producer;
  return { ...producer, isSlow };
}

const sharedPrefix = 'drill-';

/** Up to version 0.9.0, only a prefix marked the resources of a drill that ran on the user's cluster. */
function inferOwnership(run: DrillRunRecord): Partial<DrillRunRecord> {
  // Run files are only partly validated when they are read.
  const { topics = [], samples = [] }: Partial<DrillRunRecord> = run;
  const ownTopics = topics.filter((topic) => topic !== schemasTopic);
  const wasShared = ownTopics.length > 0 && ownTopics.every((topic) => topic.startsWith(sharedPrefix));
  if (run.owned !== undefined || !wasShared) return {};
  const toPlans = (names: readonly string[]) => [...new Set(names)].map((name) => ({ name }));
  const plan = {
    topics: toPlans(ownTopics.map((topic) => topic.slice(sharedPrefix.length))),
    groups: toPlans(samples.flatMap(({ groups }) => Object.keys(groups))),
    copiers: toPlans(samples.flatMap(({ copiers = {} }) => Object.keys(copiers))),
  };
  const owned = listDrillResources(plan, sharedPrefix);
  return { owned, snapshot: { ...run.snapshot, owned } };
}

function findFailuresInCauses({ causes }: DrillVerdict): Pick<DrillVerdict, 'failuresInCauses'> {
  if (causes === undefined) return {};
  const failuresInCauses: Record<string, 'fault' | 'powerLost'> = {};
  for (const [key, text] of Object.entries(causes)) {
    if (text.includes(' at the time')) failuresInCauses[key] = 'fault';
    if (text.includes(' lost power ')) failuresInCauses[key] = 'powerLost';
  }
  return { failuresInCauses };
}

function addStepFacts(step: DrillStepRecord): DrillStepRecord {
  return {
    ...step,
    ...(step.text.startsWith('Freeze ') && { isFreeze: true }),
    ...(step.detail.startsWith('no effect') && { hasNoEffect: true }),
  };
}

function upgradeStep(stored: DrillStepRecord): DrillStepRecord {
  // A wait for a fixed time used to have a kind of its own.
  const kind: string = stored.kind;
  const step: DrillStepRecord = kind === 'hold' ? { ...stored, kind: 'wait' } : stored;
  if (step.miss !== undefined) return step;
  const reason = /^this did not succeed: (.*)/s.exec(step.detail)?.[1];
  if (reason !== undefined) return { ...step, miss: { kind: 'failedAction', reason } };
  const lastSeen = /^this did not happen; last seen: (.*)/s.exec(step.detail)?.[1];
  if (lastSeen !== undefined) return { ...step, miss: { kind: 'unmetWait', lastSeen } };
  return step;
}

/** The partition had the shared prefix if the drill ran on the user's cluster, so both of its names are listed. */
function inferLeaders(step: DrillStepRecord): DrillStepRecord {
  const names = (step.roles ?? []).flatMap(([role]) => /^the leader of (.+)$/.exec(role)?.[1] ?? []);
  if (step.leadersOf !== undefined || names.length === 0) return step;
  return { ...step, leadersOf: names.flatMap((name) => [name, sharedPrefix + name]) };
}

function upgradeMark(mark: ClientTimelineEvent): ClientTimelineEvent {
  if (mark.error !== undefined || mark.partition === undefined) return mark;
  const pattern = mark.kind === 'failed' ? /^gave up on \S+: (.+)$/ : /^(\S+) from \S+: retrying$/;
  const error = pattern.exec(mark.text)?.[1];
  return error === undefined ? mark : { ...mark, error };
}

function upgradeExpectation(expectation: ExpectationResult): ExpectationResult {
  return expectation.expected.startsWith('at most') ? { ...expectation, isUpperBound: true } : expectation;
}
