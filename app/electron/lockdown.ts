// Restricts every page, whatever it displays: it cannot leave the app's origin, open windows, load remote content or
// access devices.

import { app, session, shell, type Session, type WebContents } from 'electron';
import { isAppUrl } from './app-protocol.ts';
import { toSaveOptions } from './save-options.ts';

/** The copy buttons need to write to the clipboard. Reading the clipboard remains forbidden. */
const grantedPermissions: readonly string[] = ['clipboard-sanitized-write'];

export type WebContentsRestrictionOptions = {
  /**
   * Called with the URL of a dropped file if the page did not handle the drop. The navigation that the drop would cause
   * is blocked.
   */
  onFileDropped(url: string): void;
};

/**
 * Prevents every page from navigating away, opening windows, loading remote content or accessing devices. Call it after
 * Electron's app is ready and before the first window opens.
 */
export function restrictWebContents(options: WebContentsRestrictionOptions): void {
  lockDownSession(session.defaultSession);
  app.on('web-contents-created', (_event, contents) => lockDownContents(contents, options));
}

function lockDownSession(appSession: Session): void {
  const isGranted = (permission: string, url: string) => grantedPermissions.includes(permission) && isAppUrl(url);
  appSession.setPermissionRequestHandler((contents, permission, callback) => {
    callback(isGranted(permission, contents.getURL()));
  });
  appSession.setPermissionCheckHandler(
    (contents, permission) => contents !== null && isGranted(permission, contents.getURL()),
  );
  appSession.setDevicePermissionHandler(() => false);
  // Without a title, the Save dialog shows the download's URL, such as `blob:app://…`.
  appSession.on('will-download', (_event, item) => item.setSaveDialogOptions(toSaveOptions(item.getFilename())));
  // Block requests to other origins, except internal URLs such as `devtools:`. The content security policy covers only
  // the app's own page, but this filter covers every page.
  appSession.webRequest.onBeforeRequest(({ url }, callback) =>
    callback({ cancel: !isAppUrl(url) && !isInternal(url) }),
  );
}

function lockDownContents(contents: WebContents, { onFileDropped }: WebContentsRestrictionOptions): void {
  // Open links in the user's browser, and only if they are HTTPS URLs without credentials.
  contents.setWindowOpenHandler(({ url }) => {
    if (isPlainWebAddress(url)) void shell.openExternal(url);
    return { action: 'deny' };
  });
  // This event fires for the main frame and for subframes, so a will-navigate handler would be redundant.
  contents.on('will-frame-navigate', (event) => {
    if (isAppUrl(event.url)) return;
    event.preventDefault();
    if (event.isMainFrame && event.url.startsWith('file:')) onFileDropped(event.url);
  });
  contents.on('will-redirect', (event) => {
    if (!isAppUrl(event.url)) event.preventDefault();
  });
  contents.on('will-attach-webview', (event) => event.preventDefault());
}

function isInternal(url: string): boolean {
  return url.startsWith('devtools:') || url.startsWith('data:') || url.startsWith('blob:app:');
}

function isPlainWebAddress(url: string): boolean {
  if (!URL.canParse(url)) return false;
  const { protocol, username, password } = new URL(url);
  return protocol === 'https:' && username === '' && password === '';
}
