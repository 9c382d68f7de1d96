// Tests the validation of unsecured and signed OAUTHBEARER tokens.

import { createSign, generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import {
  readSignedToken,
  readUnsecuredToken,
  parseJwks,
  type SignedTokenRules,
  type UnsecuredTokenRules,
} from './web-token.ts';

const nowMs = 1_700_000_000_000;
const nowSeconds = nowMs / 1000;
const part = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url');
const claims = { sub: 'alice', iat: nowSeconds - 10, exp: nowSeconds + 600, scope: ['read', 'write'] };

describe('readUnsecuredToken', () => {
  const rules: UnsecuredTokenRules = { principalClaim: 'sub', scopeClaim: 'scope', requiredScope: [], clockSkewMs: 0 };
  const token = (changes: object = {}, header: object = { alg: 'none' }): string =>
    `${part(header)}.${part({ ...claims, ...changes })}.`;
  const read = (text: string, changes: Partial<UnsecuredTokenRules> = {}) =>
    readUnsecuredToken(text, { ...rules, ...changes }, nowMs);

  it('returns the principal and expiry time of a valid token', () => {
    expect(read(token())).toEqual({ user: 'alice', endsMs: nowMs + 600_000 });
    expect(read(token({ email: 'a@b' }), { principalClaim: 'email' }).user).toBe('a@b');
    expect(read(token(), { requiredScope: ['write'] }).user).toBe('alice');
    expect(read(token({ exp: nowSeconds - 1 }), { clockSkewMs: 3000 }).user).toBe('alice');
  });

  it.each([
    [token({ exp: nowSeconds }), /expired/],
    [token({ exp: undefined }), /No expiration time/],
    [token({ exp: 'soon' }), /not a number/],
    [token({ iat: nowSeconds + 60 }), /future/],
    [token({ sub: ' ' }), /No principal name/],
    [token({}, { alg: 'HS256' }), /'none'/],
    [`${token()}c2ln`, /must not contain a digital signature/],
    ['a.b', /three parts/],
    ['x.y.', /malformed JSON/],
  ])('rejects the invalid token %s', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });

  it('rejects a token that lacks a required scope and reports the required scopes', () => {
    expect(() => read(token(), { requiredScope: ['read', 'admin'] })).toThrow(
      expect.objectContaining({ scope: '[read, admin]' }) as Error,
    );
  });
});

describe('readSignedToken', () => {
  const rsa = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const curve = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const edwards = generateKeyPairSync('ed25519');
  const jwk = (key: KeyObject, kid: string, overrides: object = {}) => ({
    ...key.export({ format: 'jwk' }),
    kid,
    ...overrides,
  });
  const keys = parseJwks(
    JSON.stringify({
      keys: [
        jwk(rsa.publicKey, 'one'),
        jwk(curve.publicKey, 'two', { alg: 'ES256', use: 'sig' }),
        jwk(edwards.publicKey, 'three'),
        { kty: 'oct', k: 'c2VjcmV0', kid: 'secret' },
        { kty: 'RSA', kid: 'broken' },
      ],
    }),
  );
  const rules: SignedTokenRules = { subjectClaim: 'sub', audiences: [], issuer: null, clockSkewMs: 30_000 };
  const read = (text: string, changes: Partial<SignedTokenRules> = {}) =>
    readSignedToken(text, keys, { ...rules, ...changes }, nowMs);

  function token(changes: object = {}, header: object = { alg: 'RS256', kid: 'one' }): string {
    const text = `${part(header)}.${part({ ...claims, ...changes })}`;
    return `${text}.${createSign('sha256').update(text).sign(rsa.privateKey, 'base64url')}`;
  }

  it("accepts a signature from any key in the issuer's key set", () => {
    expect(read(token())).toEqual({ user: 'alice', endsMs: nowMs + 600_000 });
    expect(read(token({}, { alg: 'RS256' })).user).toBe('alice');
    const byCurve = `${part({ alg: 'ES256', kid: 'two' })}.${part(claims)}`;
    const key = { key: curve.privateKey, dsaEncoding: 'ieee-p1363' } as const;
    expect(read(`${byCurve}.${sign('sha256', Buffer.from(byCurve), key).toString('base64url')}`).user).toBe('alice');
    const byEdwards = `${part({ alg: 'EdDSA', kid: 'three' })}.${part(claims)}`;
    const signature = sign(null, Buffer.from(byEdwards), edwards.privateKey).toString('base64url');
    expect(read(`${byEdwards}.${signature}`).user).toBe('alice');
  });

  it('enforces the expected audience and issuer', () => {
    const wanted = { audiences: ['kafka'], issuer: 'https://issuer' };
    expect(read(token({ aud: ['kafka', 'x'], iss: 'https://issuer' }), wanted).user).toBe('alice');
    expect(() => read(token({ iss: 'https://issuer' }), wanted)).toThrow(/audience is missing/);
    expect(() => read(token({ aud: 'kafka', iss: 'https://other' }), wanted)).toThrow(/not issued by/);
    expect(() => read(token({ aud: 'kafka' }))).toThrow(/see sasl.oauthbearer.expected.audience/);
  });

  it.each([
    [
      'a changed claim',
      () => token().replace(/\.[^.]+\./, `.${part({ ...claims, sub: 'root' })}.`),
      /signature is wrong/,
    ],
    ['no signature', () => `${part({ alg: 'none' })}.${part(claims)}.`, /signed with none/],
    ['a shared-secret algorithm', () => token({}, { alg: 'HS256', kid: 'secret' }), /HS256, which is not supported/],
    ['an unknown key', () => token({}, { alg: 'RS256', kid: 'new' }), /not among the issuer's/],
    ['a key of the wrong type', () => token({}, { alg: 'RS256', kid: 'two' }), /not among the issuer's/],
    ['an expiry time in the past', () => token({ exp: nowSeconds - 31 }), /expired/],
    ['a not-before time in the future', () => token({ nbf: nowSeconds + 31 }), /not valid yet/],
    ['an invalid subject', () => token({ sub: 7 }), /no subject/],
    ['no time of issue', () => token({ iat: undefined }), /iat/],
  ])('rejects a token with %s', (_, make, message) => {
    expect(() => read(make())).toThrow(message);
  });

  it('parseJwks rejects a malformed key set and skips unusable keys', () => {
    expect(() => parseJwks('[]')).toThrow(/malformed JSON/);
    expect(() => parseJwks('{}')).toThrow(/no keys/);
    expect(keys.map(({ id }) => id)).toEqual(['one', 'two', 'three']);
  });
});
