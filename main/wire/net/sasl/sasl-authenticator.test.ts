// Tests SASL from the client's side: the responses in each state, Kafka's error messages, and session expiry.

import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../../core/assert.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import { encodeRequest, readResponseHeader } from '../../protocol/headers.ts';
import { apiVersionsApi } from '../../protocol/messages/api-versions.ts';
import { heartbeatApi } from '../../protocol/messages/heartbeat.ts';
import { metadataApi } from '../../protocol/messages/metadata.ts';
import { saslAuthenticateApi } from '../../protocol/messages/sasl-authenticate.ts';
import { saslHandshakeApi } from '../../protocol/messages/sasl-handshake.ts';
import type { Api, Encodable } from '../../protocol/schema.ts';
import { WireReader } from '../../protocol/wire-reader.ts';
import { SimulatedWorld } from '../../../runtime/simulated/simulated-world.ts';
import type { AuthenticatorDecision } from '../authentication.ts';
import type { RequestSource } from '../router.ts';
import { createPlainSaslMechanism } from './plain-mechanism.ts';
import { SaslAuthenticator } from './sasl-authenticator.ts';
import { hmac, deriveSaltedPassword, scramMechanisms, deriveServerKey, deriveStoredKey } from './scram-keys.ts';
import { createScramSaslMechanism } from './scram-mechanism.ts';

const sha256 = assertDefined(scramMechanisms[0], 'SCRAM-SHA-256');
/** The example exchange from RFC 7677. */
const rfc = {
  salt: Buffer.from('W22ZaJ0SNY7soEsUEjb6gQ==', 'base64'),
  nonce: '%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0',
  clientFirst: 'n,,n=user,r=rOprNGfwEbeRWgbNEkqO',
  serverFirst: 'r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096',
  clientFinal:
    'c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=',
  serverFinal: 'v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=',
};
const salted = deriveSaltedPassword(sha256, 'pencil', rfc.salt, 4096);
const credential = {
  salt: rfc.salt,
  iterations: 4096,
  storedKey: deriveStoredKey(sha256, salted),
  serverKey: deriveServerKey(sha256, salted),
};

class Client {
  readonly world = new SimulatedWorld({ seed: 1 });
  readonly source: RequestSource = {
    connectionId: '1',
    clientAddress: '127.0.0.1',
    principal: 'User:ANONYMOUS',
    clientSoftware: null,
  };
  readonly clock = this.world.runtimeFor(1).clock;
  readonly authenticator: SaslAuthenticator;

  constructor({ sessionMsMax = 0 } = {}) {
    const users = new Map([
      ['alice', 'secret'],
      ['bob', 'secret'],
    ]);
    this.authenticator = new SaslAuthenticator({
      clock: this.clock,
      mechanisms: [
        createPlainSaslMechanism({ users, sessionMsMax }),
        createScramSaslMechanism({
          mechanism: sha256,
          credentialOf: (user) => (user === 'user' ? credential : null),
          tokenOf: (id) => (id === 'token' ? { owner: 'bob', credential, endsMs: this.clock.wallMs() + 1000 } : null),
          nonce: () => rfc.nonce,
          sessionMsMax,
        }),
      ],
    });
  }

  send<Q, P>(api: Api<Q, P>, version: number, body: Encodable<Q>): { step: AuthenticatorDecision; response: P | null } {
    const frame = encodeRequest(api, version, { correlationId: 7, clientId: 'c' }, body).chunks;
    const step = this.authenticator.handleFrame(Buffer.concat(frame).subarray(4), this.source);
    const encodedResponse = step.kind === 'serve' ? null : step.response;
    if (encodedResponse === null) return { step, response: null };
    const reader = new WireReader(Buffer.concat(encodedResponse.chunks).subarray(4));
    expect(readResponseHeader(reader, api as Api, version).correlationId).toBe(7);
    return { step, response: api.response.decode(reader, version) };
  }

  handshake(mechanism: string, version = 1) {
    return this.send(saslHandshakeApi, version, { mechanism });
  }

  token(text: string, version = 2) {
    return this.send(saslAuthenticateApi, version, { authBytes: Buffer.from(text) });
  }

  heartbeat() {
    return this.send(heartbeatApi, 4, { groupId: 'g', memberId: 'm' });
  }

  /** Sends a raw token, as clients do after SaslHandshake version 0. */
  bare(text: string): AuthenticatorDecision {
    return this.authenticator.handleFrame(Buffer.from(text), this.source);
  }
}

const mechanisms = ['PLAIN', 'SCRAM-SHA-256'];
const refused = (isDelayed: boolean) => expect.objectContaining({ kind: 'refuse', isDelayed });

