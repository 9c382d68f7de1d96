// Derives a drill's diagram from its plan, without running it. The first failure decides what kind of picture it is.

import type { DrillDiagram } from '../../contract/drill-diagram.ts';
import type { DrillAction, DrillPlan, PlannedStep } from '../planning/drill-plan.ts';
import { drawBrokers } from './broker-diagram.ts';
import { listBrokerFaults } from './broker-faults.ts';
import { foldClients } from './diagram-clients.ts';
import { drawLeaderLoad, drawPartitions, listChanges, locateHotKeys } from './partition-diagram.ts';
import { drawReplicas } from './replica-diagram.ts';

/** The steps that have no mark in the picture, but are named in its caption. */
const operations: Readonly<Partial<Record<DrillAction['kind'], string>>> = {
  addBroker: 'an added broker',
  reassign: 'a reassignment',
  quota: 'a quota',
};

function nameOperation(action: DrillAction): string | undefined {
  if (action.kind === 'elect' && action.isUnclean) return 'an unclean election';
  if (action.kind !== 'addMember') return operations[action.kind];
  const { topic, assignor, instanceId } = action.overrides ?? {};
  const setting =
    (topic && `topic ${topic}`) ??
    (assignor && `the ${assignor} assignor`) ??
    (instanceId && `instance id ${instanceId}`);
  return setting && `an added consumer with ${setting}`;
}

export function drawDrill(plan: DrillPlan): DrillDiagram {
  const steps = plan.steps.filter(({ isSkipped }) => !isSkipped);
  const { caption, producers, rows, consumers } = chooseDiagram(plan, steps);
  const [operation] = steps.flatMap(({ action }) => nameOperation(action) ?? []);
  const disks = (plan.logDirs ?? 1) > 1 && `${plan.logDirs} log directories per broker`;
  const text = [caption, operation, disks].filter(Boolean).join(', ') || 'no broker fails';
  return {
    caption: text.charAt(0).toUpperCase() + text.slice(1),
    producers: foldClients(producers),
    rows,
    consumers: foldClients(consumers),
  };
}

function chooseDiagram(plan: DrillPlan, steps: readonly PlannedStep[]): DrillDiagram {
  const faults = listBrokerFaults(steps);
  const faultIndex = steps.findIndex((step) => listBrokerFaults([step]).length > 0);
  const changes = listChanges(
    plan,
    (faultIndex < 0 ? steps : steps.slice(0, faultIndex)).map(({ action }) => action),
  );
  const hotTopic = plan.topics.find((topic) => locateHotKeys(plan, topic).length > 0);
  if (hotTopic?.rotateLeaders && faults.length > 0 && faults.every(({ mark }) => mark === 'limited'))
    return drawLeaderLoad(plan, hotTopic);
  const isAboutPartitions = faults.length === 0 || changes.some(({ on }) => on !== 'topic');
  return (isAboutPartitions ? drawPartitions(plan, changes) : drawReplicas(plan, faults)) ?? drawBrokers(plan, faults);
}
