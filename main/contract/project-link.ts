// Types for the link between a local cluster and its project file (highwater.yaml).

/** The effect that applying a project file would have on a running cluster. */
export type ProjectChanges = {
  /** Identifies the files and this preview, so that `project.apply` does only what the user saw. */
  readonly token: string;
  /** The changes that need no restart. Each is a predicate, such as "adds refunds". */
  readonly actions: readonly string[];
  /** Identifies each action and restart setting that the user has not dismissed. The bar is shown while there is one. */
  readonly undismissed: readonly string[];
  /** The settings that only a restart applies, such as "the profile". */
  readonly restartSettings: readonly string[];
  /** The topics that the file listed when it was last applied, and no longer lists. They are not deleted. */
  readonly unlistedTopics: readonly string[];
  /** One sentence for each difference that would remain, the most important first. */
  readonly notes: readonly string[];
  /** The actions that can delete existing records, each with its old and new value. */
  readonly retentionCuts: readonly string[];
  /** The things that the file would do outside its repository, and that the user has yet to accept. */
  readonly risks: readonly string[];
  /** Set if `risks` lists the command of a service. */
  readonly runsServices?: true;
};

export type ProjectLinkView = {
  readonly file: string;
  readonly fileName: string;
  /** The file's folder for display, with `~` in place of the home directory. */
  readonly folder: string;
  /** Set if the file declares services. */
  readonly hasServices?: true;
  /** Set while the file is missing or invalid, or cannot be compared with the cluster. It is a complete sentence. */
  readonly problem?: string;
  /** Set while the cluster runs, if it differs from the file. */
  readonly changes?: ProjectChanges;
};

export const hasDifferences = ({ actions, restartSettings, unlistedTopics, notes }: ProjectChanges): boolean =>
  actions.length + restartSettings.length + unlistedTopics.length + notes.length > 0;
