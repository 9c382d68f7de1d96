// Asks before a project file that was given with --file uses paths outside its repository, or another project's cluster.

import { app, dialog } from 'electron';

export class ProjectStartDeclined extends Error {}

/** Throws ProjectStartDeclined if the user chooses to quit. */
export async function confirmProjectStart(concerns: readonly string[]): Promise<boolean> {
  await app.whenReady();
  const { response } = await dialog.showMessageBox({
    type: 'warning',
    message: 'Start this project?',
    detail: concerns.join('\n\n'),
    buttons: ['Start', 'Quit'],
    defaultId: 1,
    cancelId: 1,
    noLink: true,
  });
  if (response !== 0) throw new ProjectStartDeclined();
  return true;
}
