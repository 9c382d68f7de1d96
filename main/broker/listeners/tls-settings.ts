// Reads the TLS settings that a listener uses for both incoming and outgoing connections. Keys and certificates may be
// inline PEM, PEM files (KIP-651) or Java key stores. An unusable setting throws a StartupError that names it and
// suggests a fix.

import { openKeyStore, encodePem, listTrustedCertificates } from '../../wire/net/tls/key-stores/key-store.ts';
import { KeyStoreError, type KeyStore } from '../../wire/net/tls/key-stores/stored.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import type { TlsError, TlsIdentity, TlsSettings, TlsVersion } from '../../runtime/tls.ts';
import {
  readListenerSetting,
  listenerSettingName,
  readListenerPrefixedSetting,
  type NodeListener,
  type SettingSource,
} from './listener-config.ts';
import { StartupError } from '../startup-error.ts';
import { parseListSetting } from '../metadata/configs/config-definition.ts';

/**
 * Reads a listener's key and certificate, trusted certificates, TLS versions and cipher suites. Throws StartupError if
 * a setting is invalid.
 */
export function readTlsSettings(reader: ListenerSettingReader): TlsSettings & { readonly identity: TlsIdentity } {
  return {
    identity: readIdentity(reader),
    trusted: readTrustedCertificates(reader),
    ...versionsOf(reader),
    ciphers: ciphersOf(reader),
  };
}

/** Converts an error from the runtime's TLS implementation into a StartupError that names the responsible setting. */
export function toTlsStartupError(
  error: TlsError,
  reader: ListenerSettingReader,
  { identity }: { readonly identity: TlsIdentity },
): StartupError {
  const isFile = reader.text('ssl.keystore.location') !== null;
  const [setting, advice] = {
    key: [
      isFile ? 'ssl.keystore.location' : 'ssl.keystore.key',
      identity.keyPassword !== null ? 'check ssl.key.password' : 'provide a PKCS #8 key',
    ],
    certificate: [
      isFile ? 'ssl.keystore.location' : 'ssl.keystore.certificate.chain',
      'put the key’s certificate first, followed by its issuers',
    ],
    trusted: [
      reader.text('ssl.truststore.location') === null ? 'ssl.truststore.certificates' : 'ssl.truststore.location',
      'provide the CA certificates as PEM',
    ],
    ciphers: ['ssl.cipher.suites', 'remove it, or list TLS 1.2 and 1.3 suites by their Java names'],
  }[error.part] as [string, string];
  return new StartupError(`${reader.nameOf(setting)}: ${error.message}`, advice, error);
}

const privateKeyPattern = /-----BEGIN ([A-Z ]*)PRIVATE KEY-----[\s\S]+?-----END \1PRIVATE KEY-----/g;

function readIdentity(reader: ListenerSettingReader): TlsIdentity {
  const key = reader.text('ssl.keystore.key');
  const chain = reader.text('ssl.keystore.certificate.chain');
  const location = reader.text('ssl.keystore.location');
  const password = reader.text('ssl.keystore.password');
  if (key === null && chain === null && location === null) {
    reader.fail('ssl.keystore.location', 'is missing: the listener has no key', 'set it to a key store');
  }
  const type = storeType(reader, 'ssl.keystore');
  if (type !== 'PEM' && (key !== null || chain !== null)) {
    const message = `SSL private key can be specified only for PEM, but key store type is ${type}.`;
    reader.fail('ssl.keystore.type', message, 'set it to PEM');
  }
  if (type === 'PEM' && password !== null) {
    const message = 'SSL key store password cannot be specified with PEM format, only key password may be specified.';
    reader.fail('ssl.keystore.password', message, 'see ssl.key.password');
  }
  if (location !== null && (key !== null || chain !== null)) {
    const message = 'Both SSL key store location and separate private key are specified.';
    reader.fail('ssl.keystore.location', message, 'remove one of them');
  }
  if (location === null) {
    if (chain === null)
      reader.fail('ssl.keystore.certificate.chain', 'is missing, although a private key is set', 'set it');
    if (key === null) reader.fail('ssl.keystore.key', 'is missing, although a certificate chain is set', 'set it');
    return pemIdentity(reader, 'ssl.keystore.key', key, chain);
  }
  if (type === 'PEM') {
    const text = Buffer.from(reader.file('ssl.keystore.location')).toString('utf8');
    return pemIdentity(reader, 'ssl.keystore.location', text, text);
  }
  if (password === null) {
    const message = 'SSL key store is specified, but key store password is not specified.';
    reader.fail('ssl.keystore.password', message, 'set it');
  }
  return readStoredIdentity(reader, password);
}

