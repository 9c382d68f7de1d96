// An HTTP client for Confluent's schema registry REST API. Several addresses are treated as one registry, with failover
// to the next when one does not respond.

import { HttpConnectionPool, sendHttp, type HttpResponse } from '../../runtime/node/node-http.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { LoginError } from '../../wire/net/sasl/sasl-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { RegistryEndpoint } from './registry-endpoint.ts';

type Method = 'GET' | 'POST' | 'PUT' | 'DELETE';
export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** An error response from the registry. `errorCode` is the API's error code, or else the HTTP status. */
export class RemoteRegistryError extends ClusterError {
  readonly errorCode: number;
  /** Whether the response was not JSON, which suggests a proxy or a server that is not a registry. */
  readonly isNotJson: boolean;
  constructor(errorCode: number, message: string, advice: string | null = null, isUnread = false) {
    super(`REGISTRY_${errorCode}`, message, advice);
    this.errorCode = errorCode;
    this.isNotJson = isUnread;
  }
}

const mediaType = 'application/vnd.schemaregistry.v1+json';
const timeoutMs = 10_000;
/**
 * The timeout for write requests. It is longer than the read timeout, because a registry blocks writes while its
 * `_schemas` topic has no leader.
 */
const changeTimeoutMs = 20_000;
/** The response size limit. A page of a thousand schemas can be several megabytes. */
const answerBytesMax = 64 * 1024 * 1024;
/**
 * HTTP statuses that a proxy returns while its registry is down or starting. The client tries the next address after
 * one of these.
 */
const notServed = [502, 503, 504];

export class RegistryClient {
  readonly #place: RegistryEndpoint;
  readonly #connections: HttpConnectionPool;
  /** The index of the address that responded last, which is tried first. */
  #first = 0;

  constructor(place: RegistryEndpoint) {
    this.#place = place;
    this.#connections = new HttpConnectionPool(place.tls);
  }

  /**
   * `path` must start with a slash. Throws RemoteRegistryError for an error response, or ClusterError if no address
   * responds.
   */
  async request(method: Method, path: string, body?: Json): Promise<Json> {
    const { urls } = this.#place;
    const authorization = await this.#authorization();
    let last: Error | null = null;
    for (let count = 0; count < urls.length; count++) {
      const index = (this.#first + count) % urls.length;
      const url = urls[index];
      if (url === undefined) break;
      try {
        const answer = await this.#send(new URL(url.href.replace(/\/$/, '') + path), method, body, authorization);
        if (method === 'GET' && notServed.includes(answer.status) && count < urls.length - 1) continue;
        this.#first = index;
        return valueOf(answer, url);
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error;
        last = error;
        // Do not retry a write that timed out, because it may have been applied.
        if (method !== 'GET' && error.code === 'timeout') break;
      }
    }
    const message = `the schema registry does not answer: ${last?.message ?? ''}`;
    const advice = 'test the connection in its settings: the test names the cause';
    throw new ClusterError('REGISTRY_UNREACHABLE', message, advice, last);
  }

  async #authorization(): Promise<string | null> {
    try {
      return (await this.#place.authorization?.()) ?? null;
    } catch (error) {
      if (!(error instanceof LoginError)) throw error;
      const advice = 'check the token URL, client id and secret of the registry in the connection’s settings';
      throw new ClusterError('REGISTRY_LOGIN', `schema registry: ${error.message}`, advice, error);
    }
  }

  #send(url: URL, method: Method, body: Json | undefined, authorization: string | null): Promise<HttpResponse> {
    return sendHttp({
      url,
      method,
      connections: this.#connections,
      bytesMax: answerBytesMax,
      timeoutMs: method === 'GET' ? timeoutMs : changeTimeoutMs,
      headers: {
        accept: `${mediaType}, application/json`,
        ...this.#place.headers,
        ...(authorization === null ? {} : { authorization }),
        ...(body === undefined ? {} : { 'content-type': mediaType }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
  }
}

const loginAdvice = 'check the registry’s login in the connection’s settings';

function valueOf({ status, body }: HttpResponse, url: URL): Json {
  let value: Json;
  try {
    value = JSON.parse(body === '' ? 'null' : body) as Json;
  } catch {
    // Proxies often reject credentials with an HTML page.
    const isLogin = status === 401 || status === 403;
    const what = status === 200 ? 'something that is not JSON' : String(status);
    const advice = isLogin ? loginAdvice : 'check that this is the address of a schema registry';
    throw new RemoteRegistryError(status, `${url.host} answers ${what}`, advice, true);
  }
  if (status >= 200 && status < 300) return value;
  const said = isObject(value) ? value : {};
  // Use the body's `error_code` only if it is consistent with the HTTP status. Apicurio sends code 0 for unknown paths.
  const given = typeof said['error_code'] === 'number' ? said['error_code'] : status;
  const code = String(given).startsWith(String(status)) ? given : status;
  const own = typeof said['message'] === 'string' ? said['message'] : `${url.host} answers ${status}`;
  const message = status === 405 || status === 501 ? `the registry at ${url.host} can't do this` : own;
  const advice = status === 401 || status === 403 ? loginAdvice : null;
  throw new RemoteRegistryError(code, message, advice);
}

export function isObject(value: Json | undefined): value is { readonly [name: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
