// The result of applying a project. The type has its own file, without imports, because the npm package's types include
// it.

export type ProjectReport = {
  /** The additions and changes that were made. */
  readonly changes: readonly string[];
  /** The differences between the file and the cluster that remain, and likely mistakes in the file. */
  readonly warnings: readonly string[];
};
