// Builds TLS contexts. Keys and certificates are validated one at a time, so that an error can name the unusable one.
// `node:tls` is loaded lazily, which saves memory in a broker without TLS.

import { createPrivateKey, constants, X509Certificate, type KeyObject } from 'node:crypto';
import type * as Tls from 'node:tls';
import type { ConnectionOptions, SecureContext, SecureContextOptions, TlsOptions } from 'node:tls';
import { assertDefined } from '../../core/assert.ts';
import {
  TlsError,
  type ClientTlsSettings,
  type ClientTlsContext,
  type ServerTlsSettings,
  type TlsContext,
  type TlsIdentity,
  type TlsSettings,
} from '../tls.ts';
import { loadsExtraCaCertificatesLazily, readExtraCaCertificates } from './extra-authorities.ts';

export function loadTlsModule(): typeof Tls {
  return process.getBuiltinModule('node:tls');
}

const pemCertificates = /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g;

export class NodeTlsContext implements TlsContext {
  readonly certificate: Uint8Array;
  readonly certificateEndsMs: number;
  readonly certificateHosts: readonly string[];
  readonly clientAuth: ServerTlsSettings['clientAuth'];
  readonly options: TlsOptions;
  /** The listener's own certificate, followed by any issuer certificates that were provided with it. */
  readonly #chain: readonly X509Certificate[];
  /** The trusted certificates, or null to use Node's default authorities. */
  readonly #trusted: readonly X509Certificate[] | null;

