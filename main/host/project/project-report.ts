// The result of applying a project. The type has its own file, without imports, because the npm package's types include
// it.

export type ProjectReport = {
  /** The additions and changes that were made. */
  readonly changes: readonly string[];
  /**
   * Warnings about settings in the project file that were not applied, other differences between the file and the
   * cluster, and likely mistakes in the file.
   */
  readonly warnings: readonly string[];
};
