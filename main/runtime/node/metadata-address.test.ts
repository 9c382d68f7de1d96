import { expect, test } from 'vitest';
import { isCloudMetadataAddress } from './metadata-address.ts';

test('distinguishes link-local and cloud instance metadata addresses from ordinary hosts', () => {
  for (const host of ['169.254.0.1', '[::ffff:169.254.0.1]', 'fe80::1', 'metadata']) {
    expect(isCloudMetadataAddress(host)).toBe(true);
  }
  for (const host of ['127.0.0.1', '::1', '10.169.254.1', 'metadata.example.com', 'login.example.com', 'fec0::1']) {
    expect(isCloudMetadataAddress(host)).toBe(false);
  }
});

test('recognizes IPv4-mapped addresses in the hexadecimal form to which URLs normalize them', () => {
  for (const host of ['[::ffff:a9fe:1]', '::FFFF:A9FE:1', '[::ffff:6464:64c8]']) {
    expect(isCloudMetadataAddress(host)).toBe(true);
  }
  for (const host of ['[::ffff:7f00:1]', '[::ffff:a9f:e001]', '[2001:db8::a9fe:1]']) {
    expect(isCloudMetadataAddress(host)).toBe(false);
  }
});
