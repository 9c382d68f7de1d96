// Suggests changes to the keys, groups and copiers of a drill that bear on the subject of its result.

import type { DrillRunRecord } from '../../../contract/drill-views.ts';
import { isKeyOf } from '../../../contract/measures.ts';
import type { Harm } from '../../../results/timeline/rank-harms.ts';
import { asYamlMap, type YamlMap } from '../../../serde/yaml/edit-yaml.ts';
import { positionOf, type SuggestedChange } from './what-ifs.ts';
import { readEditedDrill, type EditedDrill } from './edited-drill.ts';

/** More members would make the simulation slow. */
const membersMax = 24;

export const suggestEdit = (
  label: string,
  section: 'topics' | 'producers' | 'groups' | 'copiers',
  name: string,
  values: YamlMap,
): SuggestedChange => ({ label, change: { kind: 'edit', patch: { [section]: { [name]: values } }, label } });

export function suggestClientChanges(run: DrillRunRecord, harm: Harm | null): SuggestedChange[] {
  const file = readEditedDrill(run.source);
  if (file === null || harm === null) return [];
  return [...suggestForGroup(file, run, harm), ...suggestForCopier(file, harm)];
}

function suggestForGroup(file: EditedDrill, { steps }: DrillRunRecord, { client, measure }: Harm): SuggestedChange[] {
  const group = file.groups?.[client ?? ''];
  if (client === null || group === undefined) return [];
  const edit = (words: string, values: YamlMap) => suggestEdit(`“${client}” ${words}`, 'groups', client, values);
  const findStep = (action: string, target?: string) =>
    steps.find((step) => {
      const value = asYamlMap(file.steps[positionOf(step)])[action];
      return !step.isSkipped && value !== undefined && (target === undefined || value === target);
    });
  const [crash, poison, newKeys] = [findStep('crashMember', client), findStep('poison', client), findStep('keys')];
  const partitions = file.topics[group.topic]?.partitions ?? 1;
  const suggestions: SuggestedChange[] = [];

  if (measure === 'skipped' && group.background)
    suggestions.push(edit('committed only after processing', { background: false }));
  // The Kafka setting overrides the key, so an edit must change the one that is in effect.
  const statedReset = group.settings?.['auto.offset.reset'];
  const offsetReset = String(statedReset ?? group.offsetReset).toLowerCase();
  if ((offsetReset === 'none' || (measure === 'skipped' && offsetReset === 'latest')) && file.remedy === undefined) {
    const values =
      statedReset === undefined ? { offsetReset: 'earliest' } : { settings: { 'auto.offset.reset': 'earliest' } };
    suggestions.push(edit('used auto.offset.reset=earliest', values));
  }
  if (measure === 'deliveredAgain' && group.maxPollInterval !== undefined && group.maxPollInterval !== '5m')
    suggestions.push(edit('had five minutes between polls', { maxPollInterval: '5m' }));
  if (poison && group.deadLetters !== undefined) {
    const change = { kind: 'act', atMs: poison.startMs, step: `sendDeadLetters: ${client}` } as const;
    suggestions.push({ label: `“${client}” sent dead letters at once`, change });
  }
  if (crash && measure !== 'skipped') {
    const isEager = group.protocol !== 'consumer' && group.assignor !== 'cooperative-sticky';
    const words = isEager ? 'used the cooperative assignor' : 'used the eager range assignor';
    suggestions.push(edit(words, { protocol: 'classic', assignor: isEager ? 'cooperative-sticky' : 'range' }), {
      label: 'the member left cleanly',
      change: { kind: 'replace', index: crash.index, verb: 'stopMember' },
    });
  }
  if (measure === 'overtaken' && newKeys)
    suggestions.push({ label: 'the key stayed the same', change: { kind: 'skip', index: newKeys.index } });
  if (measure === 'maxLag') suggestions.push(...suggestCompositeKeys(file, group.topic, partitions));
  const canGrow = (group.members ?? 1) < partitions && partitions <= membersMax;
  if (canGrow && isKeyOf(measure, 'maxLag', 'overtaken'))
    suggestions.push(edit(`started with ${partitions} members`, { members: partitions }));
  return suggestions;
}

function suggestCompositeKeys({ producers = {} }: EditedDrill, topic: string, suffixes: number): SuggestedChange[] {
  return Object.entries(producers).flatMap(([name, producer]) => {
    const keys = asYamlMap(producer.keys);
    if (producer.topic !== topic || suffixes === 1 || !('hot' in keys) || 'suffixes' in keys) return [];
    return suggestEdit(`“${name}” used a composite key from the start`, 'producers', name, { keys: { suffixes } });
  });
}

const modeWords = {
  'exactly-once': 'used a transaction',
  'at-most-once': 'committed before writing',
  'at-least-once': 'committed after writing',
};

function suggestForCopier({ copiers = {} }: EditedDrill, { client, kind }: Harm): SuggestedChange[] {
  const copier = copiers[client ?? ''];
  if (client === null || copier === undefined || kind !== 'records') return [];
  return Object.entries(modeWords)
    .filter(([mode]) => mode !== copier.mode)
    .map(([mode, words]) => suggestEdit(`“${client}” ${words}`, 'copiers', client, { mode }));
}
