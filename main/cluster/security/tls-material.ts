// Keys and certificates of a cluster in a directory: an authority of its own, one file for the brokers, one for each
// client. Each file but the authority's certificate holds a key and the chain to it, as Kafka's PEM stores want it;
// librdkafka, Node and Go read the same file for both. Only their owner may read them.

import { errorMessage } from '../../core/error-message.ts';
import type { Clock, Disk } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { brokerSubject } from './secured-access.ts';
import type { Certificate, CertificateFacts, Validity } from './certificates.ts';

/** In `DIR/highwater/tls`, or wherever `highwater certs` was told to put them. */
export class TlsDirectory {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /** For clients, as what they trust. */
  get authorityFile(): string {
    return `${this.path}/ca.pem`;
  }

  get authorityKeyFile(): string {
    return `${this.path}/ca-key.pem`;
  }

  /** Certificates were made in it. */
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

/** The one that is there without being asked for. */
export const defaultClient = 'client';
export const defaultHosts: readonly string[] = ['localhost', '127.0.0.1', '::1'];

const dayMs = 86_400_000;
const authorityDays = 3650;
/** What browsers and Apple's systems take at most is 398. */
const certificateDays = 397;
/** Renewed when the cluster starts, said in `status` meanwhile. */
export const renewalDays = 30;
/** Clocks of clients may be behind. */
const backdatedMs = 3_600_000;

export type MaterialOptions = {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly directory: TlsDirectory;
  /** Added to the default ones; empty: those that the certificate has. */
  readonly hosts?: readonly string[];
  readonly clients?: readonly string[];
};

export type Material = {
  /** `kept`: all was there and is good for a while. */
  readonly outcome: 'made' | 'renewed' | 'kept';
  readonly brokerEndsMs: number;
};

/** Makes what is not there, and anew what soon expires, by the same authority: clients trust it on. */
export async function ensureCertificates(options: MaterialOptions): Promise<Material> {
  const { disk, clock, directory } = options;
  // Careful people keep the authority's key elsewhere: it is needed when something is to be signed.
  if (!disk.exists(directory.authorityFile)) return await createCertificates(options);
  const certificates = await import('./certificates.ts');
  const soonMs = clock.wallMs() + renewalDays * dayMs;
  if (factsOf(disk, directory.authorityFile, certificates.readCertificate).endsMs < soonMs) {
    return await createCertificates(options);
  }
  const broker = disk.exists(directory.brokerFile)
    ? factsOf(disk, directory.brokerFile, certificates.readCertificate)
    : null;
  const files = [directory.brokerFile, directory.clientFile(defaultClient)];
  const mustRenew = files.some(
    (file) => !disk.exists(file) || factsOf(disk, file, certificates.readCertificate).endsMs < soonMs,
  );
  const hasHosts = (options.hosts ?? []).every((host) => broker?.hosts.includes(host.toLowerCase()) === true);
  if (broker !== null && hasHosts && !mustRenew) return { outcome: 'kept', brokerEndsMs: broker.endsMs };
  const hosts = [...(broker?.hosts ?? []), ...(options.hosts ?? [])];
  const brokerEndsMs = await issueAll({ ...options, hosts }, authorityOf(disk, directory));
  return { outcome: 'renewed', brokerEndsMs };
}

/** Further clients, signed by the authority that is there; those that have a certificate keep it. */
export async function addClients(options: MaterialOptions): Promise<string[]> {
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
      `${directory.authorityKeyFile} is missing, and a certificate is to be signed with it`,
      'put it back, or create everything anew with "highwater certs --force": clients must then trust the new ca.pem',
    );
  }
  return {
    certificate: readText(disk, directory.authorityFile),
    privateKey: readText(disk, directory.authorityKeyFile),
  };
}

/** Files that `createCertificates` would write over. */
export function conflictingFiles({ disk, directory, clients = [] }: Omit<MaterialOptions, 'clock'>): readonly string[] {
  const names = new Set([defaultClient, ...clients]);
  const { authorityFile, authorityKeyFile, brokerFile } = directory;
  const made = [authorityFile, authorityKeyFile, brokerFile, ...[...names].map((name) => directory.clientFile(name))];
  return made.filter((file) => disk.exists(file));
}

/** A new authority and everything below it. What was there is written over: clients no longer trust it. */
export async function createCertificates(options: MaterialOptions): Promise<Material> {
  const { disk, clock, directory } = options;
  const { createAuthority } = await import('./certificates.ts');
  disk.makeDirectory(directory.path);
  const authority = await createAuthority('CN=Highwater authority', validity(clock, authorityDays));
  write(disk, directory.authorityKeyFile, authority.privateKey);
  write(disk, directory.authorityFile, authority.certificate);
  return { outcome: 'made', brokerEndsMs: await issueAll(options, authority) };
}

async function issueAll(options: MaterialOptions, authority: Certificate): Promise<number> {
  const { disk, clock, directory, hosts = [], clients = [] } = options;
  const { issueCertificate } = await import('./certificates.ts');
  const valid = validity(clock, certificateDays);
  const all = [...new Set([...defaultHosts, ...hosts].map((host) => host.toLowerCase()))];
  const broker = await issueCertificate(authority, { subject: brokerSubject, hosts: all, ...valid });
  write(disk, directory.brokerFile, broker.privateKey + broker.certificate + authority.certificate);
  for (const name of new Set([defaultClient, ...clients])) await issueClient(options, authority, name, valid);
  return valid.endsMs;
}

async function issueClient(
  { disk, directory }: MaterialOptions,
  authority: Certificate,
  name: string,
  valid: Validity,
): Promise<void> {
  const { issueCertificate } = await import('./certificates.ts');
  rejectCaseCollision(disk, directory, name);
  const client = await issueCertificate(authority, { subject: `CN=${name}`, hosts: [], ...valid });
  write(disk, directory.clientFile(name), client.privateKey + client.certificate + authority.certificate);
}

/** A file system that ignores letter case would put the key of `alice` in the place of that of `Alice`. */
function rejectCaseCollision(disk: Disk, directory: TlsDirectory, name: string): void {
  const file = directory.clientFile(name);
  if (!disk.exists(file)) return;
  const own = file.slice(directory.path.length + 1);
  const there = disk.list(directory.path);
  const other = there.find((each) => each.toLowerCase() === own.toLowerCase());
  if (other === undefined || there.includes(own)) return;
  throw new ClusterError(
    'CERTIFICATE_NAME_TAKEN',
    `the certificate of "${name}" can't lie beside ${other}: this file system takes both names for the same`,
    'choose a name that differs in more than upper and lower case, or put it elsewhere: --out DIR',
  );
}

function validity(clock: Clock, days: number): Validity {
  const nowMs = clock.wallMs();
  return { startsMs: nowMs - backdatedMs, endsMs: nowMs + days * dayMs };
}

function factsOf(disk: Disk, file: string, read: (pem: string) => CertificateFacts): CertificateFacts {
  try {
    return read(readText(disk, file));
  } catch (error) {
    throw new ClusterError(
      'CERTIFICATE_DAMAGED',
      `${file} can't be read: ${errorMessage(error)}`,
      'restore it, or remove the directory that it is in: all of it is made anew, and clients must trust the new ca.pem',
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
