// The size limit and file extensions of a drill file, which describes a scripted failure scenario in YAML. Shared by
// the engine, the page and the desktop shell. The module does no I/O.

/** The maximum length of a drill file, which bounds parsing time. Real drills are far smaller. */
export const drillFileCharactersMax = 65_536;

/** Whether the path has a YAML extension. The file's contents are not checked. */
export const isDrillFile = (path: string): boolean => /\.ya?ml$/i.test(path);
