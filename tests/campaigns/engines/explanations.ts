// The reasons for the failures and differences in tests/campaigns/figures. Name load as a cause only after a
// rerun has confirmed it.

import type { Explanation } from './table.ts';

export const explanations: readonly Explanation[] = [
  {
    drills: ['acks-one-by-chance'],
    text:
      'The drill allows any loss with acks=1, because it depends on how far the followers are behind at the kill. ' +
      'Neither engine lost a record written with acks=all.',
  },
  {
    drills: ['random-2', 'random-4'],
    text: 'All lost records were written with acks=0, which may lose any record during a failover.',
  },
  {
    drills: ['outage-reassignment-remedy'],
    problem: /^writesUnavailableMs\.ingest /,
    isUnresolved: true,
    text:
      'This drill can fail on Kafka on a busy machine, as it did with Highwater 0.7.0. It allows 1.5 s of slow writes, ' +
      'and writes were already slow before the reassignment.',
  },
  {
    drills: ['zombie-fenced'],
    problem: /^the copiers did not copy all |^\S+ was unknown,/,
    isUnresolved: true,
    text:
      'This drill can fail on Kafka on a busy machine, as it did with Highwater 0.7.0. Kafka fenced the old process, but ' +
      'its successor was still copying when the 30 s for finishing ended.',
  },
  {
    drills: ['random-1'],
    problem: /^unreportedOutage /,
    isUnresolved: true,
    text:
      'This drill can fail on Kafka on a busy machine. An outage ends when a broker becomes the leader, but a broker ' +
      'that was frozen can take longer to respond than the 1.5 s that the independent client allows.',
  },
];