  /** Builds the server context. Throws TlsError if a key, certificate or cipher is unusable. */
  constructor(tls: ServerTlsSettings) {
    checkParts(tls);
    this.clientAuth = tls.clientAuth;
    this.options = {
      ...identityOptions(tls.identity),
      // Without client authentication, pass an empty list of certificate authorities, which avoids loading Node's
      // default list.
      ...(tls.clientAuth === 'none' ? { ca: [] } : authorityOptions(tls.trusted)),
      // As in Java, any trusted certificate can anchor a chain, not only a self-signed one.
      allowPartialTrustChain: true,
      requestCert: tls.clientAuth !== 'none',
      // With 'required', OpenSSL itself rejects a client that has no certificate, with a TLS alert. With 'requested',
      // TlsAcceptor verifies any presented certificate after the handshake.
      rejectUnauthorized: tls.clientAuth === 'required',
      ...versionsAndCiphers(tls),
      // Disable TLS renegotiation, which Kafka's SslTransportLayer does not support either.
      secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
    };
    secureContext(this.options, tls);
    this.#chain = certificatesOf(tls.identity.certificateChain, 'certificate');
    const leafCertificate = assertDefined(this.#chain[0], 'certificate of the listener');
    this.certificate = leafCertificate.raw;
    this.certificateEndsMs = Date.parse(leafCertificate.validTo);
    this.certificateHosts = leafCertificate.subjectAltName?.split(', ') ?? [];
    this.#trusted = tls.trusted === null ? null : certificatesOf(tls.trusted, 'trusted');
  }

  isTrustedBy(other: TlsContext): boolean {
    const trusted = other instanceof NodeTlsContext ? other.#trusted : null;
    if (trusted === null) return true;
    const nowMs = Date.now();
    let last = this.#chain[0];
    // Walk the issuer chain, starting at the listener's certificate. An expired certificate fails the check. The check
    // succeeds as soon as a certificate or its issuer is trusted. The depth limit guards against cycles.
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

/**
 * Returns the options that trust the authorities in `trusted`. If it is null, Node's bundled authorities and those in
 * `NODE_EXTRA_CA_CERTS` are trusted.
 */
function authorityOptions(trusted: string | null): Pick<SecureContextOptions, 'ca'> {
  if (trusted !== null) return { ca: trusted };
  return loadsExtraCaCertificatesLazily()
    ? { ca: [...loadTlsModule().rootCertificates, ...readExtraCaCertificates()] }
    : {};
}

function isSignedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

/**
 * The context for outgoing connections. It is created once, so that keys and authorities are not parsed for every
 * connection.
 */
export class NodeClientTlsContext implements ClientTlsContext {
  readonly side = 'client';
  readonly options: ConnectionOptions;

  /** Builds the client context. Throws TlsError if a key, certificate or cipher is unusable. */
  constructor(tls: ClientTlsSettings) {
    checkParts(tls);
    const context = secureContext(
      {
        ...identityOptions(tls.identity),
        ...authorityOptions(tls.trusted),
        allowPartialTrustChain: true,
        ...versionsAndCiphers(tls),
      },
      tls,
    );
    this.options = { secureContext: context, ...(tls.checksHost ? {} : { checkServerIdentity: () => undefined }) };
  }
}

type Tls = ServerTlsSettings | ClientTlsSettings;

function checkParts({ identity, trusted }: Tls): void {
  if (identity !== null) checkIdentity(identity);
  if (trusted !== null) certificatesOf(trusted, 'trusted');
}

/**
 * Creates the secure context. Throws a TlsError that names the part most likely at fault: the certificate, the trusted
 * certificates or the cipher list.
 */
function secureContext(options: SecureContextOptions, { identity, ciphers }: Tls): SecureContext {
  const { createSecureContext } = loadTlsModule();
  const createContext = (tried: SecureContextOptions, part: TlsError['part']): SecureContext => {
    try {
      return createSecureContext(tried);
    } catch (error) {
      throw new TlsError(part, tlsErrorMessage(error), error);
    }
  };
  if (identity !== null) {
    createContext({ ...identityOptions(identity), ca: [] }, 'certificate');
  }
  return createContext(options, ciphers === null ? 'trusted' : 'ciphers');
}

function identityOptions(identity: TlsIdentity | null): SecureContextOptions {
  if (identity === null) return {};
  const { certificateChain, privateKey, keyPassword } = identity;
  return { cert: certificateChain, key: privateKey, ...(keyPassword === null ? {} : { passphrase: keyPassword }) };
}

/**
 * Returns the TLS version and cipher options. If cipher suites are configured, a TLS version is disabled unless the
 * list has a suite for it. Without this rule, Node's default TLS 1.3 suites would stay enabled when only TLS 1.2 suites
 * are listed.
 */
function versionsAndCiphers({ oldestVersion, newestVersion, ciphers }: TlsSettings): SecureContextOptions {
  if (ciphers === null) return { minVersion: oldestVersion, maxVersion: newestVersion };
  const isNew = (name: string): boolean => name.startsWith('TLS_');
  const minVersion = ciphers.every(isNew) ? 'TLSv1.3' : oldestVersion;
  const maxVersion = ciphers.some(isNew) ? newestVersion : 'TLSv1.2';
  if (minVersion > maxVersion) throw new TlsError('ciphers', 'none of the suites belongs to an enabled TLS version');
  return { minVersion, maxVersion, ciphers: ciphers.join(':') };
}

function checkIdentity({ certificateChain, privateKey, keyPassword }: TlsIdentity): void {
  let key: KeyObject;
  try {
    key = createPrivateKey({ key: privateKey, ...(keyPassword === null ? {} : { passphrase: keyPassword }) });
  } catch (error) {
    throw new TlsError('key', tlsErrorMessage(error), error);
  }
  const [leafCertificate] = certificatesOf(certificateChain, 'certificate');
  if (leafCertificate?.checkPrivateKey(key) !== true) {
    throw new TlsError('certificate', 'the first certificate of the chain does not belong to the private key');
  }
}

function certificatesOf(pem: string, part: 'certificate' | 'trusted'): X509Certificate[] {
  const texts = pem.match(pemCertificates);
  if (texts === null) throw new TlsError(part, 'At least one certificate expected, but none found');
  try {
    return texts.map((text) => new X509Certificate(text));
  } catch (error) {
    throw new TlsError(part, tlsErrorMessage(error), error);
  }
}

/**
 * Extracts the readable reason from an OpenSSL error such as `…:error:0A00010B:SSL routines:ssl3_get_record:wrong
 * version number:…:350:`. Electron's BoringSSL writes the same reason as WRONG_VERSION_NUMBER.
 */
export function tlsErrorMessage(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { reason } = error as { reason?: unknown };
  const text = typeof reason === 'string' ? reason : errorLine.exec(error.message)?.[1];
  if (text === undefined) return error.message;
  return /^[A-Z0-9]+(_[A-Z0-9]+)+$/.test(text) ? text.toLowerCase().replaceAll('_', ' ') : text;
}

const errorLine = /\berror:[0-9a-f]+:[^:]*:[^:]*:([^:]+)/i;
