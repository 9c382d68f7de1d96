// Builds the token for Amazon MSK's IAM authentication, which is a presigned URL sent through OAUTHBEARER. AWS's signer
// libraries for non-Java clients work the same way.

import { presignAwsUrl, type AwsCredentials } from './sigv4.ts';

const service = 'kafka-cluster';
/** The lifetime of the presigned URL, as in AWS's own signer libraries. */
const expiresSeconds = 900;

export function createMskIamToken(region: string, credentials: AwsCredentials, atMs: number): string {
  const url = new URL(`https://kafka.${region}.amazonaws.com/?Action=${service}%3AConnect`);
  const signed = presignAwsUrl({ url, region, service, credentials, atMs, expiresSeconds });
  // The user agent is not signed. It identifies the program in AWS's logs.
  return Buffer.from(`${signed.href}&User-Agent=highwater`).toString('base64url');
}

/**
 * Extracts the region from a host such as `b-1.shop.abc.c2.kafka.eu-west-1.amazonaws.com`, or returns null if it has
 * none.
 */
export function awsRegionOfHost(host: string): string | null {
  return /\.([a-z]{2}(?:-[a-z]+)+-\d+)\.amazonaws\.com(?:\.cn)?$/.exec(host.toLowerCase())?.[1] ?? null;
}
