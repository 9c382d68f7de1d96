import { expect, test, vi } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { readCertificate } from './certificates.ts';
import {
  issueClientCertificates,
  findConflictingCertificateFiles,
  createCertificates,
  ensureCertificates,
  TlsDirectory,
} from './tls-material.ts';

test('a client key is not overwritten by a client whose name differs only in case', async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { disk, clock } = world.runtimeFor(1);
  const directory = new TlsDirectory('/tls');
  const options = { disk, clock, directory };
  await createCertificates({ ...options, clients: ['Alice'] });
  const own = disk.readFile('/tls/client-Alice.pem');
  world.disk(1).ignoresCase = true;
  await expect(createCertificates({ ...options, clients: ['alice'] })).rejects.toThrow(
    'the certificate of "alice" would overwrite client-Alice.pem',
  );
  await expect(issueClientCertificates({ ...options, clients: ['alice'] })).rejects.toThrow('ignores letter case');
  expect(disk.readFile('/tls/client-Alice.pem')).toEqual(own);
  world.disk(1).ignoresCase = false;
  expect(await issueClientCertificates({ ...options, clients: ['alice'] })).toEqual(['alice']);
});

test('a CA certificate whose key is missing is not replaced, and signing fails with a clear error', async () => {
  const { disk, clock } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const directory = new TlsDirectory('/tls');
  const options = { disk, clock, directory };
  await createCertificates(options);
  const trusted = disk.readFile(directory.authorityFile);
  disk.remove(directory.authorityKeyFile);
  expect(await ensureCertificates(options)).toMatchObject({ outcome: 'kept' });
  // Adding a host requires signing a new certificate.
  await expect(ensureCertificates({ ...options, hosts: ['kafka.example'] })).rejects.toMatchObject({
    code: 'CERTIFICATE_KEY_MISSING',
  });
  expect(disk.readFile(directory.authorityFile)).toEqual(trusted);
});

test('an existing ca.pem is reported as a conflicting file', () => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const directory = new TlsDirectory('/certs');
  disk.makeDirectory(directory.path);
  expect(findConflictingCertificateFiles({ disk, directory })).toEqual([]);
  disk.writeFileAtomic('/certs/ca.pem', Buffer.from('of our company'));
  expect(findConflictingCertificateFiles({ disk, directory })).toEqual(['/certs/ca.pem']);
});

test.each([
  ['they are about to expire', 380],
  ['the CA is replaced', 3640],
])('client certificates from this CA are renewed when %s, and those from another CA are kept', async (_, days) => {
  const { disk, clock } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const directory = new TlsDirectory('/tls');
  const read = (file: string) => Buffer.from(disk.readFile(file)).toString();
  await createCertificates({ disk, clock, directory, clients: ['alice'] });
  disk.writeFileAtomic(directory.clientFile('bob'), Buffer.from('from another CA'));
  const laterMs = clock.wallMs() + days * 86_400_000;
  vi.spyOn(clock, 'wallMs').mockReturnValue(laterMs);
  expect(await ensureCertificates({ disk, clock, directory })).not.toMatchObject({ outcome: 'kept' });
  const renewed = read(directory.clientFile('alice'));
  expect(readCertificate(renewed).endsMs).toBeGreaterThan(laterMs + 300 * 86_400_000);
  expect(renewed).toContain(read(directory.authorityFile));
  expect(read(directory.clientFile('bob'))).toBe('from another CA');
});
