// Implements the endpoints of the key-skew lab, a live experiment that shows how skewed record keys overload a
// partition. Only one experiment can run at a time, and the results of the last one are kept.

import type { EndpointHandlers } from '../../contract/host.ts';
import type { KeySkewLabRunView } from '../../contract/lab-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { KeySkewLabRun, type KeySkewLabRunOptions } from './key-skew-lab-run.ts';

type LabEndpoint = Extract<keyof EndpointHandlers, `labs.${string}Keys` | 'labs.keys'>;

export class KeySkewLabService {
  readonly #options: Omit<KeySkewLabRunOptions, 'setup'>;
  #run: KeySkewLabRun | null = null;
  /** Resolves when the active run has ended. Null if no run is active. */
  #done: Promise<void> | null = null;

  constructor(options: Omit<KeySkewLabRunOptions, 'setup'>) {
    this.#options = options;
  }

  handlers(): Pick<EndpointHandlers, LabEndpoint> {
    return {
      'labs.runKeys': (setup) => {
        if (this.#done !== null)
          throw new ClusterError('LAB_RUNNING', 'the lab is already running', 'stop that run first');
        this.#run = new KeySkewLabRun({ ...this.#options, setup });
        this.#done = this.#run.run().finally(() => (this.#done = null));
        return null;
      },
      'labs.changeKeys': async (layout) => {
        await this.#run?.change(layout);
        return null;
      },
      'labs.endKeys': () => {
        this.#run?.end();
        return null;
      },
      'labs.keys': (): KeySkewLabRunView | null => this.#run?.view() ?? null,
    };
  }

  /** Ends the current run and resolves after its cleanup. */
  async stop(): Promise<void> {
    this.#run?.end();
    await this.#done;
  }
}
