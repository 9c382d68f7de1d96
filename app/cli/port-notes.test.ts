import { expect, test } from 'vitest';
import { listPortNotes } from './port-notes.ts';

const choice = { option: '--port', port: 0, hadCluster: false, projectRegistryPort: undefined };

test('a port option gets a note only if it moves an address that the user may rely on', () => {
  expect(listPortNotes(choice)).toEqual([]);
  expect(listPortNotes({ ...choice, hadCluster: true })).toEqual([expect.stringContaining('picks new addresses')]);
  expect(listPortNotes({ ...choice, port: 9092, projectRegistryPort: 8081 })).toEqual([
    "--port also overrides the project file's schemaRegistryPort of 8081",
  ]);
  expect(listPortNotes({ ...choice, port: undefined, hadCluster: true, projectRegistryPort: 8081 })).toEqual([]);
});
