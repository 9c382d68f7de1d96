// Writes the lines of a project file that would declare a service that the user has started.

/** A process's arguments can hold secrets and are never read out, so the user fills in the command. */
export function writeDeclaration(serviceName: string, hasServices: boolean): string {
  const name = serviceName.replaceAll(/[^\w.-]+/g, '-').replaceAll(/^[^a-z\d]+|-+$/gi, '') || 'service';
  // YAML would read a name such as `1.5` or `null` as another type.
  const key = /^(?:\d|(?:true|false|null)$)/i.test(name) ? `'${name}'` : name;
  return [
    ...(hasServices ? [] : ['services:']),
    `  ${key}:`,
    '    command: # The command that starts it',
    '    directory: . # Its folder, relative to this file',
    '',
  ].join('\n');
}
