// The type of one thing that a file can do outside its cluster.

export type Risk = {
  readonly kind: 'program' | 'path' | 'secret' | 'network';
  /** The location of the setting that causes it. */
  readonly setting: readonly string[];
  /** A clause for the user. It contains no secret, and an acceptance ends when it changes. */
  readonly text: string;
  /** The file or folder that is used. For a program, an acceptance ends when its content changes. */
  readonly path?: string;
  /** A value that the text must not show, but whose change also ends an acceptance. */
  readonly hiddenValue?: string;
  /** Set if Highwater's own brokers ignore the setting. */
  readonly needsApacheKafka?: true;
};

/** Returns the path that a setting really leads to. */
export type PathResolver = (path: string, origin: 'engine' | 'broker' | 'topic') => string;

/** Only the start of a cluster checks a program's content, so the user must know that a later change runs too. */
export const describeRisk = ({ kind, path, text }: Risk): string =>
  kind === 'program' && path !== undefined ? `${text}, even if it changes while the cluster runs` : text;
