// Serves the data that the page keeps in the engine: its preferences and the user's drills.

import * as v from 'valibot';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { PreferenceEndpointOutputs, PreferenceScope } from '../../contract/endpoints/preferences.ts';
import type { UserDrillEndpointOutputs } from '../../contract/endpoints/user-drills.ts';
import type { AppHandlers } from '../../contract/host.ts';
import { upgradeDrillSource } from '../../drills/common/upgrade-drill.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import type { PreferenceFiles, PreferenceLocation } from './preference-files.ts';
import { UserDrillFiles } from './user-drill-files.ts';

/** The preference in which Highwater 0.12.0 and earlier kept the user's drills and the keys of the key-skew lab. */
const draftsPreference = 'form:drafts';
const draftsSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    keyList: v.optional(v.string()),
    drills: v.optional(v.array(v.object({ name: v.string(), source: v.string() })), []),
  }),
);

export function createUserDataHandlers(
  disk: Disk,
  preferences: PreferenceFiles,
  locate: (scope: PreferenceScope) => PreferenceLocation,
): Pick<AppHandlers, keyof PreferenceEndpointOutputs | keyof UserDrillEndpointOutputs> {
  const app = locate('app');
  const files = new UserDrillFiles(disk, app.directory);

  /**
   * Moves the drafts of earlier versions to files, and returns the problem if that fails. The preference is removed
   * last, so an interrupted import is repeated, and a drill that the user deletes afterwards does not return.
   */
  function importDrafts(): string[] {
    try {
      const drafts = v.safeParse(draftsSchema, new Map(preferences.read(app).entries).get(draftsPreference));
      if (!drafts.success) return [];
      const { drills, keyList } = drafts.output;
      for (const { name, source } of drills) files.save(name, upgradeDrillSource(source), null);
      if (keyList !== undefined) preferences.write(app, 'form:keyList', JSON.stringify({ keyList }));
      preferences.write(app, draftsPreference, null);
      return [];
    } catch (error) {
      if (!(error instanceof ClusterError || error instanceof DiskError)) throw error;
      // The page reports damaged preferences when it reads them.
      return error.code === 'PREFERENCES_DAMAGED' ? [] : [`earlier drafts were not imported: ${error.message}`];
    }
  }

  return {
    'preferences.read': ({ scope }) => {
      if (scope === 'app') importDrafts();
      return preferences.read(locate(scope));
    },
    'preferences.write': ({ scope, name, value }) => {
      preferences.write(locate(scope), name, value);
      return null;
    },
    'userDrills.list': () => {
      const importProblems = importDrafts();
      const { drills, problems } = files.list();
      const directory = app.isEphemeral ? null : files.directory;
      return { drills, problems: [...importProblems, ...problems], directory };
    },
    'userDrills.write': ({ name, source, previous }) => {
      if (source !== null) return { name: files.save(name, source, previous) };
      files.delete(name, previous);
      return { name };
    },
  };
}
