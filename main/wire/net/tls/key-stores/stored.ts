// The contents of a key store, independent of its format.

export type StoredKey = {
  /** The DER-encoded certificate chain, leaf first. */
  readonly chain: readonly Buffer[];
  /** Decrypts the private key and returns it as DER-encoded PKCS #8. Throws KeyStoreError if the password is wrong. */
  privateKey(password: string): Buffer;
};

export type KeyStore = {
  readonly keys: readonly StoredKey[];
  /** The DER-encoded certificates that the store marks as trusted. */
  readonly trusted: readonly Buffer[];
};

/** Thrown when a key store cannot be read, for example because it is malformed or the password is wrong. */
export class KeyStoreError extends Error {
  override readonly name = 'KeyStoreError';
  constructor(message: string, cause?: unknown) {
    super(message, { cause });
  }
}
