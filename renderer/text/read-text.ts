import { textOfFile } from '../../main/serde/file-text.ts';

/** Reads a chosen or dropped file as text, detecting its encoding. */
export async function readText(file: Blob): Promise<string> {
  return textOfFile(new Uint8Array(await file.arrayBuffer()));
}
