// The APIs whose request or response bytes are never captured for inspection.

import { ApiKey } from '../../wire/protocol/api-keys.ts';

/**
 * APIs whose requests are never captured, because the request or its response may contain passwords, keys or tokens.
 */
export const apisWithSensitiveRequests: ReadonlySet<number> = new Set([
  ApiKey.AlterConfigs,
  ApiKey.IncrementalAlterConfigs,
  ApiKey.SaslAuthenticate,
  ApiKey.CreateDelegationToken,
  ApiKey.RenewDelegationToken,
  ApiKey.ExpireDelegationToken,
  ApiKey.DescribeDelegationToken,
  ApiKey.AlterUserScramCredentials,
  ApiKey.Envelope,
]);

/**
 * APIs whose responses are never captured, because they may contain secrets. FetchSnapshot is included because metadata
 * snapshots hold password configs and SCRAM keys.
 */
export const apisWithSensitiveResponses: ReadonlySet<number> = new Set([
  ...apisWithSensitiveRequests,
  ApiKey.FetchSnapshot,
]);
