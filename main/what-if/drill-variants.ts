// Changes one durability setting of a drill file. The module does no I/O.

import { isWaitStep, type DrillStepRecord } from '../contract/drill-views.ts';
import { asYamlList, asYamlMap, isYamlMap, readYamlMap, updateYaml, type YamlMap } from '../serde/yaml/edit-yaml.ts';

export type DrillSetting = {
  readonly kind: 'remedy' | 'preset' | 'min.insync.replicas' | 'replication factor';
  /** The name of the producer or the topic, or the description of the remedy. */
  readonly of: string;
  /** Null if the cluster's default applies. */
  readonly value: string | null;
  /** The numbers with which the drill can run. Null for a preset or a remedy. */
  readonly range: { readonly min: number; readonly max: number } | null;
};

/** The producer settings that would override the values of a preset. */
const durabilityKeys = ['acks', 'enable.idempotence', 'enableIdempotence', 'retries'];
const minInSyncKey = 'min.insync.replicas';

export function listDrillSettings(source: string): readonly DrillSetting[] {
  const file = asYamlMap(readYamlMap(source));
  const brokers = Number(asYamlMap(file['cluster'])['brokers'] ?? 3);
  const presets = Object.entries(asYamlMap(file['producers'])).map(([of, producer]): DrillSetting => {
    const { preset = 'durable', settings } = asYamlMap(producer);
    const overrides = Object.entries(asYamlMap(settings)).filter(([key]) => durabilityKeys.includes(key));
    const changes = overrides.map(([key, value]) => `${key}=${toText(value)}`);
    const value = changes.length === 0 ? toText(preset) : `${toText(preset)} (${changes.join(', ')})`;
    return { kind: 'preset', of, value, range: null };
  });
  const ofTopics = Object.entries(asYamlMap(file['topics'])).flatMap(([of, topic]): DrillSetting[] => {
    const { replicationFactor, without, configs } = asYamlMap(topic);
    const available = without === undefined ? brokers : brokers - 1;
    const replicas = Number(replicationFactor ?? Math.max(1, Math.min(3, available)));
    const minInSync = asYamlMap(configs)[minInSyncKey];
    return [
      {
        kind: minInSyncKey,
        of,
        value: minInSync === undefined ? null : toText(minInSync),
        range: { min: 1, max: replicas },
      },
      {
        kind: 'replication factor',
        of,
        value: String(replicas),
        range: { min: 1 + countNamedFollowers(file, of), max: available },
      },
    ];
  });
  const { say } = asYamlMap(file['remedy']);
  const remedies = typeof say === 'string' ? [{ kind: 'remedy', of: say, value: null, range: null } as const] : [];
  return [...remedies, ...presets, ...ofTopics];
}

/** Returns the drill file with its remedy, or null if it has none. */
export function applyRemedy(source: string): string | null {
  const file = asYamlMap(readYamlMap(source));
  return isYamlMap(file['remedy']) ? updateYaml(source, withRemedy(file)) : null;
}

function withRemedy({ remedy, ...file }: YamlMap): YamlMap {
  if (!isYamlMap(remedy)) return file;
  return { ...asYamlMap(mergeChange(omit(file, ['teaches', 'predict']), remedy['change'])), expect: remedy['expect'] };
}

/** Maps are merged. A map that meets a list, such as `steps`, changes the keys that each item already has. */
function mergeChange(value: unknown, change: unknown): unknown {
  if (!isYamlMap(change)) return change;
  if (Array.isArray(value))
    return value.map((item) =>
      mergeChange(
        item,
        omit(
          change,
          Object.keys(change).filter((key) => !(key in asYamlMap(item))),
        ),
      ),
    );
  const map = asYamlMap(value);
  return {
    ...map,
    ...Object.fromEntries(Object.entries(change).map(([key, each]) => [key, mergeChange(map[key], each)])),
  };
}

/** Returns how many followers of the topic the steps name as roles. */
function countNamedFollowers(file: YamlMap, topic: string): number {
  const roles = [
    ...JSON.stringify(file['steps'] ?? []).matchAll(/"(other )?(?:plain )?follower (?:in ISR )?of ([^"]+)-\d+"/g),
  ];
  return Math.max(0, ...roles.flatMap(([, other, name]) => (name === topic ? [other === undefined ? 1 : 2] : [])));
}

/** Copies the settings of a user's own preset into a drill file. A built-in preset has no `definition` to copy. */
export function withPresetDefinition(file: YamlMap, name: string, definition: unknown): YamlMap {
  if (!isYamlMap(definition)) return file;
  const presets = { ...asYamlMap(file['presets']), [name]: definition };
  if ('presets' in file) return { ...file, presets };
  const entries = Object.entries(file);
  return Object.fromEntries(entries.toSpliced(Object.keys(file).indexOf('producers'), 0, ['presets', presets]));
}

