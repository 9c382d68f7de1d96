// The options that every Save dialog of the desktop app shares.

import { extname } from 'node:path';
import type { SaveDialogOptions } from 'electron';

/** Without a filter, Windows hides the extension, and drops it if the user changes the name. */
export function toSaveOptions(fileName: string): Pick<SaveDialogOptions, 'title' | 'filters'> {
  const extension = extname(fileName).slice(1);
  const filters = extension === '' ? [] : [{ name: `${extension.toUpperCase()} file`, extensions: [extension] }];
  return { title: `Save ${fileName}`, filters: [...filters, { name: 'All files', extensions: ['*'] }] };
}
