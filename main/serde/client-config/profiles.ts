// Applies Spring's and Quarkus's profiles. In Spring, a later document overrides an earlier one. Quarkus's profiles, and
// those of Spring's old `spring.profiles` key, override the common entries wherever they are. The module does no I/O.

import type { ConfigDocument, ConfigEntry } from './config-entry.ts';

/** The name of the profile that applies when no other is selected, as in Spring. */
export const defaultProfile = 'default';
const springMarker = /^spring\.(?:profiles|config\.activate\.on-?profile)$/i;
/** Matches an environment variable that Quarkus writes into a deployment, where the profile `prod` is active. */
const deploymentVariable = /^quarkus\.(?:kubernetes|openshift|knative)\.env(?:\.vars\.(.+)|-vars\.(.+)\.value)$/;

/** A parsed profile expression: an OR of ANDs. For example, `prod & eu | !test` is `[['prod', 'eu'], ['!test']]`. */
type Condition = readonly (readonly string[])[];
type ConditionalEntry = {
  readonly entry: ConfigEntry;
  readonly condition: Condition | null;
  readonly isInOrder?: boolean;
};

/**
 * Maps each Spring or Quarkus profile in a configuration file to the entries that apply when it is active. The default
 * profile comes first.
 */
export function entriesByProfile(documents: readonly ConfigDocument[]): ReadonlyMap<string, readonly ConfigEntry[]> {
  const all = markRepeated(documents.flatMap(conditionalEntries));
  const names = new Set([defaultProfile, ...all.flatMap(({ condition }) => (condition ?? []).map(profileNameOf))]);
  return new Map(
    [...names].map((name) => {
      const active = name.split(',');
      const holds = (term: string): boolean => active.includes(term.replace('!', '')) !== term.startsWith('!');
      const applying = all.filter(({ condition }) => condition?.some((terms) => terms.every(holds)) ?? true);
      const rank = ({ condition, isInOrder }: ConditionalEntry): number => Number(condition !== null && !isInOrder);
      const entries = applying.toSorted((a, b) => rank(a) - rank(b)).map(({ entry }) => entry);
      // An environment variable overrides the settings of the file, so it comes last.
      return [name, entries.toSorted((a, b) => Number('variable' in a) - Number('variable' in b))];
    }),
  );
}

/**
 * Turns a Spring profile condition into a profile name that the user can select: `prod & eu` becomes `prod,eu`. For
 * `!test`, the name is `test`, so that the user can also select the case in which the condition is false.
 */
function profileNameOf(terms: readonly string[]): string {
  const required = terms.filter((term) => !term.startsWith('!'));
  return required.length > 0 ? required.join(',') : (terms[0]?.slice(1) ?? defaultProfile);
}

function conditionalEntries(document: ConfigDocument): readonly ConditionalEntry[] {
  const marker = document.find(({ path, value }) => springMarker.test(path) && value !== '');
  const documentCondition = marker === undefined ? null : parseCondition(marker.value);
  const isInOrder = /activate/i.test(marker?.path ?? '');
  return document
    .filter((entry) => entry !== marker)
    .map((entry) => {
      // Quarkus marks a profile's settings with a prefix: `%prod.name`, or `_PROD_NAME` in a .env file.
      const [, profiles, path] = /^%([^.]+)\.(.+)$/.exec(entry.path) ?? /^_([A-Z]+)_(.+)$/.exec(entry.path) ?? [];
      if (profiles === undefined || path === undefined) return { entry, condition: documentCondition, isInOrder };
      const condition = parseCondition(entry.path.startsWith('_') ? profiles.toLowerCase() : profiles);
      return { entry: { ...entry, path }, condition };
    })
    .map(markDeploymentVariable);
}

function markDeploymentVariable(given: ConditionalEntry): ConditionalEntry {
  const { entry, condition } = given;
  const [, current, variable = current] = deploymentVariable.exec(entry.path) ?? [];
  if (variable === undefined) return given;
  return { entry: { ...entry, variable }, condition: condition ?? [['prod']] };
}

/**
 * Sets `isRepeated` on each entry whose value differs from the first value for the same key. Entries are compared only
 * if they have the same profile condition, because a profile is meant to override common settings.
 */
function markRepeated(all: readonly ConditionalEntry[]): readonly ConditionalEntry[] {
  const keyOf = ({ entry, condition }: ConditionalEntry): string => JSON.stringify([condition, entry.path]);
  const firstValues = new Map(all.toReversed().map((each) => [keyOf(each), each.entry.value]));
  return all.map((each) =>
    firstValues.get(keyOf(each)) === each.entry.value ? each : { ...each, entry: { ...each.entry, isRepeated: true } },
  );
}

function parseCondition(text: string): Condition {
  return text.split(/[,|]/).map((alternative) => alternative.replaceAll(/[\s()]/g, '').split('&'));
}
