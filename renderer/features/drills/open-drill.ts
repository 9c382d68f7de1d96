// Opens a chosen or dropped drill file in the editor.

import type { Page } from '../../state/context.ts';

export function openDrill({ drills, router }: Pick<Page, 'drills' | 'router'>, name: string, source: string): void {
  void drills.drafts.write(name, source);
  router.go('drills', [name], { edit: 'yes' });
}
