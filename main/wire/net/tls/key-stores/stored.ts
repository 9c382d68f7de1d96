// The contents of a key store, independent of its format.

export type StoredKey = {
  /** The DER-encoded certificate chain, leaf first. */
  readonly chain: readonly Buffer[];
  /** Decrypts the key and returns it as DER-encoded PKCS #8. Throws KeyStoreError. */
  privateKey(password: string): Buffer;
};

export type KeyStore = {
  readonly keys: readonly StoredKey[];
  /** The DER-encoded trusted certificates, which have no key. */
  readonly trusted: readonly Buffer[];
};

/** The file is not a key store, or the password is wrong. Messages match Java's where it has an equivalent. */
export class KeyStoreError extends Error {
  override readonly name = 'KeyStoreError';
  constructor(message: string, cause?: unknown) {
    super(message, { cause });
  }
}
