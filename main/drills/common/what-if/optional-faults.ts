// A fault that matches nothing fails a drill. In a what-if or a fix, that can be the very effect of the change.

import { isYamlMap, type YamlMap } from '../../../serde/yaml/edit-yaml.ts';

/** The steps whose faults can match nothing. */
const matchingSteps = ['hold', 'failRequests', 'diskError'];

/** Marks those faults as optional, so that the verdict only states that one matched nothing. */
export function withOptionalFaults<File extends YamlMap>(file: File): File {
  const { steps } = file;
  if (!Array.isArray(steps)) return file;
  const canMiss = (step: YamlMap): boolean => step['ends'] !== true && matchingSteps.some((name) => name in step);
  return {
    ...file,
    steps: steps.map((step: unknown) => (isYamlMap(step) && canMiss(step) ? { ...step, optional: true } : step)),
  };
}
