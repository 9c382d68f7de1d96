// The presets that a cluster offers: the built-in ones, those of its project file, and those that the user saved.

import * as v from 'valibot';
import { ClusterError } from '../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import type { OutputOf } from '../contract/contract.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import type { ProducerConfigInput } from '../contract/producer-config-views.ts';
import { savedPresetsMax, type ProducerPresetView } from '../contract/producer-views.ts';
import { suggestName } from '../core/text/closest-name.ts';
import {
  presetDefinitionsSchema,
  presetNameSchema,
  presetVerdictsSchema,
  resolvePresetDefinition,
  toPresetDefinition,
  type PresetDefinitions,
  type PresetVerdicts,
} from '../drills/clients/preset-definition.ts';
import {
  explainSetting,
  presets,
  producerPropertyNames,
  type ProducerPreset,
  type ProducerSettingName,
  type ProducerSettings,
} from '../drills/clients/producer-presets.ts';
import {
  checkProducerConfig,
  formatObservedSettings,
  formatProducerSettings,
} from './producer-config/producer-config.ts';

export type CatalogPreset = ProducerPreset & Pick<ProducerPresetView, 'origin' | 'library'>;
type PresetStorage = Pick<ClusterDirectory, 'readDocument' | 'writeDocument'>;
type CatalogEndpoint =
  `producers.${'presets' | 'checkConfig' | 'observedConfig' | `${'save' | 'delete' | 'restore'}Preset`}`;
type SavedPreset = OutputOf<'producers.deletePreset'>;

const fileSchema = v.object({
  project: presetDefinitionsSchema,
  saved: presetDefinitionsSchema,
  verdicts: v.optional(presetVerdictsSchema, {}),
});

const omit = <Value>(all: Readonly<Record<string, Value>>, names: readonly string[]): Record<string, Value> =>
  Object.fromEntries(Object.entries(all).filter(([name]) => !names.includes(name)));

export class PresetCatalog {
  readonly #storage: PresetStorage | null;

  /** `storage` is null for a connection that has no directory, which then has only the built-in presets. */
  constructor(storage: PresetStorage | null) {
    this.#storage = storage;
  }

  handlers(): Pick<EndpointHandlers, CatalogEndpoint> {
    return {
      'producers.presets': () => this.list().map(toPresetView),
      'producers.checkConfig': (input) => {
        const { given, recommended: _, ...view } = checkProducerConfig(input);
        return { ...view, canRun: given !== null };
      },
      'producers.observedConfig': ({ acks, delivery, timeoutMs }) =>
        formatObservedSettings({ acks: [acks], delivery }) + (timeoutMs ? `request.timeout.ms=${timeoutMs}\n` : ''),
      'producers.savePreset': ({ name, config, replace }) => this.#save(name, config, replace),
      'producers.deletePreset': ({ name }) => this.#delete(name),
      'producers.restorePreset': (preset) => this.#add(preset, false),
    };
  }

  /** `project` replaces the presets of the project file that was last applied to the cluster. */
  list(project?: PresetDefinitions): readonly CatalogPreset[] {
    const file = this.#read();
    const fromProject = project ?? file.project;
    // A project file can gain a preset with a saved one's name. The saved one is then hidden, but not deleted.
    const own = Object.entries({ ...file.saved, ...fromProject }).map(([name, definition]): CatalogPreset => {
      const settings = resolvePresetDefinition(definition);
      const origin = Object.hasOwn(fromProject, name) ? 'project' : 'saved';
      const stored = origin === 'saved' ? file.verdicts[name] : undefined;
      return { name, title: name, ...(stored ?? judgeAsJava(settings)), settings, origin };
    });
    return [...presets.map((preset): CatalogPreset => ({ ...preset, origin: 'built-in' })), ...own];
  }

  /** Throws ClusterError if there is no such preset. */
  find(name: string, project?: PresetDefinitions): CatalogPreset {
    const all = this.list(project);
    const found = all.find((each) => each.name === name);
    if (found !== undefined) return found;
    const names = all.map((each) => each.name);
    throw new ClusterError('UNKNOWN_PRESET', `there is no preset ${name}`, suggestName(name, names));
  }

  /** Returns the presets that are not built in. */
  export(): { readonly presets: PresetDefinitions; readonly presetVerdicts: PresetVerdicts } {
    const { saved, project, verdicts } = this.#read();
    return { presets: { ...saved, ...project }, presetVerdicts: omit(verdicts, Object.keys(project)) };
  }

  /** Gives a new cluster the exported presets of another. */
  import(saved: PresetDefinitions, verdicts: PresetVerdicts): void {
    if (Object.keys(saved).length > 0) this.#write({ project: {}, saved, verdicts });
  }

