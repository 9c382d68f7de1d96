import { expect, test } from 'vitest';
import { presignAwsUrl } from './sigv4.ts';

test('the signature matches the example in the AWS documentation', () => {
  const url = presignAwsUrl({
    url: new URL('https://examplebucket.s3.amazonaws.com/test.txt'),
    region: 'us-east-1',
    service: 's3',
    atMs: Date.UTC(2013, 4, 24),
    expiresSeconds: 86_400,
    credentials: {
      accessKeyId: 'AKIAIOSFODNN7EXAMPLE',
      sessionToken: null,
      secretAccessKey: 'wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY',
    },
    payloadHash: 'UNSIGNED-PAYLOAD',
  });
  expect(url.searchParams.get('X-Amz-Signature')).toBe(
    'aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404',
  );
});
