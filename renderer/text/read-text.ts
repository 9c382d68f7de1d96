import { textOfFile } from '../../main/serde/file-text.ts';

/** The text of a file that a person chose or dropped, in whichever encoding their programs save. */
export async function readText(file: Blob): Promise<string> {
  return textOfFile(new Uint8Array(await file.arrayBuffer()));
}
