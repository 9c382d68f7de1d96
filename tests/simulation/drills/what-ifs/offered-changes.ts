// Applies every change of a setting that a what-if offers for a drill, with the planner as the witness.

import { expect } from 'vitest';
import type { DrillPlan } from '../../../../main/drills/planning/drill-plan.ts';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { presets } from '../../../../main/drills/clients/producer-presets.ts';
import { readYamlMap } from '../../../../main/serde/yaml/edit-yaml.ts';
import {
  changeDrillSetting,
  listDrillSettings,
  listSettingChoices,
  withSetting,
  type DrillSetting,
} from '../../../../main/drills/common/what-if/drill-variants.ts';
import { requireEditedDrill } from '../../../../main/drills/common/what-if/edited-drill.ts';

const presetNames = presets.map(({ name }) => name);

function readPlannedValue({ producers, topics }: DrillPlan, { kind, of }: DrillSetting): string | null {
  if (kind === 'preset') return producers.find(({ name }) => name === of)?.preset ?? null;
  const topic = topics.find(({ name }) => name === of);
  return kind === 'replication factor' ? String(topic?.replicationFactor) : (topic?.configs[kind] ?? null);
}

export function expectValidChanges(source: string): void {
  const original = planDrill(source, 'the original');
  const file = requireEditedDrill(readYamlMap(source));
  const settings = listDrillSettings(source).filter(({ kind }) => kind !== 'remedy');
  expect(settings).toHaveLength(original.producers.length + 2 * original.topics.length);
  for (const setting of settings) {
    if (setting.kind !== 'preset') expect(setting.value).toBe(readPlannedValue(original, setting));
    for (const [index, value] of listSettingChoices(setting, presetNames).entries()) {
      // Editing the text in place is slow, and touches the same keys for every value.
      const changed =
        index === 0 ? changeDrillSetting(source, setting, value) : JSON.stringify(withSetting(file, setting, value));
      const plan = planDrill(changed, `the drill with the ${setting.kind} of ${setting.of} at ${value}`);
      expect(readPlannedValue(plan, setting)).toBe(value);
    }
  }
}
