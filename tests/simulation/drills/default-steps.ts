// Builds the drills that a user gets from the builder's empty scenario by adding steps and changing no value.

import { buildScenarioDrill, drillScenarios } from '../../../main/drills/common/templates/drill-scenarios.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { buildDrillGrammar } from '../../../main/drills/file-format/drill-grammar.ts';
import { summarizeDrillPlan } from '../../../main/drills/drill-library.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { asYamlList, asYamlMap, insertYamlItem, readYamlMap } from '../../../main/serde/yaml/edit-yaml.ts';
import {
  describeAlternative,
  initialValue,
  listAlternatives,
} from '../../../renderer/features/drills/builder/drill-forms.ts';
import { memberShape } from '../../../renderer/features/drills/builder/drill-names.ts';

const grammar = buildDrillGrammar();
const scenario = assertDefined(drillScenarios.at(-1), 'the empty scenario');
const empty = buildScenarioDrill('defaults', scenario, { racks: [null, null, null], controllers: 0 });
const stepShape = assertDefined(memberShape(memberShape(grammar.file, 'steps'), 0), 'the shape of a step');

const summarize = (source: string) => summarizeDrillPlan(planDrill(source, 'the drill'));
const scopeOf = (source: string) => ({
  grammar,
  file: asYamlMap(readYamlMap(source)),
  leavesBrokerDown: summarize(source).leavesBrokerDown,
});
const emptyScope = scopeOf(empty);
const actions = listAlternatives(emptyScope, stepShape).filter(
  (each) => !describeAlternative(emptyScope, each).isDisabled,
);

export const defaultActions = actions.map(({ key }) => key);

export function buildDefaultDrill(keys: readonly string[]) {
  let source = empty;
  for (const key of keys) {
    const scope = scopeOf(source);
    const { shape } = assertDefined(
      actions.find((each) => each.key === key),
      key,
    );
    source = insertYamlItem(source, 'steps', asYamlList(scope.file['steps']).length, {
      [key]: initialValue(scope, shape),
    });
  }
  return { plan: planDrill(source, 'the drill'), warnings: summarize(source).warnings ?? [] };
}
