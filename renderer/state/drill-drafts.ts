// Validates the user's drills on the open cluster's engine. `UserDrills` keeps them across cluster switches.

import { drillFileCharactersMax } from '../../main/contract/drill-source.ts';
import { formatCount } from '../text/format.ts';
import type { DrillDraft, UserDrills } from './user-drills.svelte.ts';

type CheckResult = Pick<DrillDraft, 'problems' | 'summary'>;
type Check = (source: string) => Promise<CheckResult>;

/** Returns a validation result with a size error if the drill source exceeds the engine's limit, otherwise null. */
function checkLengthLimit({ length }: string): CheckResult | null {
  if (length <= drillFileCharactersMax) return null;
  const message = `the file has ${formatCount(length)} characters, ${formatCount(drillFileCharactersMax)} are allowed`;
  return { problems: [{ path: [], message }], summary: null };
}

export class DrillDrafts {
  readonly #check: Check;
  readonly #drills: UserDrills;

  constructor(check: Check, drills: UserDrills) {
    this.#check = check;
    this.#drills = drills;
  }

  /** Validates a text of the named drill. It never changes the drill's text, because the call may be outdated. */
  async check(name: string, source: string): Promise<CheckResult> {
    const { problems, summary } = checkLengthLimit(source) ?? (await this.#check(source));
    this.#drills.setChecked(name, { source, problems, summary });
    return { problems, summary };
  }

  /** Adds a drill without replacing one, validates it, and returns its name. */
  add(wantedName: string, source: string): string {
    const name = this.#drills.add(wantedName, source);
    // Ignore a failed request, because the editor validates the drill again, and so does its run.
    this.check(name, source).catch(() => undefined);
    return name;
  }

  /** Validates the drills that have no validation result, such as those that were just read from their files. */
  async checkRemaining(): Promise<void> {
    for (const name of this.#drills.all.keys()) {
      const draft = this.#drills.all.get(name);
      if (draft?.summary === null && draft.problems.length === 0) await this.check(name, draft.source);
    }
  }
}
