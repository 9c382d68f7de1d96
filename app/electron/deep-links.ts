// Converts deep links (`highwater://cluster/NAME/topics/orders?tab=configs`) and opened files into routes of the page.
// A link may only navigate and must never trigger an action, because any web page can get the user to click one.

import { isDrillFile } from '../../main/contract/drill-source.ts';
import { findScreenName } from '../../renderer/state/screen-list.ts';

export const deepLinkScheme = 'highwater';

export type DeepLink = {
  /**
   * The workspace ID, name, directory name or Kafka cluster ID of the cluster to show. Null means the cluster in the
   * current window.
   */
  readonly cluster: string | null;
  /** The route as a URL hash, for example `#/topics/orders`. */
  readonly hash: string;
};

const linkCharactersMax = 2048;
const segmentPattern = /^[\p{L}\p{N}._~ -]{1,249}$/u;
const clusterPattern = /^[\w.-]{1,64}$/;

/** Returns null unless `link` is a valid link to one of the app's screens. */
export function parseDeepLink(link: string): DeepLink | null {
  if (link.length > linkCharactersMax || !URL.canParse(link)) return null;
  const url = new URL(link);
  if (url.protocol !== `${deepLinkScheme}:` || url.hostname !== 'cluster') return null;
  const segments = decodedSegments(url.pathname);
  if (segments === null || !segments.every((segment) => segmentPattern.test(segment))) return null;
  const isScreen = (name: string | undefined) => findScreenName(name ?? '') !== undefined;
  const [first, ...rest] = segments;
  if (first === undefined) return { cluster: null, hash: '#/cluster' };
  const hasClusterName = !isScreen(first) || isScreen(rest[0]);
  if (hasClusterName && !clusterPattern.test(first)) return null;
  const route = hasClusterName ? rest : segments;
  if (route.length > 0 && !isScreen(route[0])) return null;
  // Reject links that embed a drill file, because the page saves it as a draft and would overwrite the user's own.
  if (route[0] === 'drills' && url.searchParams.has('source')) return null;
  const path = route.length === 0 ? ['cluster'] : route;
  return { cluster: hasClusterName ? first : null, hash: `#/${path.map(encodeURIComponent).join('/')}${url.search}` };
}

/** Finds a deep link among command-line arguments, which is how Windows and Linux deliver it. */
export function findDeepLink(args: readonly string[]): DeepLink | null {
  for (const arg of args) {
    const link = parseDeepLink(arg);
    if (link !== null) return link;
  }
  return null;
}

/**
 * Finds the YAML file to open among command-line arguments. A deep link can also end in `.yaml`, but it is never
 * treated as a path, even if it is invalid. Otherwise a web page could make the app open a local file.
 */
export function findFileArgument(args: readonly string[]): string | null {
  const isLink = (arg: string): boolean => arg.toLowerCase().startsWith(`${deepLinkScheme}:`);
  const isFile = (arg: string): boolean => !arg.startsWith('-') && !isLink(arg) && isDrillFile(arg);
  return args.find((arg, index) => isFile(arg) && args[index - 1] !== '--file') ?? null;
}

/**
 * Returns the route that opens a drill file. The route includes the file's text because the page cannot open files by
 * path.
 */
export function buildRouteForDrillFile(name: string, source: string, folder = ''): string {
  return `#/drills?${new URLSearchParams({ file: name, source, folder }).toString()}`;
}

function decodedSegments(pathname: string): string[] | null {
  try {
    return pathname
      .split('/')
      .filter((part) => part !== '')
      .map(decodeURIComponent);
  } catch {
    return null;
  }
}
