// Endpoints for the UI's preferences. They are stored by the backend, because browser storage is tied to the port,
// which can change at every start. Values are opaque text, which the UI parses and validates.

import * as v from 'valibot';

/**
 * These limits apply separately to the app's preferences and to each cluster's. The size limit leaves room for schemas
 * that the user has pasted.
 */
export const preferenceLimits = { entriesMax: 2_000, bytesMax: 8 * 1024 * 1024, nameLengthMax: 512 } as const;

/**
 * Selects the preferences of the whole app or of one cluster. A null `workspace` means the cluster that the app was
 * started with.
 */
const scope = v.union([v.literal('app'), v.object({ workspace: v.nullable(v.string()) })]);
export type PreferenceScope = v.InferOutput<typeof scope>;

export const preferenceEndpointInputs = {
  'preferences.read': v.object({ scope }),
  /**
   * Changes one preference and leaves the others unchanged, so that two open pages do not overwrite each other's
   * changes.
   */
  'preferences.write': v.object({
    scope,
    name: v.pipe(v.string(), v.minLength(1), v.maxLength(preferenceLimits.nameLengthMax)),
    /** Null removes the entry. */
    value: v.nullable(v.pipe(v.string(), v.maxLength(preferenceLimits.bytesMax))),
  }),
} as const;

export type PreferenceEndpointOutputs = {
  'preferences.read': {
    readonly entries: readonly (readonly [name: string, value: string])[];
    /**
     * False if the preferences are kept only in memory, because Highwater was started with a temporary data directory.
     */
    readonly isPersistent: boolean;
  };
  'preferences.write': null;
};