describe('SaslAuthenticator states', () => {
  it('serves all requests after ApiVersions, SaslHandshake and SaslAuthenticate', () => {
    const client = new Client();
    expect(client.send(apiVersionsApi, 3, {}).step).toEqual({ kind: 'serve' });
    expect(client.handshake('PLAIN').response).toMatchObject({ errorCode: ErrorCode.NONE, mechanisms });
    expect(client.source.principal).toBe('User:ANONYMOUS');
    const { response } = client.token('\0alice\0secret');
    expect(response).toMatchObject({ errorCode: ErrorCode.NONE, errorMessage: '', sessionLifetimeMs: 0 });
    expect(client.source.principal).toBe('User:alice');
    expect(client.heartbeat().step).toEqual({ kind: 'serve' });
    // The session has no expiry, so a second SaslHandshake does not start re-authentication. It goes to the normal
    // request handler, which returns ILLEGAL_SASL_STATE.
    expect(client.handshake('PLAIN').step).toEqual({ kind: 'serve' });
  });

  it('allows a second ApiVersions request only if the first had an unsupported version', () => {
    const client = new Client();
    const future = Buffer.concat(encodeRequest(apiVersionsApi, 4, { correlationId: 7, clientId: 'c' }, {}).chunks);
    future.writeInt16BE(99, 6);
    expect(client.authenticator.handleFrame(future.subarray(4), client.source)).toEqual({ kind: 'serve' });
    expect(client.send(apiVersionsApi, 3, {}).step).toEqual({ kind: 'serve' });
    expect(client.send(apiVersionsApi, 3, {}).step).toEqual(refused(false));
  });

  it('closes the connection without a response if the first request is not ApiVersions or SaslHandshake', () => {
    const { step, response } = new Client().send(metadataApi, 12, { topics: [] });
    expect(step).toEqual(refused(false));
    expect(response).toBe(null);
    expect(new Client().token('\0alice\0secret').step).toEqual(refused(false));
    expect(new Client().bare('GET / HTTP/1.1\r\n')).toEqual(refused(false));
  });

  it('rejects other requests during the login, returning ILLEGAL_SASL_STATE only if the response has a top-level error code', () => {
    const client = new Client();
    client.handshake('PLAIN');
    const { step, response } = client.heartbeat();
    expect(step).toEqual(refused(true));
    expect(response).toMatchObject({ errorCode: ErrorCode.ILLEGAL_SASL_STATE });
    const other = new Client();
    other.handshake('PLAIN');
    expect(other.send(metadataApi, 12, { topics: [] }).response).toBe(null);
  });

  it('rejects a disabled mechanism and lists the enabled ones', () => {
    const { step, response } = new Client().handshake('GSSAPI');
    expect(step).toEqual(refused(true));
    expect(response).toMatchObject({ errorCode: ErrorCode.UNSUPPORTED_SASL_MECHANISM, mechanisms });
  });

  it('accepts raw tokens after SaslHandshake version 0 and sends no response on failure', () => {
    const client = new Client();
    client.handshake('SCRAM-SHA-256', 0);
    const text = (step: AuthenticatorDecision) =>
      step.kind === 'respond' ? Buffer.concat(step.response.chunks).subarray(4).toString() : step;
    expect(text(client.bare(rfc.clientFirst))).toBe(rfc.serverFirst);
    expect(text(client.bare(rfc.clientFinal))).toBe(rfc.serverFinal);
    expect(client.source.principal).toBe('User:user');
    const other = new Client();
    other.handshake('PLAIN', 0);
    expect(other.bare('\0alice\0wrong')).toMatchObject({ kind: 'refuse', response: null });
  });
});

describe('PLAIN', () => {
  it.each([
    ['\0alice\0wrong', 'Authentication failed: Invalid username or password'],
    ['\0nobody\0secret', 'Authentication failed: Invalid username or password'],
    ['\0\0secret', 'Authentication failed: username not specified'],
    ['\0alice\0', 'Authentication failed: password not specified'],
    ['alice\0secret', 'Invalid SASL/PLAIN response: expected 3 tokens, got 2'],
    ['\0alice\0secret\0more\0still', 'Invalid SASL/PLAIN response: expected 3 tokens, got 4'],
    [
      'bob\0alice\0secret',
      'Authentication failed: Client requested an authorization id that is different from username',
    ],
  ])('rejects %j with Kafka’s error message', (token, errorMessage) => {
    const client = new Client();
    client.handshake('PLAIN');
    const { step, response } = client.token(token);
    expect(step).toEqual(refused(true));
    expect(response).toMatchObject({ errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED, errorMessage });
    expect(client.authenticator.isAuthenticated).toBe(false);
  });

  it('accepts an authorization id equal to the user name', () => {
    const client = new Client();
    client.handshake('PLAIN');
    client.token('alice\0alice\0secret');
    expect(client.source.principal).toBe('User:alice');
  });
});

