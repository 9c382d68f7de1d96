// Fixed responses for security APIs, mainly for SASL requests on a connection that needs no authentication or has
// already completed it. A real SASL exchange is handled by the authenticators in main/wire/net/sasl and never reaches
// these routes.

import { defineRoute, type Route } from '../../wire/net/route.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { describeDelegationTokenApi } from '../../wire/protocol/messages/describe-delegation-token.ts';
import { saslAuthenticateApi } from '../../wire/protocol/messages/sasl-authenticate.ts';
import { saslHandshakeApi } from '../../wire/protocol/messages/sasl-handshake.ts';

const alreadyAuthenticatedError = {
  errorCode: ErrorCode.ILLEGAL_SASL_STATE,
  errorMessage: 'SaslAuthenticate request received after successful authentication',
};

const tokenRequestNotAllowed = { errorCode: ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED };

/**
 * Returns routes that reject unexpected SASL requests on every listener, and DescribeDelegationToken on the controller
 * listener.
 */
export function securityRoutes(): Route[] {
  return [
    defineRoute(saslHandshakeApi, {}, () => ({ errorCode: ErrorCode.ILLEGAL_SASL_STATE })),
    defineRoute(saslAuthenticateApi, {}, () => alreadyAuthenticatedError),
    // On the controller listener, DescribeDelegationToken gets a fixed response. The client listener has a real handler
    // for this API.
    defineRoute(describeDelegationTokenApi, { listeners: ['controller'] }, () => tokenRequestNotAllowed),
  ];
}
