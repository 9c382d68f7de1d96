// The entry point of dist/drills/simulator.js: the brokers, the supervisor and the drill runner in one script that needs
// neither Node.js nor `eval`. The app and playable pages run it in a web worker, and the command line runs it in Node.js,
// so a seed gives the same run everywhere. build/building/simulator.mjs puts the files of portable/ in place of Node's modules.

import { errorMessage } from '../../main/core/error-message.ts';
import { simulateFuture } from '../../main/host/simulation/simulate-future.ts';
import type { SimulationRequest, SimulationResponse } from '../../main/what-if/branches.ts';
import { NodeStoppedError } from '../../main/runtime/simulated/node-life.ts';

export { simulateDrill } from '../../main/host/simulation/simulate-drill.ts';

type WorkerScope = {
  onmessage: (event: { readonly data: SimulationRequest }) => void;
  onunhandledrejection: (event: { readonly reason: unknown; preventDefault(): void }) => void;
  postMessage(response: SimulationResponse): void;
};

if ('importScripts' in globalThis) {
  const scope = globalThis as unknown as WorkerScope;
  scope.onunhandledrejection = (event) => {
    if (event.reason instanceof NodeStoppedError) event.preventDefault();
  };
  scope.onmessage = ({ data }) =>
    void simulateFuture(data).then(
      (future) => scope.postMessage({ future }),
      (error: unknown) => {
        const { code = 'SIMULATION_FAILED', advice = null } = error as { code?: string; advice?: string | null };
        scope.postMessage({ refusal: { code, message: errorMessage(error), advice } });
      },
    );
}
