// Applies an edit to a connection that may have been saved elsewhere while the form was open. The module does no I/O.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { WorkspaceSettings } from '../../contract/workspace-views.ts';

type NamedSettings = { readonly name: string; readonly settings: WorkspaceSettings };

/**
 * Keeps the saved name, environment and read-only setting unless the user edited them. Throws ClusterError if another
 * setting was saved in the meantime: addresses, logins and secrets depend on each other, so a merge could send a
 * password to an address that the user never saw.
 */
export function mergeConnectionEdit(opened: NamedSettings, edited: NamedSettings, saved: NamedSettings): NamedSettings {
  const [before, after, current] = [opened.settings, edited.settings, saved.settings];
  if (before.kind !== 'external' || after.kind !== 'external' || current.kind !== 'external') return edited;
  const merged = {
    environment: after.environment === before.environment ? current.environment : after.environment,
    readOnly: after.readOnly === before.readOnly ? current.readOnly : after.readOnly,
  };
  if (JSON.stringify({ ...before, ...merged }) !== JSON.stringify({ ...current, ...merged })) {
    const message = `${saved.name} was edited elsewhere while this form was open: nothing was changed`;
    throw new ClusterError('PREVIEW_OUTDATED', message, 'open the form again to see its current settings');
  }
  return { name: edited.name === opened.name ? saved.name : edited.name, settings: { ...after, ...merged } };
}
