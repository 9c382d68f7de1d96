// Tests the advice on acks and idempotence, and for a pause, with real client libraries. The failovers and the outage
// decide `hasPassed` and `fault` in main/producers/common/library-table.ts.
//
//   --part NAME       failovers, outage or pause (default: all)
//   --age YEARS       0, 1 or 3: the age of the libraries' releases in the failovers (default: 0)
//   --directory DIR   keeps the installed libraries for the next run
//   --rounds N        the repetitions of each failure (default: 1)
//   --only A,B        some of the programs, or some scenarios of the pause
//   --engine NAME     an engine for the pause, which can be repeated (default: highwater and apache-kafka@4.3.1)
//   --clusters N      the scenarios of the pause that run at once (default: 3)
//   --port N          the cluster's first port (default: free ports)
//
// It needs a build, and java, mvn, go, python3 and kcat on the PATH.

import { options, removeTemporaryDirectory } from './options.ts';

const isChosen = (part: string): boolean => (options.part ?? part) === part;

try {
  if (isChosen('failovers')) await import('./failovers.ts');
  if (isChosen('outage')) await import('./outage.ts');
  if (isChosen('pause')) await import('./pause.ts');
} finally {
  removeTemporaryDirectory();
}
