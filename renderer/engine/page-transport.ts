// The engine's interface for code that changes a cluster from the page. The engine checks only the facts that a request
// carries, so these types make it an error to omit one that the endpoint is bound to.

import type { RequiredFacts } from '../../main/contract/bindings.ts';
import type { Endpoint, EngineTransport, InputOf, OutputOf } from '../../main/contract/contract.ts';

export type PageInput<Name extends Endpoint> = InputOf<Name> & NoInfer<RequiredFacts<Name>>;

export type PageTransport = Pick<EngineTransport, 'subscribe'> & {
  request<Name extends Endpoint>(endpoint: Name, input: PageInput<Name>, workspace?: string): Promise<OutputOf<Name>>;
};