  setProjectPresets(project: PresetDefinitions): void {
    if (!this.hasProjectPresets(project)) this.#write({ ...this.#read(), project });
  }

  hasProjectPresets(project: PresetDefinitions): boolean {
    return JSON.stringify(this.#read().project) === JSON.stringify(project);
  }

  #save(name: string, config: ProducerConfigInput, replace: boolean): null {
    // A preset is not tied to a topic, so a topic's risks are no part of its verdict.
    const { given, library, verdict, summary } = requireRunnable({ ...config, topic: undefined });
    const judged = library === null ? undefined : { library: library.title, isSafe: verdict === 'safe', summary };
    return this.#add({ name, definition: toPresetDefinition(given), verdict: judged }, replace);
  }

  #add({ name, definition, verdict }: SavedPreset, replace: boolean): null {
    const [issue] = v.safeParse(presetNameSchema, name).issues ?? [];
    if (issue !== undefined) throw new ClusterError('INVALID_PRESET_NAME', issue.message, 'choose another name');
    const file = this.#read();
    if (Object.hasOwn(file.project, name)) {
      throw new ClusterError('INVALID_PRESET_NAME', `the project file defines ${name}`, 'choose another name');
    }
    if (Object.hasOwn(file.saved, name) && !replace) {
      throw new ClusterError('PRESET_EXISTS', `a preset named ${name} exists`, 'replace it, or choose another name');
    }
    const parsed = v.safeParse(presetDefinitionsSchema, { [name]: definition });
    if (!parsed.success) throw new ClusterError('INVALID_PRODUCER_CONFIG', parsed.issues[0].message);
    const saved = { ...file.saved, ...parsed.output };
    if (Object.keys(saved).length > savedPresetsMax) {
      throw new ClusterError('TOO_MANY_PRESETS', `at most ${savedPresetsMax} presets can be saved`, 'delete one');
    }
    const verdicts = { ...omit(file.verdicts, [name]), ...(verdict && { [name]: verdict }) };
    return this.#write({ ...file, saved, verdicts });
  }

  #delete(name: string): SavedPreset {
    if (this.find(name).origin !== 'saved') {
      throw new ClusterError('PRESET_NOT_SAVED', `${name} is built in or comes from the project file`);
    }
    const file = this.#read();
    this.#write({ ...file, saved: omit(file.saved, [name]), verdicts: omit(file.verdicts, [name]) });
    return { name, definition: file.saved[name] ?? {}, verdict: file.verdicts[name] };
  }

  #read(): v.InferOutput<typeof fileSchema> {
    return this.#storage?.readDocument('presets.json', fileSchema) ?? { project: {}, saved: {}, verdicts: {} };
  }

  #write(file: v.InferOutput<typeof fileSchema>): null {
    if (this.#storage === null) throw new ClusterError('NO_DIRECTORY', 'this connection has no place to save presets');
    // One invalid entry would make the whole file unreadable.
    this.#storage.writeDocument('presets.json', v.parse(fileSchema, file));
    return null;
  }
}

function judgeAsJava(settings: ProducerSettings): Pick<ProducerPreset, 'isSafe' | 'summary'> {
  const { verdict, summary } = checkProducerConfig({ text: formatProducerSettings(settings), library: 'java' });
  return { isSafe: verdict === 'safe', summary };
}

/** Checks a configuration. Throws ClusterError if the library rejects it, or if its settings are unknown. */
export function requireRunnable(config: ProducerConfigInput) {
  const check = checkProducerConfig(config);
  if (check.given === null) throw new ClusterError('INVALID_PRODUCER_CONFIG', check.summary.replace(/\.$/, ''));
  return {
    ...check,
    given: limitInFlight(check.given),
    recommended: check.recommended && limitInFlight(check.recommended),
  };
}

/** A broker remembers a producer's last five batches, so Highwater's producer is idempotent only up to five in flight. */
function limitInFlight(settings: ProducerSettings): ProducerSettings {
  const { enableIdempotence, maxInFlightRequestsPerConnection: inFlight } = settings;
  return { ...settings, maxInFlightRequestsPerConnection: enableIdempotence ? Math.min(5, inFlight) : inFlight };
}

export function toPresetView({ settings, ...preset }: CatalogPreset): ProducerPresetView {
  return {
    ...preset,
    definition: preset.origin === 'built-in' ? null : toPresetDefinition(settings),
    settings: (Object.keys(producerPropertyNames) as ProducerSettingName[]).map((setting) => ({
      name: producerPropertyNames[setting],
      value: String(settings[setting]),
      sentence: explainSetting(setting, settings),
    })),
  };
}
