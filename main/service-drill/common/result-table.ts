// Builds the table of a drill of the user's services: a row for each service, and a column for each kind of failure.

import {
  isRestart,
  isRestartKind,
  type ComparedDrill,
  type DrilledService,
  type FailureKind,
  type ServiceDrill,
} from '../../contract/service-drill.ts';
import { formatList, plural } from '../../core/text/format.ts';
import { buildCell, type DrillCell } from './cells.ts';
import { kindWords, nameBrokers } from './failure-words.ts';
import { hasUnseenEffects } from './notes.ts';
import { findDoubt } from './reasons.ts';
import { isAimedAt, judgeService, type ServiceVerdict } from './service-verdict.ts';

export type DrillRow = {
  readonly service: DrilledService;
  /** The topics of the service, or its change since the previous drill. */
  readonly detail: string;
  /** A limit of the drill's evidence about the service. */
  readonly note: string | null;
  readonly verdict: ServiceVerdict;
  /** The verdict as it is shown. It is null while the drill can still change it. */
  readonly label: string | null;
  readonly cells: readonly DrillCell[];
};

export type DrillTable = {
  readonly columns: readonly { readonly kind: FailureKind; readonly title: string; readonly detail: string }[];
  readonly rows: readonly DrillRow[];
};

const topicsNamedMax = 2;

const verdictLabels: Readonly<Record<ServiceVerdict, string>> = {
  failed: 'Failed',
  undecided: 'Undecided',
  passed: 'Passed',
  notTested: 'Not tested',
};
const partialLabel = 'Partly tested';
const { failed, undecided, passed, notTested } = verdictLabels;
const labelOrder: readonly (string | null)[] = [failed, undecided, partialLabel, passed, notTested];

export function buildDrillTable({ drill, previous }: ComparedDrill): DrillTable {
  const columns = drill.kinds.map((kind) => {
    const brokerIds = [...drill.failures, ...drill.upcoming].flatMap((each) =>
      each.kind === kind && !isRestart(each) ? each.brokerIds : [],
    );
    const detail = isRestartKind(kind) ? 'the service' : brokerIds.length === 0 ? '' : nameBrokers(brokerIds);
    return { kind, title: kindWords[kind].title, detail };
  });
  const since = drill.repetition ? 'since the repeated drill' : 'since the last whole drill';
  const rows = sortServices(drill).map((service): DrillRow => {
    const before = previous?.services.find(({ name }) => name === service.name);
    const earlier = previous && before ? { drill: previous, service: before } : null;
    const cells = drill.kinds.map((kind) => buildCell({ drill, service }, kind, earlier));
    const detail = (before && describeChange(service, before, since, [drill, previous])) ?? describeTopics(service);
    const note = drill.phase === 'over' && hasUnseenEffects(drill, service) ? 'other effects not seen' : null;
    const verdict = judgeService(drill, service);
    return { service, detail, note, verdict, label: labelVerdict(drill, service, verdict), cells };
  });
  // The rows of a running drill keep their places.
  if (drill.phase === 'over')
    rows.sort((one, other) => labelOrder.indexOf(one.label) - labelOrder.indexOf(other.label));
  return { columns, rows };
}

function labelVerdict(drill: ServiceDrill, service: DrilledService, verdict: ServiceVerdict): string | null {
  if (drill.phase !== 'over' && verdict !== 'failed') return null;
  if (findDoubt(drill, service)?.cause !== 'partial') return verdictLabels[verdict];
  return drill.failures.some((each) => isAimedAt(each, service)) ? partialLabel : notTested;
}

/** The order follows the flow of the records: sources first, then processors, then readers, and idle services last. */
export const sortServices = ({ services }: ServiceDrill): DrilledService[] =>
  services.toSorted((one, other) => rankRow(one) - rankRow(other));

function rankRow({ readTopics, writtenTopics, hadTraffic }: DrilledService): number {
  if (!hadTraffic) return 3;
  return writtenTopics.length === 0 ? 2 : Math.sign(readTopics.length);
}

function describeTopics({ readTopics, writtenTopics }: DrilledService): string {
  const name = (topics: readonly string[]): string =>
    topics.length > topicsNamedMax ? plural(topics.length, 'topic') : formatList(topics);
  if (writtenTopics.length === 0) return readTopics.length === 0 ? '' : `reads ${name(readTopics)}`;
  return readTopics.length === 0 ? `writes ${name(writtenTopics)}` : `${name(readTopics)} → ${name(writtenTopics)}`;
}

function describeChange(
  service: DrilledService,
  before: DrilledService,
  since: string,
  drills: readonly (ServiceDrill | null)[],
): string | undefined {
  const formatAcks = (acks: number): string => (acks === -1 ? 'all' : String(acks));
  for (const { topic, acks, isIdempotent } of service.producers) {
    const earlier = before.producers.filter((each) => each.topic === topic);
    const [first] = earlier;
    if (first === undefined) continue;
    if (earlier.every((each) => each.acks !== acks))
      return `acks ${formatAcks(first.acks)} → ${formatAcks(acks)} ${since}`;
    if (earlier.every((each) => each.isIdempotent !== isIdempotent))
      return `idempotence ${isIdempotent ? 'on' : 'off'} ${since}`;
  }
  const hasProcesses = service.processIds.length > 0 && before.processIds.length > 0;
  const isRestarted = hasProcesses && service.processIds.every((id) => !before.processIds.includes(id));
  // A drill that restarts a service always changes its processes.
  return isRestarted && !drills.some((each) => each?.criteria.restarted?.includes(service.name))
    ? `restarted ${since}`
    : undefined;
}
