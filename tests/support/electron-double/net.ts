// A test double of Electron's `net.request` that uses Node's HTTP client instead of Chromium's. It supports only plain
// HTTP.

import { request as httpRequest, type ClientRequest } from 'node:http';

type Options = { protocol?: string; hostname?: string; port?: string | number; path?: string; headers?: object };

export const net = {
  request({ protocol, hostname, port, path, headers }: Options): ClientRequest {
    if (protocol !== 'http:') throw new Error(`the double reaches test servers only, not ${protocol}//${hostname}`);
    return httpRequest({ protocol, hostname, port, path, headers: { ...headers } });
  },
};
