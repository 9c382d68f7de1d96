import { expect, test } from 'vitest';
import { findScriptedAnswer } from './confirm-services.ts';

test('--yes accepts commands, and replaces a container only together with its own option', () => {
  expect(findScriptedAnswer({}, { yes: true })).toBe(true);
  expect(findScriptedAnswer({ replacesContainers: true }, { yes: true })).toBeUndefined();
  expect(findScriptedAnswer({ replacesContainers: true }, { yes: true, 'replace-containers': true })).toBe(true);
});
