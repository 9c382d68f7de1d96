// Manages a cluster's TLS files: its own CA, one file for the brokers, and one per client. Broker and client files
// contain a key followed by its certificate chain, as Kafka's PEM stores expect. librdkafka, Node and Go use the same
// file for both key and certificate. Only the owner can read the files.

import { errorMessage } from '../../core/error-message.ts';
import type { Clock, Disk } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { brokerCertificateSubject } from './secured-access.ts';
import type { Certificate, CertificateDetails, ValidityPeriod } from './certificates.ts';

/** The TLS files in `DIR/highwater/tls`, or in the directory given to `highwater certs`. */
export class TlsDirectory {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /** The CA certificate that clients must trust. */
  get authorityFile(): string {
    return `${this.path}/ca.pem`;
  }

  get authorityKeyFile(): string {
    return `${this.path}/ca-key.pem`;
  }

  /** Whether the directory contains a CA certificate and its key. */
  isFilled(disk: Disk): boolean {
    return disk.exists(this.authorityFile) && disk.exists(this.authorityKeyFile);
  }

  get brokerFile(): string {
    return `${this.path}/broker.pem`;
  }

  clientFile(name: string): string {
    return `${this.path}/client-${name}.pem`;
  }
}

/** The name of the client for which a certificate is always generated. */
export const defaultCertificateClient = 'client';
export const defaultCertificateHosts: readonly string[] = ['localhost', '127.0.0.1', '::1'];

const dayMs = 86_400_000;
const authorityDays = 3650;
/** The lifetime of a generated certificate. Browsers and Apple platforms accept at most 398 days. */
const certificateDays = 397;
/** A certificate that expires within this many days is reported by `status` and renewed at the next start. */
export const certificateRenewalDays = 30;
/** Certificates are backdated because client clocks may be behind. */
const backdatedMs = 3_600_000;

export type CertificateSetupOptions = {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly directory: TlsDirectory;
  /** Hosts for the broker certificate, in addition to the defaults and those that it already covers. */
  readonly hosts?: readonly string[];
  readonly clients?: readonly string[];
};

export type CertificateSetupResult = {
  /**
   * `made` means that a new CA and new certificates were created, `renewed` that the existing CA issued new
   * certificates, and `kept` that nothing had to change.
   */
  readonly outcome: 'made' | 'renewed' | 'kept';
  readonly brokerEndsMs: number;
};

/**
 * Creates missing certificates and renews expiring ones. The CA is replaced only if it is expiring too, so that clients
 * can keep their trust stores.
 */
export async function ensureCertificates(options: CertificateSetupOptions): Promise<CertificateSetupResult> {
  const { disk, clock, directory } = options;
  // Check only that the CA certificate exists. The CA key is needed only for signing, and users may store it elsewhere.
  if (!disk.exists(directory.authorityFile)) return await createCertificates(options);
  const certificates = await import('./certificates.ts');
  const soonMs = clock.wallMs() + certificateRenewalDays * dayMs;
  if (readCertificateDetails(disk, directory.authorityFile, certificates.readCertificate).endsMs < soonMs) {
    return await createCertificates(options);
  }
  const broker = disk.exists(directory.brokerFile)
    ? readCertificateDetails(disk, directory.brokerFile, certificates.readCertificate)
    : null;
  const files = [directory.brokerFile, directory.clientFile(defaultCertificateClient)];
  const mustRenew = files.some(
    (file) => !disk.exists(file) || readCertificateDetails(disk, file, certificates.readCertificate).endsMs < soonMs,
  );
  const hasHosts = (options.hosts ?? []).every((host) => broker?.hosts.includes(host.toLowerCase()) === true);
  if (broker !== null && hasHosts && !mustRenew) return { outcome: 'kept', brokerEndsMs: broker.endsMs };
  const hosts = [...(broker?.hosts ?? []), ...(options.hosts ?? [])];
  const brokerEndsMs = await issueAll({ ...options, hosts }, authorityOf(disk, directory));
  return { outcome: 'renewed', brokerEndsMs };
}

/** Issues certificates from the existing CA for the clients that have none, and returns their names. */
export async function issueClientCertificates(options: CertificateSetupOptions): Promise<string[]> {
  const { disk, clock, directory, clients = [] } = options;
  for (const name of clients) rejectCaseCollision(disk, directory, name);
  const missing = clients.filter((name) => !disk.exists(directory.clientFile(name)));
  const authority = authorityOf(disk, directory);
  for (const name of missing) await issueClient(options, authority, name, validity(clock, certificateDays));
  return missing;
}

