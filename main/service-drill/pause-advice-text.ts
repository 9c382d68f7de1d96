// Words the measured advice for the long pauses of one service in one failure.

import { formatList } from '../core/text/format.ts';
import { formatSettings } from '../producers/common/pause-advice.ts';
import type { PauseFix } from '../producers/common/pause-fixes.ts';

function describeFix({ advice, activity, library, clientIds }: PauseFix): string[] {
  if (advice.kind === 'none') return advice.isInPlace ? [] : [advice.reason];
  const role = activity === 'writes' ? 'producer' : 'consumer';
  const client = `${library === null ? '' : `${library} `}${role}${clientIds.length > 1 ? `s ${formatList(clientIds)}` : ''}`;
  const condition = advice.isVisible ? '' : ', unless it has that already';
  const change = `Set ${formatSettings(advice.settings).join(' and ')} in the ${client}${condition}.`;
  return [`${change} ${advice.effect} ${advice.price}`];
}

/** Returns null if no setting is known to help. */
export function describePauseAdvice(fixes: readonly PauseFix[]): string | null {
  const sentences = new Set(fixes.filter(({ isLong }) => isLong).flatMap(describeFix));
  return sentences.size === 0 ? null : [...sentences].join(' ');
}
