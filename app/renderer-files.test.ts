// Content from messages, clusters and files must be shown only as text: the page runs only its own scripts and never
// injects HTML.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { buildSecurityHeaders } from './renderer-files.ts';

test("the content security policy allows only the page's own scripts and forbids framing", () => {
  const policy = buildSecurityHeaders([])['content-security-policy'] ?? '';
  const rules = new Map(policy.split('; ').map((rule) => [rule.split(' ')[0], rule.split(' ').slice(1).join(' ')]));
  expect(rules.get('script-src') ?? rules.get('default-src')).toBe("'self'");
  expect(rules.get('frame-ancestors')).toBe("'none'");
  expect(policy).not.toMatch(/script-src[^;]*unsafe|default-src[^;]*(\*|unsafe)/);
});

test('no renderer source injects HTML or evaluates strings', () => {
  const root = fileURLToPath(new URL('../renderer', import.meta.url));
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
    (name) => /\.(svelte|ts)$/.test(name) && !/\.test\.ts$|^dev\b/.test(name),
  );
  expect(files.length).toBeGreaterThan(100);
  const writes = /\{@html|\.(inner|outer)HTML\b|insertAdjacentHTML|document\.write|\beval\(|new Function\(|srcdoc=/;
  expect(files.filter((name) => writes.test(readFileSync(join(root, name), 'utf8')))).toEqual([]);
});
