// The texts of the preview of Send back.

import type { PlannedReturn, SendBackRisk } from '../../../../main/contract/planned-return.ts';
import { formatDateTimeWithoutMillis, formatTime, isToday } from '../../../text/date-time.ts';
import { formatCount, plural } from '../../../text/format.ts';

const riskTexts: Readonly<Record<SendBackRisk, { status: string; warning: string; consent: string }>> = {
  sent: {
    status: 'Sent back',
    warning: 'already sent back. Consumers would process another copy.',
    consent: 'Send again',
  },
  'newer-value': {
    status: 'Key has changed',
    warning: 'outdated. The original topic is compacted, so a copy would replace a newer value or undo a deletion.',
    consent: 'Replace newer values',
  },
  unchecked: {
    status: 'Not checked',
    warning:
      'not checked, because the original topic or its cleanup policy could not be read in full. A copy may replace a newer value.',
    consent: 'Send without the check',
  },
  base64: {
    status: 'Base64 text',
    warning:
      'stored as Base64 text by Spring’s JsonSerializer. A copy would not have the original bytes, and would probably fail again.',
    consent: 'Send the Base64 text',
  },
};

/** Returns the warning about `count` messages, and the label of the switch that sends them anyway. */
export function describeRisk(risk: SendBackRisk, count: number): { warning: string; consent: string } {
  const { warning, consent } = riskTexts[risk];
  const verb = risk === 'sent' || risk === 'unchecked' ? ['was', 'were'] : ['is', 'are'];
  return { warning: `${plural(count, 'record')} ${verb[count === 1 ? 0 : 1]} ${warning}`, consent };
}

export function describeDestination({ target, targetPartition, detected, originalOffset }: PlannedReturn): string {
  if (targetPartition === null) return `${target}, ${detected ?? 'default'} partitioning`;
  return `${target}, partition ${targetPartition}${originalOffset === null ? '' : ` @ ${formatCount(originalOffset)}`}`;
}

export function describeStatus({ risks, sentAtMs, letterCount }: PlannedReturn): string {
  const statuses = risks.map((risk) => {
    if (risk !== 'sent' || sentAtMs === null) return riskTexts[risk].status;
    return `Sent back at ${isToday(sentAtMs) ? formatTime(sentAtMs) : formatDateTimeWithoutMillis(sentAtMs)}`;
  });
  return [...statuses, ...(letterCount > 1 ? [`${formatCount(letterCount)} letters merged`] : [])].join('; ');
}
