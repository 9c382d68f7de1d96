// Opens a YAML file that the user chose or dropped. A drill file (a scripted failure scenario) opens in the editor. A
// project file (a cluster definition) opens its cluster.

import type { DrillRunRecord, DrillSummary } from '../../../../main/contract/drill-views.ts';
import { findFreeDrillFileName } from '../../../../main/contract/drill-source.ts';
import { isProjectFile } from '../../../../main/contract/project-source.ts';
import type { WhatIfChange } from '../../../../main/drills/common/what-if/what-ifs.ts';
import type { ClusterPageState } from '../../../state/context.ts';
import type { Router } from '../../../state/router.svelte.ts';
import { getDraftFolder, setDraftFolder } from './draft-folders.ts';

/**
 * Opens a YAML file as a drill or a project. The desktop app links a project to its file. A browser must upload it, with
 * the schemas and seeds among `others`, which are the files that were dropped at the same time.
 */
export function openChosenFile(page: ClusterPageState, file: File, text: string, others: readonly File[] = []): void {
  if (!isProjectFile(file.name, text)) openDrill(page, file.name, text);
  else if (window.highwater?.openProject(file) !== true)
    page.workspaceActions.open({ kind: 'project', project: { fileName: file.name, text, others } });
}

function openDrill(page: ClusterPageState, name: string, source: string): void {
  const { drills, router } = page;
  const isNew = page.userDrills.all.get(name)?.source !== source;
  const added = drills.drafts.add(name, source);
  if (isNew) setDraftFolder(page.appPreferences, added, '');
  router.go('drills', [added], { edit: 'yes' });
}

/** Adds and opens a new drill. `write` gets a name that none of the user's drills has, and returns the drill's text. */
export async function createDrill(
  page: ClusterPageState,
  stem: string,
  write: (name: string) => string | Promise<string>,
): Promise<void> {
  // Another window may have taken the name since the files were last read.
  await page.userDrills.reload();
  const file = findFreeDrillFileName(stem, (name) => page.userDrills.all.has(name));
  openDrill(page, file, await write(file.replace('.yaml', '')));
}

/** Gives the folder of a drill's programs to its new name, and keeps the drill on the screen. */
export function followRenamedDrill(
  { appPreferences, router }: Pick<ClusterPageState, 'appPreferences' | 'router'>,
  from: string,
  to: string,
): void {
  setDraftFolder(appPreferences, to, getDraftFolder(appPreferences, from));
  if (router.route.screen === 'drills' && router.route.path[0] === from) router.replace('drills', [to]);
}

/** Deletes a drill of the user, or the changes to a bundled one, and offers to undo that. */
export function deleteDrill(page: ClusterPageState, name: string, message: string): void {
  const { appPreferences, drills, notices, router, userDrills } = page;
  const source = userDrills.all.get(name)?.source;
  if (source === undefined) return;
  const folder = getDraftFolder(appPreferences, name);
  setDraftFolder(appPreferences, name, '');
  userDrills.delete(name);
  const undo = (): void => {
    const restored = userDrills.all.has(name) ? userDrills.add(name, source) : name;
    userDrills.edit(restored, source);
    drills.drafts.check(restored, source).catch(() => undefined);
    setDraftFolder(appPreferences, restored, folder);
    router.go('drills', [restored], { edit: 'yes' });
  };
  notices.done(message, { label: 'Undo', run: undo });
}

/** Opens the draft or library drill that has the run's text. A draft that has changed since is left as it is. */
export function editDrillOfRun(
  { drills, router, appPreferences, userDrills }: ClusterPageState,
  run: DrillRunRecord,
  library: readonly DrillSummary[] = [],
): void {
  const { source, drill, directory } = run;
  const name =
    [...userDrills.all].find(([, draft]) => draft.source === source)?.[0] ??
    library.find((each) => each.source === source && !userDrills.all.has(each.name))?.name ??
    drills.drafts.add(`${drill}.yaml`, source);
  if (directory !== undefined) setDraftFolder(appPreferences, name, directory);
  router.go('drills', [name], { edit: 'yes' });
}

/** Opens a drill in the simulation. `real` is a run of it on real brokers, whose seed is used and which is compared with it. */
export function openSimulation(
  router: Router,
  source: string,
  real?: { readonly runId: string; readonly seed: number },
  change?: WhatIfChange,
): void {
  router.go('drills', ['what-if'], {
    drill: source,
    start: String(Date.now()),
    ...(real && { seed: String(real.seed), real: real.runId }),
    ...(change && { change: JSON.stringify(change) }),
  });
}
