// Runs the scenarios in testdata/*.txt against the QuorumStateMachine. UPDATE_SCENARIOS=1 rewrites the expected lines.
// Use it only if you can explain every line that changes.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { QuorumScenarioRunner } from './quorum-scenario.test-kit.ts';

const directory = new URL('./testdata/', import.meta.url);

/**
 * Returns the scenario text with the actual effects in place of the expected ones. A heading (`== …`) starts a new
 * node.
 */
function replay(text: string): string {
  let scenario = new QuorumScenarioRunner();
  const lines: string[] = [];
  for (const line of text.split('\n')) {
    if (line.startsWith('    ')) continue;
    lines.push(line);
    if (line.startsWith('==')) scenario = new QuorumScenarioRunner();
    if (line === '' || line.startsWith('#') || line.startsWith('==')) continue;
    lines.push(...scenario.play(line).map((effect) => `    ${effect}`));
  }
  return lines.join('\n');
}

describe('quorum scenarios', () => {
  it.each(readdirSync(directory).filter((name) => name.endsWith('.txt')))(
    'replaying %s makes the node take exactly the actions that the file lists',
    (name) => {
      const path = new URL(name, directory);
      const expected = readFileSync(path, 'utf8');
      const actual = replay(expected);
      if (process.env['UPDATE_SCENARIOS'] === '1') writeFileSync(path, actual);
      else expect(actual).toBe(expected);
    },
  );
});
