// Serves the renderer's files from their own origin, app://highwater/, with a content security policy that forbids
// loading or calling anything else.

import { protocol } from 'electron';
import { buildSecurityHeaders, readRendererFile } from '../renderer-files.ts';

export const pageOrigin = 'app://highwater';

/** Registers the app:// scheme. It must be called before Electron's app is ready. */
export function registerAppScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: 'app', privileges: { standard: true, secure: true, supportFetchAPI: true } },
  ]);
}

/** Whether the URL of a page, frame or request belongs to the app's origin. */
export function isAppUrl(url: string): boolean {
  return url === pageOrigin || url.startsWith(`${pageOrigin}/`);
}

export function serveRendererFiles(rendererDir: string): void {
  const headers = buildSecurityHeaders([]);
  protocol.handle('app', async (request) => {
    const textResponse = (status: number, text: string) => new Response(text, { status, headers });
    if (!isAppUrl(request.url)) return textResponse(404, 'Not found.');
    if (request.method !== 'GET' && request.method !== 'HEAD') return textResponse(405, 'Only GET is allowed.');
    const file = await readRendererFile(rendererDir, request.url);
    if (file === null) return textResponse(404, 'Not found.');
    return new Response(request.method === 'HEAD' ? null : file.body, {
      headers: { ...headers, 'content-type': file.contentType },
    });
  });
}
