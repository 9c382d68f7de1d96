// Validates JSON web tokens. Unsecured tokens (KIP-255) have no signature and are meant for development. Signed tokens
// (KIP-768) are verified with the issuer's keys. The caller supplies the time and the keys.
//
// The scope claim of a signed token is ignored, whereas Kafka rejects blank or duplicate scopes.

import { constants, createPublicKey, verify, type KeyObject, type webcrypto } from 'node:crypto';
import { TokenRefused, type ValidatedBearerToken } from './oauthbearer-mechanism.ts';

type Claims = Readonly<Record<string, unknown>>;

export type UnsecuredTokenRules = {
  readonly principalClaim: string;
  readonly scopeClaim: string;
  readonly requiredScope: readonly string[];
  readonly clockSkewMs: number;
};

/** Validates an unsigned token and returns its principal and expiry. Throws TokenRefused. */
export function readUnsecuredToken(token: string, rules: UnsecuredTokenRules, nowMs: number): ValidatedBearerToken {
  const [header, claims, signature] = partsOf(token);
  if (header['alg'] !== 'none') throw new TokenRefused("Unsecured JWS must have 'none' for an algorithm");
  if (signature !== '') throw new TokenRefused('Unsecured JWS must not contain a digital signature');
  const { principalClaim, scopeClaim, requiredScope, clockSkewMs } = rules;
  const user = claims[principalClaim];
  if (typeof user !== 'string' || user.trim() === '') {
    throw new TokenRefused(`No principal name in JWT claim: ${principalClaim}`);
  }
  const issuedMs = timeOf(claims, 'iat');
  const endsMs = timeOf(claims, 'exp');
  if (endsMs === null) throw new TokenRefused('No expiration time in JWT');
  if (issuedMs !== null && issuedMs > nowMs + clockSkewMs) throw new TokenRefused('it is issued in the future');
  if (nowMs - clockSkewMs >= endsMs) throw new TokenRefused('it has expired');
  if (issuedMs !== null && endsMs <= issuedMs) throw new TokenRefused('it expires before it was issued');
  const scopes = textsOf(claims[scopeClaim]);
  const missing = requiredScope.find((each) => !scopes.includes(each));
  if (missing !== undefined) {
    const all = `[${requiredScope.join(', ')}]`;
    throw new TokenRefused(
      `The provided scope ([${scopes.join(', ')}]) was missing a required scope (${missing})`,
      all,
    );
  }
  return { user, endsMs };
}

export type SignedTokenRules = {
  readonly subjectClaim: string;
  /** Accepted audiences. If the list is empty, the token must not name an audience. */
  readonly audiences: readonly string[];
  /** The required issuer, or null to accept any. */
  readonly issuer: string | null;
  readonly clockSkewMs: number;
};

/** A public key from an issuer's JSON Web Key Set. */
export type JwksKey = {
  readonly id: string | null;
  readonly algorithm: string | null;
  readonly type: string;
  readonly key: KeyObject;
};

/**
 * Thrown when a token's signing key is not in the issuer's key set. Reloading the key set may help, because the issuer
 * may have published a new key.
 */
export class UnknownSigningKey extends TokenRefused {}

/**
 * Validates a signed token and returns its principal and expiry. Throws TokenRefused or its subclass UnknownSigningKey.
 */
export function readSignedToken(
  token: string,
  keys: readonly JwksKey[],
  rules: SignedTokenRules,
  nowMs: number,
): ValidatedBearerToken {
  const [header, claims, signature] = partsOf(token);
  checkSignature(header, token.slice(0, token.lastIndexOf('.')), Buffer.from(signature, 'base64url'), keys);
  const { subjectClaim, audiences, issuer, clockSkewMs } = rules;
  const endsMs = timeOf(claims, 'exp');
  const notBeforeMs = timeOf(claims, 'nbf');
  if (endsMs === null) throw new TokenRefused('it has no expiration time (exp)');
  if (timeOf(claims, 'iat') === null) throw new TokenRefused('it has no issue time (iat)');
  if (nowMs - clockSkewMs >= endsMs) throw new TokenRefused('it has expired');
  if (notBeforeMs !== null && nowMs + clockSkewMs < notBeforeMs) throw new TokenRefused('it is not valid yet (nbf)');
  if (issuer !== null && claims['iss'] !== issuer) throw new TokenRefused(`it is not issued by ${issuer} (iss)`);
  const tokenAudiences = textsOf(claims['aud']);
  // The token must name one of the expected audiences. If none is configured, the token must not name an audience, as
  // in Kafka.
  if (tokenAudiences.length + audiences.length > 0 && !tokenAudiences.some((each) => audiences.includes(each))) {
    throw new TokenRefused(
      `its audience is ${tokenAudiences.join(', ') || 'missing'} (aud), see sasl.oauthbearer.expected.audience`,
    );
  }
  const user = claims[subjectClaim];
  if (typeof user !== 'string' || user.trim() === '') throw new TokenRefused(`it has no subject (${subjectClaim})`);
  return { user: user.trim(), endsMs };
}

