// Sets up SASL/OAUTHBEARER for a listener. The configured callback handler class selects the kind of token: unsecured
// tokens by default (KIP-255), or signed tokens with Kafka's OAuthBearerValidatorCallbackHandler (KIP-768).

import {
  createOauthbearerSaslMechanism,
  TokenRefused,
  type ValidatedBearerToken,
} from '../../wire/net/sasl/oauthbearer-mechanism.ts';
import type { SaslMechanism } from '../../wire/net/sasl/sasl-mechanism.ts';
import {
  readSignedToken,
  readUnsecuredToken,
  UnknownSigningKey,
  type UnsecuredTokenRules,
} from '../../wire/net/sasl/web-token.ts';
import { DiskError, type Runtime } from '../../runtime/runtime.ts';
import { parseListSetting } from '../metadata/configs/config-definition.ts';
import { StartupError } from '../startup-error.ts';
import { JwksCache } from './web-keys.ts';

export type OauthbearerSetupOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'disk' | 'network'>;
  /** Reads a setting, preferring the mechanism-specific value, then the listener's, then the broker-wide one. */
  readonly setting: (name: string) => string | null;
  /** Like `setting`, but for a numeric setting. Throws StartupError if the value is not a number. */
  readonly numberSetting: (name: string) => number;
  /** The JAAS options of OAuthBearerLoginModule. */
  readonly options: ReadonlyMap<string, string>;
  readonly sessionMsMax: number;
  readonly log: (text: string) => void;
};

const validatorClass = 'org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler';

/** Creates the listener's OAUTHBEARER mechanism. Throws StartupError if the settings are invalid. */
export function createOauthbearerMechanism(startup: OauthbearerSetupOptions): SaslMechanism {
  const { sessionMsMax, log } = startup;
  const handler = startup.setting('sasl.server.callback.handler.class') ?? '';
  if (handler !== '' && handler !== validatorClass) {
    const advice = `omit it for unsecured tokens, or set it to ${validatorClass}`;
    throw new StartupError(`sasl.server.callback.handler.class: ${handler} is not supported`, advice);
  }
  const validate = handler === '' ? createUnsecuredValidator(startup) : createSignedValidator(startup);
  return createOauthbearerSaslMechanism({ validate, sessionMsMax, log });
}

type TokenValidator = (token: string) => ValidatedBearerToken;

function createUnsecuredValidator({ options, runtime }: OauthbearerSetupOptions): TokenValidator {
  const option = (name: string): string => options.get(`unsecuredValidator${name}`)?.trim() ?? '';
  const skew = option('AllowableClockSkewMs');
  if (!/^\d*$/.test(skew)) {
    throw new StartupError(
      `Allowable clock skew millis must not be negative: ${skew}`,
      'set it to a whole number of milliseconds',
    );
  }
  const rules: UnsecuredTokenRules = {
    principalClaim: option('PrincipalClaimName') || 'sub',
    scopeClaim: option('ScopeClaimName') || 'scope',
    requiredScope: option('RequiredScope')
      .split(/\s+/)
      .filter((each) => each !== ''),
    clockSkewMs: Number(skew),
  };
  return (token) => readUnsecuredToken(token, rules, runtime.clock.wallMs());
}

function createSignedValidator(startup: OauthbearerSetupOptions): TokenValidator {
  const { setting, numberSetting, runtime } = startup;
  const keys = createJwksCache(startup);
  const rules = {
    subjectClaim: setting('sasl.oauthbearer.sub.claim.name') ?? 'sub',
    audiences: parseListSetting(setting('sasl.oauthbearer.expected.audience') ?? ''),
    issuer: setting('sasl.oauthbearer.expected.issuer'),
    clockSkewMs: numberSetting('sasl.oauthbearer.clock.skew.seconds') * 1000,
  };
  return (token) => {
    try {
      return readSignedToken(token, keys.all, rules, runtime.clock.wallMs());
    } catch (error) {
      if (error instanceof UnknownSigningKey) keys.refreshEarly();
      throw error;
    }
  };
}

function createJwksCache({ setting, numberSetting, runtime, log }: OauthbearerSetupOptions): JwksCache {
  const name = 'sasl.oauthbearer.jwks.endpoint.url';
  const text = setting(name) ?? '';
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || !['file:', 'http:', 'https:'].includes(url.protocol)) {
    const advice = 'set it to the URL of the issuer’s key set: https://… or file:///…';
    throw new StartupError(`${name}: ${text === '' ? 'is missing' : `${text} is not a file or HTTP URL`}`, advice);
  }
  const number = (last: string): number => numberSetting(`sasl.oauthbearer.jwks.endpoint.${last}`);
  try {
    return new JwksCache({
      ...runtime,
      url,
      refreshMs: number('refresh.ms'),
      retryBackoffMs: number('retry.backoff.ms'),
      retryBackoffMsMax: number('retry.backoff.max.ms'),
      log,
    });
  } catch (error) {
    if (!(error instanceof DiskError) && !(error instanceof TokenRefused)) throw error;
    throw new StartupError(`${name}: ${error.message}`, 'set it to a file that contains a JSON Web Key Set', error);
  }
}