describe('SCRAM', () => {
  it('reproduces the RFC 7677 example byte for byte', () => {
    const client = new Client();
    client.handshake('SCRAM-SHA-256');
    expect(client.token(rfc.clientFirst).response?.authBytes.toString()).toBe(rfc.serverFirst);
    expect(client.authenticator.isAuthenticated).toBe(false);
    expect(client.token(rfc.clientFinal).response?.authBytes.toString()).toBe(rfc.serverFinal);
    expect(client.source.principal).toBe('User:user');
  });

  it("a delegation token logs in as the token's owner, and the session ends when the token expires", () => {
    const client = new Client();
    client.handshake('SCRAM-SHA-256');
    const bare = 'n=token,r=rOprNGfwEbeRWgbNEkqO,tokenauth=true';
    const serverFirst = client.token(`n,,${bare}`).response?.authBytes.toString() ?? '';
    const unproved = `c=biws,r=${rfc.serverFirst.slice(2).split(',')[0] ?? ''}`;
    const signature = hmac(sha256, credential.storedKey, `${bare},${serverFirst},${unproved}`);
    const clientKey = hmac(sha256, salted, 'Client Key');
    const proof = Buffer.from(clientKey.map((byte, index) => byte ^ (signature[index] ?? 0))).toString('base64');
    const { response } = client.token(`${unproved},p=${proof}`);
    expect(response).toMatchObject({ errorCode: 0, sessionLifetimeMs: 1000 });
    expect(client.source).toMatchObject({ principal: 'User:bob', isByToken: true });
  });

  const generic =
    'Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-256';
  it.each([
    ['an unknown user', 'n,,n=nobody,r=abc', null, generic],
    ['a malformed first message', 'hello', null, generic],
    ['channel binding', 'p=tls-unique,,n=user,r=abc', null, generic],
    ['an unknown delegation token', 'n,,n=user,r=abc,tokenauth=true', null, generic],
    ['a delegation token without tokenauth', 'n,,n=token,r=abc', null, generic],
    [
      'the authorization id of another user',
      'n,a=alice,n=user,r=abc',
      null,
      'Authentication failed: Client requested an authorization id that is different from username',
    ],
    ['a wrong proof', rfc.clientFirst, rfc.clientFinal.replace('p=dHzb', 'p=AHzb'), generic],
    ['a short proof', rfc.clientFirst, rfc.clientFinal.replace(/p=.*/, 'p=AAAA'), generic],
    ['a changed nonce', rfc.clientFirst, rfc.clientFinal.replace('$k0', '$k1'), generic],
    ['a malformed final message', rfc.clientFirst, 'c=biws', generic],
  ])('rejects %s with Kafka’s error message', (_name, first, final, errorMessage) => {
    const client = new Client();
    client.handshake('SCRAM-SHA-256');
    const last = final === null ? client.token(first) : (client.token(first), client.token(final));
    expect(last.step).toEqual(refused(true));
    expect(last.response).toMatchObject({ errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED, errorMessage });
    expect(client.authenticator.isAuthenticated).toBe(false);
  });
});

describe('re-authentication (KIP-368)', () => {
  async function loggedInClient(): Promise<Client> {
    const client = new Client({ sessionMsMax: 5000 });
    client.handshake('PLAIN');
    expect(client.token('\0alice\0secret').response?.sessionLifetimeMs).toBe(5000);
    await client.world.runFor(4000);
    return client;
  }

  it('keeps serving a client that re-authenticates before its session expires', async () => {
    const client = await loggedInClient();
    expect(client.handshake('PLAIN').step.kind).toBe('respond');
    expect(client.token('\0alice\0secret').response).toMatchObject({ errorCode: 0, sessionLifetimeMs: 5000 });
    await client.world.runFor(4000);
    expect(client.heartbeat().step).toEqual({ kind: 'serve' });
  });

  it('closes the connection at the first request after the session expires', async () => {
    const client = await loggedInClient();
    expect(client.heartbeat().step).toEqual({ kind: 'serve' });
    await client.world.runFor(1000);
    expect(client.heartbeat().step).toEqual(refused(false));
  });

  it('rejects a change of principal', async () => {
    const client = await loggedInClient();
    client.handshake('PLAIN');
    const { step, response } = client.token('\0bob\0secret');
    expect(step).toEqual(refused(true));
    expect(response?.errorMessage).toBe('Cannot change principals during re-authentication from User.alice: User.bob');
    expect(client.source.principal).toBe('User:alice');
  });

  it('re-authentication with a different mechanism passes SaslHandshake but fails at SaslAuthenticate, as in Kafka', async () => {
    const client = await loggedInClient();
    expect(client.handshake('SCRAM-SHA-256').response?.errorCode).toBe(ErrorCode.NONE);
    expect(client.token(rfc.clientFirst).step).toMatchObject({
      kind: 'refuse',
      response: null,
      message:
        "SASL mechanism 'SCRAM-SHA-256' requested by client is not supported for re-authentication of mechanism 'PLAIN'",
    });
  });

  it('does not start another re-authentication within one second of the previous one', async () => {
    const client = await loggedInClient();
    client.handshake('PLAIN');
    client.token('\0alice\0secret');
    expect(client.handshake('PLAIN').step).toEqual({ kind: 'serve' });
    await client.world.runFor(1000);
    expect(client.handshake('PLAIN').step.kind).toBe('respond');
  });
});
