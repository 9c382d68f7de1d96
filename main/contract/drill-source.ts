// The size limit and file extensions of a drill file, which describes a scripted failure scenario in YAML. Shared by
// the engine, the page and the desktop shell. The module does no I/O.

/** The maximum length of a drill file, which bounds parsing time. Real drills are far smaller. */
export const drillFileCharactersMax = 65_536;

/** Whether the path has a YAML extension. The file's contents are not checked. */
export const isDrillFile = (path: string): boolean => /\.ya?ml$/i.test(path);

/**
 * Returns a name for a drill file that is valid on every system. It is `wanted` if possible, and otherwise ends in
 * `-2`, `-3` and so on.
 */
export function findFreeDrillFileName(wanted: string, isTaken: (name: string) => boolean): string {
  const extension = /\.ya?ml$/i.exec(wanted)?.[0] ?? '';
  const fitting = wanted
    .slice(0, wanted.length - extension.length)
    .slice(0, 60)
    .replaceAll(/[^\p{L}\p{M}\p{N} ._()+-]/gu, '-')
    .replace(/^[. ]+/, '')
    // Windows reserves these names for devices, whatever their extension.
    .replace(/^(con|prn|aux|nul|com\d|lpt\d)(?=\.|$)/i, '$1-drill');
  for (let number = 1; ; number++) {
    const name = `${fitting || 'drill'}${number === 1 ? '' : `-${number}`}${extension || '.yaml'}`;
    if (!isTaken(name)) return name;
  }
}

/** Returns the FNV-1a hash of a drill's text. It distinguishes the runs of drills with the same name. */
export function hashDrillSource(source: string): number {
  let hash = 0x81_1c_9d_c5;
  for (const byte of new TextEncoder().encode(source)) hash = Math.imul(hash ^ byte, 0x01_00_01_93);
  return hash >>> 0;
}
