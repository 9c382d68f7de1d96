// Describes what an imported cluster would read or run on this machine, because its file may come from someone else.

import type { WorkspaceSettings } from '../../contract/workspace-views.ts';
import { parseBrokerEngine } from '../../core/broker-engine.ts';

export function describeImportRisk(settings: WorkspaceSettings): string | null {
  if (settings.kind === 'local') {
    const engine = parseBrokerEngine(settings.engine ?? 'highwater');
    if (typeof engine === 'string' || engine.kind !== 'path') return null;
    return `Starting it runs the Java code in ${engine.path}.`;
  }
  const { loginFrom, bootstrap, token } = settings;
  if (loginFrom === undefined || loginFrom.from === 'form') return null;
  const source =
    loginFrom.from === 'file'
      ? `your file ${loginFrom.path}`
      : `your environment ${loginFrom.variable ? `variable ${loginFrom.variable}` : 'variables'}`;
  const addresses = token?.url ? `${token.url} and ${bootstrap}` : bootstrap;
  return `Connecting reads a secret from ${source}, and uses it to log in at ${addresses}.`;
}