/** Reads the first key in the key store. Its password is `ssl.key.password`, or else the store password. */
function readStoredIdentity(reader: ListenerSettingReader, storePassword: string): TlsIdentity {
  const [key] = readKeyStore(reader, 'ssl.keystore').keys;
  if (key === undefined) {
    reader.fail(
      'ssl.keystore.location',
      'contains no private key',
      'check with keytool -list that it is not a trust store',
    );
  }
  const certificateChain = key.chain.map((each) => encodePem('CERTIFICATE', each)).join('');
  try {
    const privateKey = encodePem('PRIVATE KEY', key.privateKey(reader.text('ssl.key.password') ?? storePassword));
    return { certificateChain, privateKey, keyPassword: null };
  } catch (error) {
    if (!(error instanceof KeyStoreError)) throw error;
    return reader.fail('ssl.keystore.location', error.message, 'see ssl.key.password');
  }
}

function readKeyStore(reader: ListenerSettingReader, store: 'ssl.keystore' | 'ssl.truststore'): KeyStore {
  const bytes = reader.file(`${store}.location`);
  try {
    return openKeyStore(bytes, reader.text(`${store}.password`));
  } catch (error) {
    if (!(error instanceof KeyStoreError)) throw error;
    return reader.fail(`${store}.location`, error.message, `see ${store}.password and ${store}.type`);
  }
}

function pemIdentity(
  reader: ListenerSettingReader,
  setting: string,
  keyText: string,
  certificateChain: string,
): TlsIdentity {
  const keyPassword = reader.text('ssl.key.password');
  const keys = [...keyText.matchAll(privateKeyPattern)];
  const [found] = keys;
  if (found === undefined)
    reader.fail(setting, 'No matching PRIVATE KEY entries in PEM', 'provide a private key in PKCS #8 format');
  if (keys.length > 1) reader.fail(setting, `Expected one private key, but found ${keys.length}`, 'keep only one key');
  const [privateKey, label = ''] = found;
  const isEncrypted = label === 'ENCRYPTED ';
  if (label !== '' && !isEncrypted) {
    const advice = 'convert it: openssl pkcs8 -topk8 -nocrypt -in key.pem -out key-pkcs8.pem';
    reader.fail(setting, `${label}PRIVATE KEY is not PKCS #8, the only form that Kafka reads`, advice);
  }
  if (isEncrypted && keyPassword === null) {
    reader.fail('ssl.key.password', 'is missing, and the private key is encrypted', 'set it');
  }
  if (!isEncrypted && keyPassword !== null) {
    reader.fail('ssl.key.password', 'is set, but the private key is not encrypted', 'remove it, as Kafka requires');
  }
  return { certificateChain, privateKey, keyPassword };
}

/**
 * Returns the trusted certificates as PEM, or null if no trust store is configured. Without a trust store, Node's
 * bundled authorities and those in `NODE_EXTRA_CA_CERTS` are trusted.
 */
function readTrustedCertificates(reader: ListenerSettingReader): string | null {
  const certificates = reader.text('ssl.truststore.certificates');
  const location = reader.text('ssl.truststore.location');
  const password = reader.text('ssl.truststore.password');
  if (certificates === null && location === null) {
    if (password === null) return null;
    const message = 'SSL trust store is not specified, but trust store password is specified.';
    reader.fail('ssl.truststore.location', message, 'set it, or remove the password');
  }
  const type = storeType(reader, 'ssl.truststore');
  if (type !== 'PEM') {
    if (certificates !== null) {
      const message = `SSL trust store certs can be specified only for PEM, but trust store type is ${type}.`;
      reader.fail('ssl.truststore.type', message, 'set it to PEM');
    }
    const trusted = listTrustedCertificates(readKeyStore(reader, 'ssl.truststore'));
    if (trusted.length > 0) return trusted.map((each) => encodePem('CERTIFICATE', each)).join('');
    const advice = 'add one with keytool -importcert; a PKCS12 store needs ssl.truststore.password';
    reader.fail('ssl.truststore.location', 'contains no trusted certificate', advice);
  }
  if (password !== null) {
    const message = 'SSL trust store password cannot be specified for PEM format.';
    reader.fail('ssl.truststore.password', message, 'remove it');
  }
  if (certificates !== null && location !== null) {
    const message = 'Both SSL trust store location and separate trust certificates are specified.';
    reader.fail('ssl.truststore.location', message, 'remove one of them');
  }
  return certificates ?? Buffer.from(reader.file('ssl.truststore.location')).toString('utf8');
}

/**
 * Returns the configured type of the key store or trust store, which defaults to JKS as in Kafka. JKS and PKCS12 are
 * interchangeable, as in Java: either type can read both file formats.
 */
