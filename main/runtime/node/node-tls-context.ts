// Keys and certificates of a node, checked one by one so that an error names what is wrong. OpenSSL's words follow
// ours; `node:tls` itself is loaded by the first that needs it: a broker without TLS stays as small as it was.

import { createPrivateKey, constants, X509Certificate, type KeyObject } from 'node:crypto';
import type * as Tls from 'node:tls';
import type { ConnectionOptions, SecureContext, SecureContextOptions, TlsOptions } from 'node:tls';
import { present } from '../../core/assert.ts';
import {
  TlsError,
  type ClientTls,
  type ClientTlsContext,
  type ServerTls,
  type TlsContext,
  type TlsIdentity,
  type TlsSettings,
} from '../tls.ts';

export function loadTls(): typeof Tls {
  return process.getBuiltinModule('node:tls');
}

const pemCertificates = /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g;

export class NodeTlsContext implements TlsContext {
  readonly certificate: Uint8Array;
  readonly certificateEndsMs: number;
  readonly certificateHosts: readonly string[];
  readonly clientAuth: ServerTls['clientAuth'];
  readonly options: TlsOptions;
  /** The own one first; those of the authorities above it, as far as they are known. */
  readonly #chain: readonly X509Certificate[];
  /** Null: whom the platform trusts. */
  readonly #trusted: readonly X509Certificate[] | null;

  /** Throws TlsError. */
  constructor(tls: ServerTls) {
    checkParts(tls);
    this.clientAuth = tls.clientAuth;
    this.options = {
      ...identityOptions(tls.identity),
      // Without clients to judge nobody is trusted, and the platform's authorities need not be read.
      ...(tls.clientAuth === 'none' ? { ca: [] } : tls.trusted === null ? {} : { ca: tls.trusted }),
      // As in Java, any certificate that is trusted ends a chain, not only one that signed itself.
      allowPartialTrustChain: true,
      requestCert: tls.clientAuth !== 'none',
      // OpenSSL then refuses whoever shows none with an alert. What 'requested' refuses is the listener's to see.
      rejectUnauthorized: tls.clientAuth === 'required',
      ...versionsAndCiphers(tls),
      // Nor does Kafka's SslTransportLayer renegotiate.
      secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
    };
    secureContext(this.options, tls);
    this.#chain = certificatesOf(tls.identity.certificateChain, 'certificate');
    const own = present(this.#chain[0], 'certificate of the listener');
    this.certificate = own.raw;
    this.certificateEndsMs = Date.parse(own.validTo);
    this.certificateHosts = own.subjectAltName?.split(', ') ?? [];
    this.#trusted = tls.trusted === null ? null : certificatesOf(tls.trusted, 'trusted');
  }

  isTrustedBy(other: TlsContext): boolean {
    const trusted = other instanceof NodeTlsContext ? other.#trusted : null;
    if (trusted === null) return true;
    const nowMs = Date.now();
    let last = this.#chain[0];
    // A chain is as long as it has certificates, each of which signs one.
    for (let depth = 0; last !== undefined && depth <= this.#chain.length; depth++) {
      if (Date.parse(last.validTo) < nowMs) return false;
      const signed = last;
      if (trusted.some((each) => each.fingerprint256 === signed.fingerprint256 || isSignedBy(signed, each)))
        return true;
      last = this.#chain.find((each) => each.fingerprint256 !== signed.fingerprint256 && isSignedBy(signed, each));
    }
    return false;
  }
}

function isSignedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

/** Of connections that this node opens. Made once: keys and authorities are not read again for each. */
export class NodeClientTlsContext implements ClientTlsContext {
  readonly side = 'client';
  readonly options: ConnectionOptions;

  /** Throws TlsError. */
  constructor(tls: ClientTls) {
    checkParts(tls);
    const context = secureContext(
      {
        ...identityOptions(tls.identity),
        ...(tls.trusted === null ? {} : { ca: tls.trusted }),
        allowPartialTrustChain: true,
        ...versionsAndCiphers(tls),
      },
      tls,
    );
    this.options = { secureContext: context, ...(tls.checksHost ? {} : { checkServerIdentity: () => undefined }) };
  }
}

type Tls = ServerTls | ClientTls;

function checkParts({ identity, trusted }: Tls): void {
  if (identity !== null) checkIdentity(identity);
  if (trusted !== null) certificatesOf(trusted, 'trusted');
}

/** Throws TlsError naming the part that can't be used. */
function secureContext(options: SecureContextOptions, { identity, ciphers }: Tls): SecureContext {
  const { createSecureContext } = loadTls();
  const made = (tried: SecureContextOptions, part: TlsError['part']): SecureContext => {
    try {
      return createSecureContext(tried);
    } catch (error) {
      throw new TlsError(part, messageOf(error), error);
    }
  };
  if (identity !== null) {
    made({ ...identityOptions(identity), ca: [] }, 'certificate');
  }
  return made(options, ciphers === null ? 'trusted' : 'ciphers');
}

function identityOptions(identity: TlsIdentity | null): SecureContextOptions {
  if (identity === null) return {};
  const { certificateChain, privateKey, keyPassword } = identity;
  return { cert: certificateChain, key: privateKey, ...(keyPassword === null ? {} : { passphrase: keyPassword }) };
}

/** Node offers its own suites of TLS 1.3 beside those that are listed unless that version is left out. */
function versionsAndCiphers({ oldestVersion, newestVersion, ciphers }: TlsSettings): SecureContextOptions {
  if (ciphers === null) return { minVersion: oldestVersion, maxVersion: newestVersion };
  const isNew = (name: string): boolean => name.startsWith('TLS_');
  const minVersion = ciphers.every(isNew) ? 'TLSv1.3' : oldestVersion;
  const maxVersion = ciphers.some(isNew) ? newestVersion : 'TLSv1.2';
  if (minVersion > maxVersion) throw new TlsError('ciphers', 'none of them belongs to a version that is enabled');
  return { minVersion, maxVersion, ciphers: ciphers.join(':') };
}

function checkIdentity({ certificateChain, privateKey, keyPassword }: TlsIdentity): void {
  let key: KeyObject;
  try {
    key = createPrivateKey({ key: privateKey, ...(keyPassword === null ? {} : { passphrase: keyPassword }) });
  } catch (error) {
    throw new TlsError('key', messageOf(error), error);
  }
  const [own] = certificatesOf(certificateChain, 'certificate');
  if (own?.checkPrivateKey(key) !== true) {
    throw new TlsError('certificate', 'the first certificate of the chain does not belong to the private key');
  }
}

function certificatesOf(pem: string, part: 'certificate' | 'trusted'): X509Certificate[] {
  const texts = pem.match(pemCertificates);
  if (texts === null) throw new TlsError(part, 'At least one certificate expected, but none found');
  try {
    return texts.map((text) => new X509Certificate(text));
  } catch (error) {
    throw new TlsError(part, messageOf(error), error);
  }
}

/**
 * OpenSSL's line is for programs: `…:error:0A00010B:SSL routines:ssl3_get_record:wrong version number:…:350:`. BoringSSL,
 * which Electron has, writes the same reason as WRONG_VERSION_NUMBER.
 */
export function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { reason } = error as { reason?: unknown };
  const text = typeof reason === 'string' ? reason : errorLine.exec(error.message)?.[1];
  if (text === undefined) return error.message;
  return /^[A-Z0-9]+(_[A-Z0-9]+)+$/.test(text) ? text.toLowerCase().replaceAll('_', ' ') : text;
}

const errorLine = /\berror:[0-9a-f]+:[^:]*:[^:]*:([^:]+)/i;
