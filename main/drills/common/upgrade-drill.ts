// Replaces the former names of steps in a drill that Highwater has stored: in a saved run, in a what-if or among the
// user's drills. No other code knows these names, so a file that the user passes to a command must not use them.

import { isYamlMap, readYamlMap, updateYaml, type YamlMap } from '../../serde/yaml/edit-yaml.ts';

/** Highwater 0.12.0 was the last version that accepted these names, and `hold` with a time. */
const currentNames = new Map([
  ['pause', 'freeze'],
  ['powerLoss', 'powerOff'],
  ['cut', 'cutOff'],
  ['error', 'failRequests'],
  ['fullDisk', 'diskFull'],
  ['skewClock', 'clockSkew'],
  ['holdMessage', 'hold'],
]);
/** A list of runs reads every drill, and parsing is slow, so only a text with such a key is parsed. */
const formerKey = new RegExp(`\\b(?:${[...currentNames.keys(), 'hold'].join('|')})["']?\\s*:`);

export const upgradeStepName = (name: string): string => currentNames.get(name) ?? name;

/** Keeps the comments and the layout. */
export const upgradeDrillSource = (source: string): string =>
  upgradeYaml(source, (file) => {
    const { incident } = file;
    return { ...upgradeSteps(file, 'steps'), ...(isYamlMap(incident) && { incident: upgradeSteps(incident, 'cure') }) };
  });

export const upgradeStepSource = (source: string): string => upgradeYaml(source, upgradeStep);

/** A text that cannot be edited, such as an unfinished draft, stays as it is. The editor then shows its problems. */
function upgradeYaml(source: string, upgrade: (map: YamlMap) => YamlMap): string {
  const map = formerKey.test(source) ? readYamlMap(source) : null;
  try {
    return map === null ? source : updateYaml(source, upgrade(map));
  } catch {
    return source;
  }
}

function upgradeSteps(parent: YamlMap, key: string): YamlMap {
  const steps = parent[key];
  if (!Array.isArray(steps)) return parent;
  return { ...parent, [key]: steps.map((step: unknown) => (isYamlMap(step) ? upgradeStep(step) : step)) };
}

function upgradeStep(step: YamlMap): YamlMap {
  const entries = Object.entries(step).map(([key, value]): [string, unknown] => {
    if (key === 'hold' && (typeof value === 'string' || typeof value === 'number')) return ['wait', value];
    if (key !== 'holdMessage' || !isYamlMap(value)) return [upgradeStepName(key), value];
    const { answer, ...settings } = value;
    return ['hold', answer === true ? { ...settings, message: 'answer' } : settings];
  });
  // A step with both names of an action is invalid, and must not lose one of them.
  return new Map(entries).size === entries.length ? Object.fromEntries(entries) : step;
}