function authorityOf(disk: Disk, directory: TlsDirectory): Certificate {
  if (!disk.exists(directory.authorityKeyFile)) {
    throw new ClusterError(
      'CERTIFICATE_KEY_MISSING',
      `${directory.authorityKeyFile} is missing, but it is needed to sign a certificate`,
      'restore it, or recreate all certificates with "highwater certs --force": clients must then trust the new ca.pem',
    );
  }
  return {
    certificate: readText(disk, directory.authorityFile),
    privateKey: readText(disk, directory.authorityKeyFile),
  };
}

/** Returns the existing files that `createCertificates` would overwrite. */
export function findConflictingCertificateFiles({
  disk,
  directory,
  clients = [],
}: Omit<CertificateSetupOptions, 'clock'>): readonly string[] {
  const names = new Set([defaultCertificateClient, ...clients]);
  const { authorityFile, authorityKeyFile, brokerFile } = directory;
  const outputFiles = [
    authorityFile,
    authorityKeyFile,
    brokerFile,
    ...[...names].map((name) => directory.clientFile(name)),
  ];
  return outputFiles.filter((file) => disk.exists(file));
}

/** Creates a new CA and all certificates, overwriting existing files. Clients must then trust the new CA. */
export async function createCertificates(options: CertificateSetupOptions): Promise<CertificateSetupResult> {
  const { disk, clock, directory } = options;
  const { createAuthority } = await import('./certificates.ts');
  disk.makeDirectory(directory.path);
  const authority = await createAuthority('CN=Highwater authority', validity(clock, authorityDays));
  write(disk, directory.authorityKeyFile, authority.privateKey);
  write(disk, directory.authorityFile, authority.certificate);
  return { outcome: 'made', brokerEndsMs: await issueAll(options, authority) };
}

async function issueAll(options: CertificateSetupOptions, authority: Certificate): Promise<number> {
  const { disk, clock, directory, hosts = [], clients = [] } = options;
  const { issueCertificate } = await import('./certificates.ts');
  const valid = validity(clock, certificateDays);
  const all = [...new Set([...defaultCertificateHosts, ...hosts].map((host) => host.toLowerCase()))];
  const broker = await issueCertificate(authority, { subject: brokerCertificateSubject, hosts: all, ...valid });
  write(disk, directory.brokerFile, broker.privateKey + broker.certificate + authority.certificate);
  for (const name of new Set([defaultCertificateClient, ...clients]))
    await issueClient(options, authority, name, valid);
  return valid.endsMs;
}

async function issueClient(
  { disk, directory }: CertificateSetupOptions,
  authority: Certificate,
  name: string,
  valid: ValidityPeriod,
): Promise<void> {
  const { issueCertificate } = await import('./certificates.ts');
  rejectCaseCollision(disk, directory, name);
  const client = await issueCertificate(authority, { subject: `CN=${name}`, hosts: [], ...valid });
  write(disk, directory.clientFile(name), client.privateKey + client.certificate + authority.certificate);
}

/**
 * Throws if a client name differs only in case from an existing one. On a case-insensitive file system, the key of
 * `alice` would overwrite the key of `Alice`.
 */
function rejectCaseCollision(disk: Disk, directory: TlsDirectory, name: string): void {
  const file = directory.clientFile(name);
  if (!disk.exists(file)) return;
  const own = file.slice(directory.path.length + 1);
  const existingFiles = disk.list(directory.path);
  const other = existingFiles.find((each) => each.toLowerCase() === own.toLowerCase());
  if (other === undefined || existingFiles.includes(own)) return;
  throw new ClusterError(
    'CERTIFICATE_NAME_TAKEN',
    `the certificate of "${name}" would overwrite ${other}: this file system ignores letter case`,
    'choose a name that differs in more than upper and lower case, or put it elsewhere: --out DIR',
  );
}

function validity(clock: Clock, days: number): ValidityPeriod {
  const nowMs = clock.wallMs();
  return { startsMs: nowMs - backdatedMs, endsMs: nowMs + days * dayMs };
}

function readCertificateDetails(
  disk: Disk,
  file: string,
  read: (pem: string) => CertificateDetails,
): CertificateDetails {
  try {
    return read(readText(disk, file));
  } catch (error) {
    throw new ClusterError(
      'CERTIFICATE_DAMAGED',
      `${file} can't be read: ${errorMessage(error)}`,
      'restore it, or remove its directory: all certificates are then recreated, and clients must trust the new ca.pem',
      error,
    );
  }
}

function readText(disk: Disk, file: string): string {
  return Buffer.from(disk.readFile(file)).toString('utf8');
}

function write(disk: Disk, file: string, text: string): void {
  disk.writeFileAtomic(file, Buffer.from(text));
}
