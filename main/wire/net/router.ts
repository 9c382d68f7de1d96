// Maps request frames to handlers and encodes their responses. Where Kafka would reject a request by closing the
// connection, the router throws RequestRefused.

import { int16At, int32At } from '../../core/encoding/big-endian.ts';
import { assert } from '../../core/assert.ts';
import { ApiKey } from '../protocol/api-keys.ts';
import { ErrorCode } from '../protocol/errors.ts';
import { encodeResponse, readRequestHeader } from '../protocol/headers.ts';
import { apiVersionsApi, type ApiVersionsRequest } from '../protocol/messages/api-versions.ts';
import { ProtocolError } from '../protocol/protocol-error.ts';
import type { EncodedChunks } from '../protocol/schema.ts';
import { WireReader } from '../protocol/wire-reader.ts';
import type { ClientSoftware, ListenerAlias, ListenerKind, RequestContext } from './handler.ts';
import { listAdvertisedVersions, type AdvertisedVersions, type Route } from './route.ts';

export type RefusalKind = 'unknown-api' | 'unsupported-version' | 'undecodable';

/** The request cannot be served. Kafka closes the connection in this case. */
export class RequestRefused extends Error {
  override readonly name = 'RequestRefused';
  readonly kind: RefusalKind;
  constructor(kind: RefusalKind, message: string, cause?: unknown) {
    super(message, { cause });
    this.kind = kind;
  }
}

/**
 * Thrown by a handler to close the connection as Kafka would, for example after a failed Produce with acks=0. It is not
 * treated as a handler failure.
 */
export class CloseConnectionSignal extends Error {
  override readonly name = 'CloseConnectionSignal';
}

/** The connection and client that a request came from. */
export type RequestSource = {
  readonly connectionId: string;
  readonly clientAddress: string;
  readonly alias?: ListenerAlias | undefined;
  /**
   * The client's principal. It is updated when the client authenticates, and the new value applies to requests decoded
   * after that.
   */
  principal: string;
  /** True if the client authenticated with a delegation token. */
  isByToken?: boolean;
  clientSoftware: ClientSoftware | null;
};

export type DecodedRequest = {
  readonly route: Route;
  readonly context: RequestContext;
  readonly body: unknown;
};

const headerBytesMin = 8;

export class Router {
  readonly listener: ListenerKind;
  readonly listenerName: string;
  /**
   * The version ranges of the APIs served on this listener. The broker builds its ApiVersions response from this list,
   * but may leave out the telemetry APIs.
   */
  readonly advertised: readonly AdvertisedVersions[];
  readonly #routesByKey: (Route | undefined)[] = [];

  constructor(routes: readonly Route[], listener: ListenerKind, listenerName: string) {
    this.listener = listener;
    this.listenerName = listenerName;
    this.advertised = listAdvertisedVersions(routes, listener);
    for (const each of routes) {
      if (!each.listeners.includes(listener)) continue;
      assert(
        this.#routesByKey[each.api.key] === undefined,
        `two routes for ${each.api.name} on the ${listener} listener`,
      );
      this.#routesByKey[each.api.key] = each;
    }
  }

  /**
   * Whether the request in `frame` is pipelined. It may then start while earlier requests on its connection are in
   * flight, if they are all pipelined too.
   */
  isPipelined(frame: Buffer): boolean {
    return frame.length >= headerBytesMin && this.#routesByKey[int16At(frame, 0)]?.isPipelined === true;
  }

  /**
   * Finds the route for a frame and decodes the request. For an ApiVersions request of an unsupported version, returns
   * the encoded error response instead. Throws RequestRefused for any other request that cannot be served.
   */
  decodeRequest(frame: Buffer, source: RequestSource, receivedMs: number): DecodedRequest | EncodedChunks {
    if (frame.length < headerBytesMin) {
      throw new RequestRefused('undecodable', `request of ${frame.length} bytes is too short for a header`);
    }
    const apiKey = int16At(frame, 0);
    const apiVersion = int16At(frame, 2);
    const found = this.#routesByKey[apiKey];
    if (found === undefined) {
      throw new RequestRefused(
        'unknown-api',
        `API key ${apiKey} (version ${apiVersion}) is not served on the ${this.listener} listener`,
      );
    }
    if (apiVersion < found.minVersion || apiVersion > found.maxVersion) {
      if (apiKey === ApiKey.ApiVersions) return unsupportedApiVersions(frame, found);
      throw new RequestRefused(
        'unsupported-version',
        `${found.api.name} version ${apiVersion} is not served, only ${found.minVersion} to ${found.maxVersion}`,
      );
    }
    try {
      return this.#decode(frame, source, receivedMs, found);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      throw new RequestRefused('undecodable', `${found.api.name} version ${apiVersion}: ${error.message}`, error);
    }
  }

  /** Encodes the complete response frame, including the length prefix. */
  encode(opened: DecodedRequest, response: unknown): EncodedChunks {
    const { context, route } = opened;
    const body = context.alias?.rewrite(context.apiKey, response as object) ?? (response as object);
    return encodeResponse(route.api, context.apiVersion, context.correlationId, body);
  }

  #decode(frame: Buffer, source: RequestSource, receivedMs: number, found: Route): DecodedRequest {
    const reader = new WireReader(frame);
    const header = readRequestHeader(reader);
    const body = found.api.request.decode(reader, header.apiVersion);
    if (found.api.key === ApiKey.ApiVersions && header.apiVersion >= 3) {
      const { clientSoftwareName, clientSoftwareVersion } = body as ApiVersionsRequest;
      source.clientSoftware = { name: clientSoftwareName, version: clientSoftwareVersion };
    }
    const context: RequestContext = {
      apiKey: found.api.key,
      apiVersion: header.apiVersion,
      correlationId: header.correlationId,
      clientId: header.clientId,
      listener: this.listener,
      listenerName: this.listenerName,
      alias: source.alias,
      connectionId: source.connectionId,
      clientAddress: source.clientAddress,
      principal: source.principal,
      ...(source.isByToken === true ? { isByToken: true } : {}),
      clientSoftware: source.clientSoftware,
      receivedMs,
      requestFrame: frame,
    };
    return { route: found, context, body };
  }
}

export function isDecodedRequest(request: DecodedRequest | EncodedChunks): request is DecodedRequest {
  return 'route' in request;
}

/**
 * Builds a version 0 response with UNSUPPORTED_VERSION and the supported range of ApiVersions, so the client can retry.
 */
function unsupportedApiVersions(frame: Buffer, found: Route): EncodedChunks {
  return encodeResponse(apiVersionsApi, 0, int32At(frame, 4), {
    errorCode: ErrorCode.UNSUPPORTED_VERSION,
    apiKeys: [{ apiKey: ApiKey.ApiVersions, minVersion: found.minVersion, maxVersion: found.maxVersion }],
  });
}
