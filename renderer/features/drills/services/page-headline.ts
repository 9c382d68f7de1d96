// Adds to a drill's headline what only the page shows, and words the page before the first drill.

import type { ServiceDrill, ServiceDrillPlan } from '../../../../main/contract/service-drill.ts';
import { formatDuration } from '../../../../main/core/text/format.ts';
import { describeProfile } from '../../../../main/service-drill/common/failure-words.ts';
import { describeDrill, describePlan, type DrillHeadline } from '../../../../main/service-drill/common/headline.ts';
import { formatTime, isToday } from '../../../text/date-time.ts';

export type PageHeadline = DrillHeadline & { readonly note?: string };

export function describeShownDrill(drill: ServiceDrill): PageHeadline {
  const headline = describeDrill(drill);
  if (drill.phase !== 'over') return headline;
  const time = `${isToday(drill.startedWallMs) ? 'Today ' : ''}${formatTime(drill.startedWallMs)}`;
  return { ...headline, note: `${time}, ${formatDuration(drill.elapsedMs)}. ${describeProfile(drill)}` };
}

export function describeUndrilled(plan: ServiceDrillPlan | null, isStopped: boolean): PageHeadline {
  const title = 'Do your services survive the failure of a broker?';
  if (isStopped) return { tone: 'muted', title, detail: 'Start this cluster and your services to find out.' };
  if (plan === null) return { tone: 'muted', title, detail: 'Looking for your services…' };
  if (plan.obstacles.length === 0) return { tone: 'muted', title, detail: describePlan(plan).summary };
  return { tone: 'degraded', title: 'This cluster is not ready for a drill.', detail: plan.obstacles.join(' ') };
}