function storeType(reader: ListenerSettingReader, store: 'ssl.keystore' | 'ssl.truststore'): 'PEM' | 'PKCS12' | 'JKS' {
  const setting = `${store}.type`;
  const type = reader.text(setting) ?? '';
  if (type === 'PEM') return type;
  const upperCaseType = type.toUpperCase();
  if (upperCaseType === 'PKCS12' || upperCaseType === 'JKS') return upperCaseType;
  const advice = 'convert it: keytool -importkeystore -srckeystore old -destkeystore new.p12 -deststoretype PKCS12';
  return reader.fail(setting, `${type} is not supported, only PEM, PKCS12 and JKS`, advice);
}

const versions: readonly TlsVersion[] = ['TLSv1.2', 'TLSv1.3'];
/** Protocol names that Java recognizes but disables. They are disabled here too. */
const oldVersions: readonly string[] = ['SSLv2Hello', 'SSLv3', 'TLSv1', 'TLSv1.1'];
/**
 * The accepted values of `ssl.protocol`. The setting is only validated; `ssl.enabled.protocols` selects the TLS
 * versions.
 */
const contextProtocols: readonly string[] = [...versions, ...oldVersions, 'TLS', 'SSL', 'SSLv2', 'Default'];

function versionsOf(reader: ListenerSettingReader): Pick<TlsSettings, 'oldestVersion' | 'newestVersion'> {
  const protocol = reader.text('ssl.protocol') ?? '';
  if (!contextProtocols.includes(protocol)) {
    reader.fail('ssl.protocol', `${protocol} SSLContext not available`, 'remove it, or set it to TLSv1.3');
  }
  const setting = 'ssl.enabled.protocols';
  const enabled = reader.list(setting);
  const unknown = enabled.find((name) => ![...versions, ...oldVersions].includes(name));
  if (unknown !== undefined) reader.fail(setting, `Unsupported protocol ${unknown}`, 'use TLSv1.2 and TLSv1.3');
  const served = enabled.length === 0 ? versions : versions.filter((version) => enabled.includes(version));
  const [oldestVersion] = served;
  if (oldestVersion === undefined) reader.fail(setting, 'lists only obsolete versions', 'add TLSv1.2 or TLSv1.3');
  return { oldestVersion, newestVersion: served.at(-1) ?? oldestVersion };
}

function ciphersOf(reader: ListenerSettingReader): string[] | null {
  const suites = reader.list('ssl.cipher.suites');
  return suites.length === 0 ? null : suites.map(openSslName);
}

/**
 * Converts a cipher suite name from Java's form to OpenSSL's, such as TLS_RSA_WITH_AES_128_GCM_SHA256 to
 * AES128-GCM-SHA256. TLS 1.3 suites have the same name in both.
 */
function openSslName(suite: string): string {
  const match = /^TLS_(\w+?)_WITH_(\w+)$/.exec(suite);
  if (match === null) return suite;
  const [, exchange = '', cipher = ''] = match;
  const short = cipher
    .replace(/_CBC_/, '_')
    .replace(/AES_(128|256)/, 'AES$1')
    .replace('CHACHA20_POLY1305_SHA256', 'CHACHA20_POLY1305');
  return `${exchange === 'RSA' ? '' : `${exchange}_`}${short}`.replaceAll('_', '-');
}

/** Reads the settings of one listener, preferring listener-specific values. */
export class ListenerSettingReader {
  readonly #settings: SettingSource;
  readonly #listener: NodeListener;
  readonly #disk: Disk;

  constructor(settings: SettingSource, listener: NodeListener, disk: Disk) {
    this.#settings = settings;
    this.#listener = listener;
    this.#disk = disk;
  }

  /** Returns the setting's value for this listener, or null if the setting is absent or empty. */
  text(setting: string): string | null {
    return readListenerSetting(this.#settings, this.#listener, setting) || null;
  }

  listenerSpecific(setting: string): string | null {
    return readListenerPrefixedSetting(this.#settings, this.#listener, setting) || null;
  }

  list(setting: string): string[] {
    return parseListSetting(this.text(setting) ?? '').filter((each) => each !== '');
  }

  file(setting: string): Uint8Array {
    try {
      return this.#disk.readFile(this.text(setting) ?? '');
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      throw new StartupError(
        `${this.nameOf(setting)}: ${error.message}`,
        'set it to a file that the broker can read',
        error,
      );
    }
  }

  /** Returns the setting's name as it was configured, with the listener prefix if it has one. */
  nameOf(setting: string): string {
    return this.listenerSpecific(setting) === null ? setting : listenerSettingName(this.#listener.name, setting);
  }

  fail(setting: string, message: string, advice: string): never {
    throw new StartupError(`${this.nameOf(setting)}: ${message}`, advice);
  }
}
