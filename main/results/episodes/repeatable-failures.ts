// Names the failures that a drill can repeat.

import type { EpisodeFailure } from '../../contract/episode-views.ts';

/** The drill step that causes each failure of a process. */
export const failureSteps: Readonly<Partial<Record<EpisodeFailure['kind'], string>>> = {
  killed: 'kill',
  crashed: 'kill',
  powerLost: 'powerOff',
  wiped: 'wipe',
  stopped: 'stop',
  frozen: 'freeze',
};

/** Whether a drill step can cause this failure. */
export const isRepeatable = ({ kind }: EpisodeFailure): boolean => kind === 'fault' || kind in failureSteps;
