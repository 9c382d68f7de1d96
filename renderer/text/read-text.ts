import { decodeTextFile } from '../../main/serde/file-text.ts';

/** Reads a chosen or dropped file as text, detecting its encoding. */
export async function readFileAsText(file: Blob): Promise<string> {
  return decodeTextFile(new Uint8Array(await file.arrayBuffer()));
}
