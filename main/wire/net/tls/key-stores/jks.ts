// Reads JKS, Java's default key store format before Java 9: a list of entries followed by a digest keyed with the
// password. Private keys are XORed with a stream of SHA-1 digests. That is weak, which is why keytool now writes PKCS
// #12.

import { createHash } from 'node:crypto';
import { WireReader } from '../../../protocol/wire-reader.ts';
import { parseDerElements } from '../der.ts';
import { KeyStoreError, type KeyStore, type StoredKey } from './stored.ts';

const magic = 0xfeed_feed;
const keyTag = 1;
const trustedTag = 2;
/** From this format version on, each certificate is preceded by its type. */
const certificateTypeVersionMin = 2;
const digestBytes = 20;
/** A constant that the JKS format includes in its integrity digest. */
const digestSalt = 'Mighty Aphrodite';

export function isJks(store: Buffer): boolean {
  return store.length >= 4 && store.readUInt32BE(0) === magic;
}

/**
 * Reads a JKS store. Throws KeyStoreError, DerError or ProtocolError if the store is invalid or the password is wrong.
 */
export function openJks(store: Buffer, password: string | null): KeyStore {
  const entriesEnd = store.length - digestBytes;
  if (password !== null) {
    const digest = sha1(secretOf(password), Buffer.from(digestSalt), store.subarray(0, entriesEnd));
    if (!digest.equals(store.subarray(entriesEnd))) {
      throw new KeyStoreError('Keystore was tampered with, or password was incorrect');
    }
  }
  const reader = new WireReader(store.subarray(4, entriesEnd));
  const version = reader.uint32();
  const keys: StoredKey[] = [];
  const trusted: Buffer[] = [];
  for (let left = reader.uint32(); left > 0; left--) {
    const tag = reader.uint32();
    // Skip the alias and the creation time.
    reader.take(reader.uint16());
    reader.take(8);
    if (tag === keyTag) {
      const encryptedKey = readBytes(reader);
      const chain = Array.from({ length: reader.uint32() }, () => readCertificate(reader, version));
      keys.push({ chain, privateKey: (keyPassword) => decryptKey(encryptedKey, keyPassword) });
    } else if (tag === trustedTag) trusted.push(readCertificate(reader, version));
    else throw new KeyStoreError(`Unrecognized keystore entry: ${tag}`);
  }
  return { keys, trusted };
}

function readCertificate(reader: WireReader, version: number): Buffer {
  if (version >= certificateTypeVersionMin) reader.take(reader.uint16());
  return readBytes(reader);
}

function readBytes(reader: WireReader): Buffer {
  const count = reader.uint32();
  const start = reader.take(count);
  return reader.buffer.subarray(start, start + count);
}

/**
 * Decrypts a JKS private key, which is protected by Sun's proprietary algorithm. The encrypted data consists of a salt,
 * the encrypted key and a SHA-1 checksum.
 */
function decryptKey(encryptedKey: Buffer, password: string): Buffer {
  const [info] = parseDerElements(encryptedKey);
  const [, data] = parseDerElements(info?.content);
  const content = data?.content ?? Buffer.alloc(0);
  const secret = secretOf(password);
  let stream = content.subarray(0, digestBytes);
  const key = Buffer.from(content.subarray(digestBytes, -digestBytes));
  for (let at = 0; at < key.length; at++) {
    if (at % digestBytes === 0) stream = sha1(secret, stream);
    key[at] = (key[at] ?? 0) ^ (stream[at % digestBytes] ?? 0);
  }
  if (!sha1(secret, key).equals(content.subarray(-digestBytes))) throw new KeyStoreError('Cannot recover key');
  return key;
}

function sha1(...parts: readonly Buffer[]): Buffer {
  const hash = createHash('sha1');
  for (const part of parts) hash.update(part);
  return hash.digest();
}

function secretOf(password: string): Buffer {
  return Buffer.from(password, 'utf16le').swap16();
}
