// Presigns URLs with AWS Signature Version 4. The secret key is used only for signing and is never sent. The module
// does no I/O.

import { createHash, createHmac } from 'node:crypto';

export type AwsCredentials = {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Set for temporary credentials, null for long-term ones. */
  readonly sessionToken: string | null;
};

export type PresignOptions = {
  /** The URL to sign, including its own query parameters. */
  readonly url: URL;
  readonly region: string;
  readonly service: string;
  readonly credentials: AwsCredentials;
  readonly atMs: number;
  readonly expiresSeconds: number;
  /** Hex SHA-256 of the body, or a placeholder that the service accepts, such as `UNSIGNED-PAYLOAD`. */
  readonly payloadHash?: string;
};

const algorithm = 'AWS4-HMAC-SHA256';

/** Returns the signed URL for a GET request. `host` is the only signed header. */
export function presignAwsUrl({
  url,
  region,
  service,
  credentials,
  atMs,
  expiresSeconds,
  payloadHash,
}: PresignOptions): URL {
  const time = `${new Date(atMs).toISOString().replaceAll(/[-:]|\.\d+/g, '')}`;
  const date = time.slice(0, 8);
  const scope = `${date}/${region}/${service}/aws4_request`;
  const query = [
    ...url.searchParams,
    ['X-Amz-Algorithm', algorithm],
    ['X-Amz-Credential', `${credentials.accessKeyId}/${scope}`],
    ['X-Amz-Date', time],
    ['X-Amz-Expires', String(expiresSeconds)],
    ...(credentials.sessionToken === null ? [] : [['X-Amz-Security-Token', credentials.sessionToken]]),
    ['X-Amz-SignedHeaders', 'host'],
  ]
    .map(([name = '', value = '']) => `${percentEncode(name)}=${percentEncode(value)}`)
    .sort()
    .join('&');
  const request = ['GET', url.pathname, query, `host:${url.host}`, '', 'host', payloadHash ?? sha256('')].join('\n');
  const signed = [algorithm, time, scope, sha256(request)].join('\n');
  const key = [date, region, service, 'aws4_request'].reduce<Buffer | string>(
    (secret, part) => hmac(secret, part),
    `AWS4${credentials.secretAccessKey}`,
  );
  return new URL(`${url.origin}${url.pathname}?${query}&X-Amz-Signature=${hmac(key, signed).toString('hex')}`);
}

/** Percent-encodes everything except letters, digits and `-._~` (RFC 3986). */
const percentEncode = (text: string): string =>
  encodeURIComponent(text).replaceAll(/[!'()*]/g, (letter) => `%${letter.charCodeAt(0).toString(16).toUpperCase()}`);

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
const hmac = (key: Buffer | string, text: string): Buffer => createHmac('sha256', key).update(text).digest();
