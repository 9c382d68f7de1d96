// The reasons for the failures and differences in docs/reports/engines.md. Name load as a cause only after a rerun has
// confirmed it.

import type { Explanation } from './table.ts';

export const explanations: readonly Explanation[] = [
  {
    drills: ['leader-crash'],
    text:
      'The first run on 3.9.2 paused writes for 36.9 s, and the drill allows 15 s. The load average was 32. The failover ' +
      'took 8.6 s, and the slow acknowledgements after it counted as part of the pause. At a load of 3, the pause was 4.2 s.',
  },
  {
    drills: ['acks-one-by-chance'],
    text:
      'The drill allows any loss with acks=1, because it depends on how far the followers are behind at the kill. Kafka ' +
      'lost 45 such records, all acknowledged in the last 30 ms before it. Highwater lost none in four runs. Neither ' +
      'lost a record written with acks=all, and both lose records in `acks-one-loses`, which freezes the followers first.',
  },
  {
    drills: ['zombie-fenced'],
    text:
      'Both failures on 3.9.2 were a bug in the drill’s client, which always used version 2 of the transaction protocol. ' +
      'Kafka 3.9 closed the connection on its Produce requests. The client now follows the cluster’s ' +
      '`transaction.version`, and the third run passed.',
  },
  {
    drills: ['controllers-down'],
    text:
      'In the first run on Kafka, at a load of 21, every step succeeded, but the copier did not clear its backlog in ' +
      'time, so the logs were not read. It copied 50 records per transaction, and now copies up to 500.',
  },
  {
    drills: ['random-1'],
    text:
      'In the first run on Kafka, the drill’s idempotent producer wrote duplicates. A bug that made it do so has since ' +
      'been fixed, and it wrote none in the next two runs. In the second run, at a load of 9, the independent ' +
      'client’s first write succeeded 1.7 s after the reported end of an outage, and 1.5 s are allowed. An outage ends ' +
      'when the broker becomes the leader, but this one had been frozen for 22 s and was still not responding to the ' +
      'drill’s producer either. The third run passed. The duplicates in the cells come from a producer without idempotence.',
  },
];
