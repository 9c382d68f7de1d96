import { expect, test } from 'vitest';
import { writeJunit } from './junit-xml.ts';

test('a suite counts each outcome, escapes its texts, and keeps line breaks out of attributes', () => {
  const cases = [
    { className: 'a&b', name: 'passes', outcome: null },
    { className: 'a', name: 'prints', outcome: null, content: '1 < 2' },
    { className: 'a', name: 'breaks', outcome: 'error', content: 'first\nsecond' },
    { className: 'a', name: 'is idle', outcome: 'skipped', content: 'long', message: 'short' },
  ] as const;
  const suite = { name: 'shop', elapsedMs: 1500, properties: { seed: '7' }, cases, outputs: ['done'], canSkip: true };
  expect(writeJunit([suite])).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="highwater drills">
  <testsuite name="shop" tests="4" failures="0" errors="1" skipped="1" time="1.500">
    <properties><property name="seed" value="7"/></properties>
    <testcase classname="a&amp;b" name="passes"></testcase>
    <testcase classname="a" name="prints"><system-out>1 &lt; 2</system-out></testcase>
    <testcase classname="a" name="breaks"><error message="first">first
second</error></testcase>
    <testcase classname="a" name="is idle"><skipped message="short">long</skipped></testcase>
    <system-out>done</system-out>
  </testsuite>
</testsuites>
`);
});
