// Describes the effects of a port option that the user may not expect.

type PortChoice = {
  /** The option's name, such as `--port`. */
  readonly option: string;
  readonly port: number | undefined;
  readonly hadCluster: boolean;
  readonly projectRegistryPort: number | undefined;
};

export function listPortNotes({ option, port, hadCluster, projectRegistryPort }: PortChoice): string[] {
  const notes: string[] = [];
  if (port === 0 && hadCluster)
    notes.push(`${option} 0 picks new addresses for this cluster at every start; omit it next time to keep them`);
  if (port !== undefined && projectRegistryPort !== undefined)
    notes.push(`${option} also overrides the project file's schemaRegistryPort of ${projectRegistryPort}`);
  return notes;
}
