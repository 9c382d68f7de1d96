// Computes the verdict of a run: acknowledgements compared with the final logs, periods of unavailability, and the
// phases of each election. A run passes if it completed and met its expectations, which by default include having no
// violations.

import type { DrillVerdict, LostRecord } from '../../../contract/drill-views.ts';
import type { FinalLog } from '../../delivery-checks/history.ts';
import { judgeGroups, judgeProducer } from './client-verdicts.ts';
import { electionInput, electionsOf } from './elections.ts';
import type { Evidence } from './evidence.ts';
import { answerQuestions, checkBound, incidentExpectations } from './expectations.ts';
import { clientFigures, clusterFigures, incidentFigures, withoutLogs, type Figures } from './figures.ts';
import { firstFaultAtMs, gapsOf } from './gaps.ts';
import { shortTimeouts } from './kafka-timeouts.ts';
import { copiesOf, ledgersOf } from './ledger.ts';
import { violationsOf } from './promises.ts';
import { summaryOf } from './summary.ts';

const lostRecordsMax = 100;
const gapsMax = 500;

export function computeVerdict(all: Evidence): DrillVerdict {
  const evidence = { ...all, logs: withoutDeadLetters(all) };
  const { plan, clients, failure, incident, prefix, originMs } = evidence;
  const stored = copiesOf(evidence.logs);
  const isRead = evidence.logs.length > 0;
  const brokenMs = firstFaultAtMs(evidence);
  const gaps = gapsOf(evidence, brokenMs);
  const lostRecords: LostRecord[] = [];
  const producers = [...clients.producers.values()].map((producer) =>
    judgeProducer(producer, evidence, { stored, isRead, gaps, lostRecords }),
  );
  const groups = judgeGroups(evidence, gaps, brokenMs);
  const input = electionInput(evidence);
  const elections = electionsOf(input);
  const violations = isRead ? violationsOf(evidence) : [];
  const figures: Figures = {
    ...clientFigures(producers, groups, evidence, brokenMs),
    ...clusterFigures(input, elections, evidence),
    violations: violations.length,
    ...(incident === null ? {} : incidentFigures(incident)),
  };
  const measures = isRead ? figures : withoutLogs(figures);
  const expectations = plan.expectations.map(({ measure, bound }) => checkBound(measure, bound, measures));
  if (!plan.expectations.some(({ measure }) => measure === 'violations')) {
    expectations.push(checkBound('violations', 0, measures));
  }
  const summary = summaryOf(failure, producers, expectations, incident, measures);
  if (incident !== null) expectations.push(...incidentExpectations(incident, measures));
  return {
    passed: failure === null && expectations.every((each) => each.passed),
    summary,
    teaches: plan.teaches,
    failure,
    expectations,
    measures,
    producers,
    groups,
    elections,
    gaps: gaps.slice(0, gapsMax),
    lostRecords: lostRecords.slice(0, lostRecordsMax),
    ledgers: isRead
      ? ledgersOf(clients.producers.values(), clients.copiers.values(), {
          copies: stored,
          history: clients.history,
          prefix,
          originMs,
        })
      : [],
    violations,
    shortTimeouts: shortTimeouts(evidence),
    questions: answerQuestions(evidence, measures),
    incident,
  };
}

/** Excludes dead letter topics, whose copies must not count as duplicates. */
function withoutDeadLetters({ logs, plan, prefix }: Evidence): readonly FinalLog[] {
  const topics = new Set(plan.groups.map(({ deadLetters }) => prefix + (deadLetters ?? '')));
  return logs.filter(({ topic }) => !topics.has(topic));
}
