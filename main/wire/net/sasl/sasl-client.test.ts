// Tests the SCRAM client against the real server side, and against a server that does not know the password.

import { describe, expect, test } from 'vitest';
import { ScramLogin } from './sasl-client.ts';
import { deriveSaltedPassword, scramMechanisms, deriveServerKey, deriveStoredKey } from './scram-keys.ts';
import { createScramSaslMechanism } from './scram-mechanism.ts';

const salt = Buffer.from('a salt of some length');

describe.each(scramMechanisms)('$name', (mechanism) => {
  const keys = (password: string) => {
    const salted = deriveSaltedPassword(mechanism, password, salt, 4096);
    return {
      salt,
      iterations: 4096,
      storedKey: deriveStoredKey(mechanism, salted),
      serverKey: deriveServerKey(mechanism, salted),
    };
  };
  const server = (user: string, password: string) =>
    createScramSaslMechanism({
      mechanism,
      credentialOf: (name) => (name === user ? keys(password) : null),
      tokenOf: () => null,
      nonce: () => 'server-part',
      sessionMsMax: 0,
    }).begin();

  test('authenticates both sides when the user name contains separator characters', () => {
    const login = new ScramLogin(mechanism, 'a,b=c', 'secret', 'client-part');
    const exchange = server('a,b=c', 'secret');
    const challenge = exchange.evaluate(Buffer.from(login.clientFirstMessage)).token.toString();
    const { token, user } = exchange.evaluate(Buffer.from(login.respondTo(challenge)));
    expect(user).toBe('a,b=c');
    expect(() => login.verify(token.toString())).not.toThrow();
  });

  test('the server rejects a wrong password', () => {
    const login = new ScramLogin(mechanism, 'alice', 'wrong', 'client-part');
    const exchange = server('alice', 'secret');
    const challenge = exchange.evaluate(Buffer.from(login.clientFirstMessage)).token.toString();
    expect(() => exchange.evaluate(Buffer.from(login.respondTo(challenge)))).toThrow('Invalid client credentials');
  });

  test('the client rejects a forged server signature', () => {
    const login = new ScramLogin(mechanism, 'alice', 'secret', 'client-part');
    const first = `r=client-partX,s=${salt.toString('base64')},i=4096`;
    login.respondTo(first);
    expect(() => login.verify(`v=${Buffer.from('made up').toString('base64')}`)).toThrow('did not prove');
  });

  test.each([
    ['from a different login', `r=other-nonce,s=${salt.toString('base64')},i=4096`],
    ['without a server nonce', `r=client-part,s=${salt.toString('base64')},i=4096`],
    ['with too few iterations', `r=client-partX,s=${salt.toString('base64')},i=1`],
    ['with too many iterations', `r=client-partX,s=${salt.toString('base64')},i=999999999`],
  ])('the client rejects a challenge %s', (_, challenge) => {
    expect(() => new ScramLogin(mechanism, 'alice', 'secret', 'client-part').respondTo(challenge)).toThrow(
      'did not prove',
    );
  });
});
