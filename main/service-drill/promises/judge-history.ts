// Judges the history of a service by all promises. It reads no clock, and needs no cluster.

import { isRestart, type DrilledFailure, type ServiceEffect } from '../../contract/service-drill.ts';
import { none } from '../../core/interval.ts';
import { checkComesBack, hasMetFailure } from './comes-back.ts';
import type { ServiceHistory, Timeline } from './history.ts';
import { judgeReader, judgeWriter, unjudged, type ResultFindings, type Subject } from './judge-results.ts';
import { countFetchedAgain } from './other-promises.ts';

export type Judgement = Omit<ResultFindings, 'effects'> & {
  /** The conclusions that belong to one failure, by its index. */
  readonly effects: ReadonlyMap<number, Partial<ServiceEffect>>;
  /** Whether it has stopped working or has fallen behind, so that the next failure need not wait for it. */
  readonly isLeftBehind: boolean;
};

/** A `verify` command that has passed in the calm period decides every doubt. It never hides a certain loss. */
function applyVerifications(
  { verifications: [first, ...later] }: ServiceHistory,
  findings: ResultFindings,
): ResultFindings {
  if (first === undefined) return findings;
  if (!first.hasPassed) return { ...findings, results: { ...findings.results, doubt: 'verifyFails' } };
  const { obstacle: _obstacle, doubt: _doubt, inputs, ...others } = findings.results;
  const wrong = later.flatMap(({ failure, hasPassed }) =>
    hasPassed ? [] : [[failure, { hasWrongResults: true }] as const],
  );
  return {
    ...findings,
    results: { ...others, inputs: inputs?.isCertain ? inputs : null, evidence: 'byVerify' },
    effects: [...findings.effects.filter(([, { committedAhead }]) => committedAhead === undefined), ...wrong],
    repeat: inputs === null ? null : findings.repeat,
  };
}

function judgeResults(timeline: Timeline, service: ServiceHistory, addKey: Subject['addKey']): ResultFindings {
  const { reading, partitions } = service;
  if (reading === null) return unjudged;
  const subject = { timeline, service, reading, addKey };
  return Object.keys(partitions).length > 0 ? judgeReader(subject) : judgeWriter(subject);
}

export function judgeHistory(
  timeline: Timeline,
  service: ServiceHistory,
  addKey: Subject['addKey'] = (place) => place,
): Judgement {
  const findings = applyVerifications(service, judgeResults(timeline, service, addKey));
  const { absence, isBehind } = checkComesBack(timeline, service);
  const effects = new Map<number, Partial<ServiceEffect>>();
  const add = (failure: number, effect: Partial<ServiceEffect>) =>
    effects.set(failure, { ...effects.get(failure), ...effect });
  for (const [failure, effect] of findings.effects) add(failure, effect);
  const fetchedAgain = countFetchedAgain(timeline, service);
  for (const [index, failure] of timeline.failures.entries()) {
    const isRead = (service.reading?.logs.length ?? 0) > 0 && (service.reading?.atMs ?? 0) > failure.startMs;
    // The ordinary result of a failure of brokers has its own count of these.
    if (!isRestart(failure)) add(index, { wasMet: hasMetFailure(timeline, service, index) });
    else if (isRead) add(index, { fetchedAgain: fetchedAgain.get(index) ?? none });
  }
  if (absence !== null) {
    const { failure, kind, ...partitions } = absence;
    add(failure, { absence: kind, ...partitions });
  }
  const isLeftBehind = absence !== null || isBehind;
  const needsNoExperiment = isLeftBehind || service.expect === 'at-most-once';
  return {
    ...findings,
    ...(needsNoExperiment && { repeat: null, copies: [] }),
    results: { ...findings.results, ...(isBehind && { doubt: 'behind' }) },
    effects,
    isLeftBehind,
  };
}

/** Adds the conclusions about the services, by their ids, to the figures that each failure has measured. */
export function withEffects(
  failures: readonly DrilledFailure[],
  judgements: ReadonlyMap<number, Judgement>,
): DrilledFailure[] {
  return failures.map((failure, index) => ({
    ...failure,
    effects: failure.effects.map((each) => ({ ...each, ...judgements.get(each.serviceId)?.effects.get(index) })),
  }));
}
