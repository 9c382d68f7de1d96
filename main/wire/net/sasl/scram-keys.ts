// The cryptography of SCRAM (RFC 5802, RFC 7677), matching Kafka's ScramFormatter. It derives keys from passwords and
// computes proofs and signatures. All functions are deterministic, because the caller supplies the salts and nonces.

import { createHash, createHmac, pbkdf2Sync, timingSafeEqual } from 'node:crypto';

export type ScramMechanism = {
  /** The mechanism's name in SaslHandshake. */
  readonly name: string;
  /** The mechanism's number in the metadata log and the admin APIs. */
  readonly type: number;
  /** The name of the hash function in Node. */
  readonly hash: 'sha256' | 'sha512';
  readonly iterationsMin: number;
};

export const scramMechanisms: readonly ScramMechanism[] = [
  { name: 'SCRAM-SHA-256', type: 1, hash: 'sha256', iterationsMin: 4096 },
  { name: 'SCRAM-SHA-512', type: 2, hash: 'sha512', iterationsMin: 4096 },
];

export function scramMechanismOfType(type: number): ScramMechanism | null {
  return scramMechanisms.find((each) => each.type === type) ?? null;
}

export function findScramMechanism(name: string): ScramMechanism | null {
  return scramMechanisms.find((each) => each.name === name) ?? null;
}

/** The highest iteration count that Kafka's ScramControlManager accepts. */
export const scramIterationsMax = 16_384;

/** The server's stored form of a password. It is enough to verify a client's proof but not to forge one. */
export type ScramCredential = {
  readonly salt: Buffer;
  readonly storedKey: Buffer;
  readonly serverKey: Buffer;
  readonly iterations: number;
};

export function hmac({ hash }: ScramMechanism, key: Uint8Array, text: string): Buffer {
  return createHmac(hash, key).update(text, 'utf8').digest();
}

function digest({ hash }: ScramMechanism, bytes: Uint8Array): Buffer {
  return createHash(hash).update(bytes).digest();
}

/** Derives the salted password. Clients compute it to log in, and admin clients send it in place of the password. */
export function deriveSaltedPassword(
  { hash }: ScramMechanism,
  password: string,
  salt: Uint8Array,
  iterations: number,
): Buffer {
  const keyBytes = hash === 'sha256' ? 32 : 64;
  return pbkdf2Sync(Buffer.from(password, 'utf8'), salt, iterations, keyBytes, hash);
}

/** The HMAC-SHA-512 of a delegation token's id, which serves as the token's password (KIP-48). */
export function computeDelegationTokenHmac(secret: string, tokenId: string): Buffer {
  return createHmac('sha512', secret).update(tokenId, 'utf8').digest();
}

/** Derives a stored credential from a password, using the mechanism's minimum iteration count. */
export function deriveScramCredential(mechanism: ScramMechanism, password: string, salt: Buffer): ScramCredential {
  const iterations = mechanism.iterationsMin;
  const salted = deriveSaltedPassword(mechanism, password, salt, iterations);
  return {
    salt,
    storedKey: deriveStoredKey(mechanism, salted),
    serverKey: deriveServerKey(mechanism, salted),
    iterations,
  };
}

/** Whether a credential exists and was derived from the password. */
export function matchesScramCredential(
  mechanism: ScramMechanism,
  password: string,
  credential: { readonly salt: Uint8Array; readonly storedKey: Uint8Array; readonly iterations: number } | undefined,
): boolean {
  if (credential === undefined) return false;
  const salted = deriveSaltedPassword(mechanism, password, credential.salt, credential.iterations);
  return equalsInConstantTime(deriveStoredKey(mechanism, salted), credential.storedKey);
}

export function deriveStoredKey(mechanism: ScramMechanism, salted: Uint8Array): Buffer {
  return digest(mechanism, hmac(mechanism, salted, 'Client Key'));
}

export function deriveServerKey(mechanism: ScramMechanism, salted: Uint8Array): Buffer {
  return hmac(mechanism, salted, 'Server Key');
}

/**
 * Recovers SCRAM's StoredKey from a client's proof. The result equals the server's StoredKey only if the client knows
 * the password. Returns null if the proof has the wrong length.
 */
export function recoverStoredKeyFromProof(
  mechanism: ScramMechanism,
  clientSignature: Buffer,
  proof: Buffer,
): Buffer | null {
  if (proof.length !== clientSignature.length) return null;
  return digest(mechanism, xor(clientSignature, proof));
}

/** Computes the ClientProof (RFC 5802), which the client sends instead of the password. */
export function computeClientProof(mechanism: ScramMechanism, salted: Uint8Array, authMessage: string): Buffer {
  const clientKey = hmac(mechanism, salted, 'Client Key');
  return xor(clientKey, hmac(mechanism, digest(mechanism, clientKey), authMessage));
}

function xor(one: Buffer, other: Buffer): Buffer {
  return Buffer.from(one.map((byte, index) => byte ^ (other[index] ?? 0)));
}

/** Compares in constant time, so that response times do not reveal how much of a secret was correct. */
export function equalsInConstantTime(one: Uint8Array, other: Uint8Array): boolean {
  const [first, second] = [one, other].map((each) => createHash('sha256').update(each).digest());
  return first !== undefined && second !== undefined && timingSafeEqual(first, second);
}
