// Changes one durability setting of a drill file. The module does no I/O.

import { unmetWaitDetail, type DrillStepRecord } from '../contract/drill-views.ts';
import { formatList } from '../core/format.ts';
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
  const { remedy, ...file } = asYamlMap(readYamlMap(source));
  if (!isYamlMap(remedy)) return null;
  const changed = asYamlMap(mergeChange(omit(file, ['teaches', 'predict']), remedy['change']));
  return updateYaml(source, { ...changed, expect: remedy['expect'] });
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
export function changeDrillSetting(
  source: string,
  { kind, of, value: before }: DrillSetting,
  value: string,
  definition?: unknown,
): string {
  if (kind === 'remedy') return applyRemedy(source) ?? source;
  // The lesson describes the original settings, and may be false for the new ones.
  const file = omit(asYamlMap(readYamlMap(source)), ['teaches']);
  const section = kind === 'preset' ? 'producers' : 'topics';
  const entry = asYamlMap(asYamlMap(file[section])[of]);
  const withEntry = (changed: YamlMap): YamlMap => ({
    ...file,
    [section]: { ...asYamlMap(file[section]), [of]: changed },
  });
  if (kind === minInSyncKey) {
    const configs = { ...asYamlMap(entry['configs']), [minInSyncKey]: Number(value) };
    return updateYaml(source, withEntry({ ...entry, configs }));
  }
  if (kind === 'preset') {
    const settings = 'settings' in entry ? { settings: omit(asYamlMap(entry['settings']), durabilityKeys) } : {};
    const changed = withEntry({ ...entry, preset: value, timeouts: 'preset', ...settings });
    return updateYaml(source, withPresetDefinition(changed, value, definition));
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
  return updateYaml(source, { ...withEntry({ ...entry, replicationFactor: Number(value) }), steps });
}

/** The shortest limits that `limitWaits` sets. Replicas can take a while to rejoin, and the verdict should see that. */
const waitSecondsMin = { inSync: 10, other: 2 };

/**
 * Lets each wait continue after about twice the time that it took in an earlier run. With another setting, a condition
 * such as "writes are refused" may never hold, and the run would end without figures to compare.
 */
export function limitWaits(source: string, earlier: readonly DrillStepRecord[]): string {
  return editWaits(source, (wait, index) => {
    const {
      startMs = 0,
      endMs = null,
      outcome,
    } = earlier.find((each) => (each.position ?? each.index) === index) ?? {};
    if (outcome !== 'done' || endMs === null || 'orAfter' in wait) return wait;
    const seconds = Math.max(
      waitSecondsMin['inSync' in wait ? 'inSync' : 'other'],
      Math.ceil((endMs - startMs) / 500) + 1,
    );
    return { ...omit(wait, ['within']), orAfter: `${seconds}s` };
  });
}

function editWaits(source: string, edit: (wait: YamlMap, index: number) => YamlMap): string {
  const file = asYamlMap(readYamlMap(source));
  const steps = asYamlList(file['steps']).map((step, index) => {
    const { wait } = asYamlMap(step);
    return isYamlMap(wait) ? { ...asYamlMap(step), wait: edit(wait, index) } : step;
  });
  return updateYaml(source, { ...file, steps });
}

const withoutWaitLimits = (source: string): string =>
  // Runs that were saved by earlier versions changed the preset without adding `timeouts`.
  JSON.stringify(readYamlMap(editWaits(source, (wait) => omit(wait, ['within', 'orAfter']))), (key, value: unknown) =>
    key === 'timeouts' && value === 'preset' ? undefined : value,
  );

/** Names the steps that continued without their condition, or returns null if there are none. */
export function describeUnmetWaits(steps: readonly DrillStepRecord[]): string | null {
  const unmet = steps.filter(({ detail }) => detail.startsWith(unmetWaitDetail));
  if (unmet.length === 0) return null;
  return `This run continued without waiting any longer for ${unmet.length === 1 ? 'step' : 'steps'} ${formatList(unmet.map(({ index, text }) => `${index + 1} (${text})`))}.`;
}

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
      if (withoutWaitLimits(expected) === withoutWaitLimits(variant)) return { setting, before: before.value };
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
