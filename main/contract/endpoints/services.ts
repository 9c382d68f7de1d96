// Endpoints that run the services of a local cluster's project file.

import * as v from 'valibot';
import type { DeclaredService, ServiceOutputLine } from '../declared-services.ts';
import type { RiskQuestion } from '../workspace-views.ts';

const names = v.optional(v.array(v.string()));
/** Without `names`, it means every service except the traffic. `token` is that of the question which the user accepted. */
const start = v.object({ names, token: v.optional(v.string()) });

export const serviceEndpointInputs = {
  'services.list': v.object({}),
  /** Leaves running services alone. It responds once the processes exist, or have failed to start. */
  'services.start': start,
  /** Without `names`, it stops every service. It responds once they have exited, which can take their `stopTimeout`. */
  'services.stop': v.object({ names }),
  'services.restart': start,
  /** Returns the newest lines of the named services, or of all. `after` is the `cursor` of an earlier response. */
  'services.output': v.object({ names, after: v.optional(v.number()) }),
} as const;

export type ServiceStartOutcome = {
  /** Set if the user has yet to accept a command. Nothing was then started or stopped. */
  readonly question: (RiskQuestion & { readonly replacesContainers?: true }) | null;
  readonly services: readonly DeclaredService[];
};

export type ServiceEndpointOutputs = {
  'services.list': { readonly services: readonly DeclaredService[] };
  'services.start': ServiceStartOutcome;
  'services.stop': { readonly services: readonly DeclaredService[] };
  'services.restart': ServiceStartOutcome;
  'services.output': {
    /** Oldest first. */
    readonly lines: readonly ServiceOutputLine[];
    readonly cursor: number;
    /** Whether lines between `after` and the first of `lines` are no longer kept. */
    readonly hasGap: boolean;
  };
};
