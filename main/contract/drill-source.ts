// The limits of a drill file, shared by the engine, the page and the desktop shell. Pure.

/** The maximum length of a drill file, which bounds parsing time. Real drills are far smaller. */
export const drillCharactersMax = 65_536;

/** Checks only the file extension, so the file does not have to be read. */
export const isDrillFile = (path: string): boolean => /\.ya?ml$/i.test(path);