/**
 * Returns the drill file with one setting changed. `definition` holds the settings of a new preset that is not built
 * in. Throws if the text cannot be edited safely.
 */
export const changeDrillSetting = (
  source: string,
  setting: DrillSetting,
  value: string,
  definition?: unknown,
): string => updateYaml(source, withSetting(asYamlMap(readYamlMap(source)), setting, value, definition));

export function withSetting(
  original: YamlMap,
  { kind, of, value: before }: DrillSetting,
  value: string,
  definition?: unknown,
): YamlMap {
  if (kind === 'remedy') return withRemedy(original);
  // The lesson describes the original settings, and may be false for the new ones.
  const file = omit(original, ['teaches']);
  const section = kind === 'preset' ? 'producers' : 'topics';
  const entry = asYamlMap(asYamlMap(file[section])[of]);
  const withEntry = (changed: YamlMap): YamlMap => ({
    ...file,
    [section]: { ...asYamlMap(file[section]), [of]: changed },
  });
  if (kind === minInSyncKey) {
    const configs = { ...asYamlMap(entry['configs']), [minInSyncKey]: Number(value) };
    return withEntry({ ...entry, configs });
  }
  if (kind === 'preset') {
    const settings = 'settings' in entry ? { settings: omit(asYamlMap(entry['settings']), durabilityKeys) } : {};
    const changed = withEntry({ ...entry, preset: value, timeouts: 'preset', ...settings });
    return withPresetDefinition(changed, value, definition);
  }
  // A step that waits for an ISR of some size must wait for as many more or fewer replicas.
  const steps = asYamlList(file['steps']).map((step) => {
    const wait = asYamlMap(asYamlMap(step)['wait']);
    const inSync = asYamlMap(wait['inSync']);
    const isOfTopic = [inSync['of'], toText(inSync['of']).replace(/-\d+$/, '')].includes(of);
    if (!isOfTopic) return step;
    const size = Math.max(1, Number(inSync['size']) + Number(value) - Number(before));
    return { ...asYamlMap(step), wait: { ...wait, inSync: { ...inSync, size } } };
  });
  return { ...withEntry({ ...entry, replicationFactor: Number(value) }), steps };
}

/**
 * Gives each wait the length that it had in an earlier run on real brokers, because another setting may meet its
 * condition later or never. The roles stay, since real brokers have other numbers in each run.
 */
export function keepWaitTimes(source: string, earlier: readonly DrillStepRecord[]): string {
  const file = asYamlMap(readYamlMap(source));
  const steps = asYamlList(file['steps'])
    .map(asYamlMap)
    .map((step, position) => {
      const record = earlier.find((each) => !each.isCleanUp && (each.position ?? each.index) === position);
      if (record?.outcome !== 'done' || record.endMs === null || !isWaitStep(record) || !isYamlMap(step['wait']))
        return step;
      return { wait: `${Math.round(record.endMs - record.startMs)}ms` };
    });
  return updateYaml(source, { ...file, steps });
}

const withoutWaits = (file: YamlMap): string =>
  // Runs that were saved by earlier versions changed the preset without adding `timeouts`.
  JSON.stringify(
    { ...file, steps: asYamlList(file['steps']).filter((step) => !('wait' in asYamlMap(step))) },
    (key, value: unknown) => (key === 'timeouts' && value === 'preset' ? undefined : value),
  );

export const nameDrillSetting = ({ kind, of }: DrillSetting): string =>
  kind === 'remedy' ? 'the remedy' : `${kind} of ${of}`;

export type SettingChange = { readonly setting: DrillSetting; readonly before: string | null };

/** Returns the setting that `changeDrillSetting` changed to turn one file into the other, or null if there is none. */
export function findSingleChange(original: string, variant: string): SettingChange | null {
  const settings = listDrillSettings(variant);
  for (const before of listDrillSettings(original)) {
    const setting =
      before.kind === 'remedy'
        ? { ...before, value: before.of }
        : settings.find(({ kind, of }) => kind === before.kind && of === before.of);
    if (setting === undefined || setting.value === null || setting.value === before.value) continue;
    try {
      const definition = asYamlMap(readYamlMap(variant)?.['presets'])[setting.value];
      const expected = changeDrillSetting(original, before, setting.value, definition);
      if (withoutWaits(asYamlMap(readYamlMap(expected))) === withoutWaits(asYamlMap(readYamlMap(variant))))
        return { setting, before: before.value };
    } catch {
      // The original cannot be edited, so the variant was not made from it.
    }
  }
  return null;
}

export const describeSettingChange = ({ setting, before }: SettingChange): string =>
  setting.kind === 'remedy'
    ? `with ${setting.of}`
    : `with the ${nameDrillSetting(setting)} at ${setting.value} instead of ${before ?? 'the default'}`;

const toText = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value ?? null));
export const omit = (map: YamlMap, keys: readonly string[]): YamlMap =>
  Object.fromEntries(Object.entries(map).filter(([key]) => !keys.includes(key)));