type Algorithm = { readonly type: string; readonly hash: string | null; readonly options: object };

/**
 * Looks up a signature algorithm by its name in RFC 7518 or RFC 8037. Shared-secret algorithms are not supported,
 * because a broker that held the secret could issue tokens itself.
 */
function algorithmNamed(name: unknown): Algorithm | null {
  const [, family = '', bits = ''] = /^(RS|PS|ES)(256|384|512)$/.exec(typeof name === 'string' ? name : '') ?? [];
  const hash = `sha${bits}`;
  const pss = { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_DIGEST };
  if (family === 'RS') return { type: 'RSA', hash, options: {} };
  if (family === 'PS') return { type: 'RSA', hash, options: pss };
  if (family === 'ES') return { type: 'EC', hash, options: { dsaEncoding: 'ieee-p1363' } };
  return name === 'EdDSA' ? { type: 'OKP', hash: null, options: {} } : null;
}

function checkSignature(header: Claims, signed: string, signature: Buffer, keys: readonly JwksKey[]): void {
  const algorithm = algorithmNamed(header['alg']);
  if (algorithm === null) throw new TokenRefused(`it is signed with ${String(header['alg'])}, which is not supported`);
  const { type, hash, options } = algorithm;
  const candidates = keys.filter(
    (each) =>
      each.type === type &&
      (each.algorithm === null || each.algorithm === header['alg']) &&
      (header['kid'] === undefined || each.id === header['kid']),
  );
  if (candidates.length === 0)
    throw new UnknownSigningKey(`its key (${String(header['kid'])}) is not among the issuer's`);
  const isSigned = candidates.some(({ key }) => verify(hash, Buffer.from(signed), { key, ...options }, signature));
  if (!isSigned) throw new TokenRefused('its signature is wrong');
}

/**
 * Parses a JSON Web Key Set (RFC 7517), skipping malformed keys, shared secrets and keys marked for a use other than
 * signing. Throws TokenRefused if the text is not a key set.
 */
export function parseJwks(text: string): JwksKey[] {
  const set = jsonObject(text);
  if (!Array.isArray(set['keys'])) throw new TokenRefused('the key set has no keys');
  return (set['keys'] as readonly unknown[]).flatMap((each) => {
    if (typeof each !== 'object' || each === null) return [];
    const { kid, alg, kty, use } = each as Claims;
    if (typeof kty !== 'string' || kty === 'oct' || (use !== undefined && use !== 'sig')) return [];
    try {
      const key = createPublicKey({ key: each as webcrypto.JsonWebKey, format: 'jwk' });
      const [id, algorithm] = [kid, alg].map((value) => (typeof value === 'string' ? value : null));
      return [{ id: id ?? null, algorithm: algorithm ?? null, type: kty, key }];
    } catch {
      return [];
    }
  });
}

function partsOf(token: string): readonly [header: Claims, claims: Claims, signature: string] {
  const parts = token.split('.');
  const [header = '', claims = '', signature = ''] = parts;
  if (parts.length !== 3) throw new TokenRefused('it does not have three parts separated by dots');
  const read = (part: string): Claims => jsonObject(Buffer.from(part, 'base64url').toString('utf8'));
  return [read(header), read(claims), signature];
}

function jsonObject(text: string): Claims {
  try {
    const value = JSON.parse(text) as unknown;
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Claims;
  } catch {
    // Fall through to the "malformed JSON" error below.
  }
  throw new TokenRefused('malformed JSON');
}

/**
 * Reads a time claim such as `exp` and converts it from seconds to milliseconds. Returns null if the claim is absent.
 */
function timeOf(claims: Claims, name: string): number | null {
  const value = claims[name];
  if (value === undefined) return null;
  if (typeof value !== 'number' || !Number.isFinite(value))
    throw new TokenRefused(`The '${name}' claim is not a number`);
  return value * 1000;
}

function textsOf(value: unknown): string[] {
  const values = Array.isArray(value) ? (value as readonly unknown[]) : [value];
  return values
    .filter((each): each is string => typeof each === 'string' && each.trim() !== '')
    .map((each) => each.trim());
}
