// Endpoints for the user's own drills, which the engine keeps as files. They belong to the app, and not to one cluster.
// Their text is stored as it is, whether or not it is a valid drill, and storing it allows none of its programs to run.

import * as v from 'valibot';

export type UserDrill = {
  /** A file name with a YAML extension, or the name of the bundled drill that the user has changed. */
  readonly name: string;
  readonly source: string;
};

export const userDrillEndpointInputs = {
  'userDrills.list': v.object({}),
  /**
   * Saves or deletes a drill. A version that the caller has not seen is never overwritten: the text is saved under
   * another name instead, and a deletion is refused.
   */
  'userDrills.write': v.object({
    name: v.pipe(v.string(), v.minLength(1), v.maxLength(1000)),
    /** Null deletes the drill. */
    source: v.nullable(v.string()),
    /** The text that the caller last read or saved under this name. Null for a new drill. */
    previous: v.nullable(v.string()),
  }),
} as const;

export type UserDrillEndpointOutputs = {
  'userDrills.list': {
    readonly drills: readonly UserDrill[];
    /** The reason for each file that could not be read or imported. */
    readonly problems: readonly string[];
    /** Null if the drills are deleted when the app quits, because it was started with a temporary data directory. */
    readonly directory: string | null;
  };
  /** The name under which the text was saved. */
  'userDrills.write': { readonly name: string };
};
