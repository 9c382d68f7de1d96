// Serves the endpoints of declared services for a local cluster.

import type { ServiceEndpointOutputs } from '../../contract/endpoints/services.ts';
import type { EndpointHandlers } from '../../contract/host.ts';

/** The responses of a cluster whose project file declares no service. */
export const noDeclaredServices: Pick<EndpointHandlers, keyof ServiceEndpointOutputs> = {
  'services.list': () => ({ services: [] }),
  'services.start': () => ({ question: null, services: [] }),
  'services.stop': () => ({ services: [] }),
  'services.restart': () => ({ question: null, services: [] }),
  'services.output': () => ({ lines: [], cursor: 0, hasGap: false }),
};
