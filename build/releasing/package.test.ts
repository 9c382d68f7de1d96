import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { buildElectronBuilderOptions, dropEmptySigningVariables } from './package.mjs';
import { extractReleaseNotes } from './release-notes.mjs';

test("sets the app's homepage and update source to the repository only when built by GitHub Actions", () => {
  const github = { GITHUB_REPOSITORY: 'owner/name', GITHUB_SERVER_URL: 'https://git.example' };
  expect(buildElectronBuilderOptions(github, 'linux', {})).toEqual([
    '-c.extraMetadata.homepage=https://git.example/owner/name',
    '-c.publish.provider=github',
    '-c.publish.owner=owner',
    '-c.publish.repo=name',
  ]);
  expect(buildElectronBuilderOptions({}, 'linux', {})).toEqual(['-c.extraMetadata.homepage=file:///opt/Highwater']);
  expect(buildElectronBuilderOptions({}, 'win32', { homepage: 'https://highwater.example' })).toEqual([]);
});

test('macOS builds fall back to an ad-hoc signature, and empty signing variables are removed from the environment', () => {
  const adHoc = '-c.mac.identity=-';
  expect(buildElectronBuilderOptions({ CSC_LINK: '' }, 'darwin', {})).toContain(adHoc);
  expect(buildElectronBuilderOptions({ CSC_LINK: 'a key' }, 'darwin', {})).not.toContain(adHoc);
  const env = { CSC_LINK: '', WIN_CSC_LINK: 'a key', APPLE_ID: '', PATH: '' };
  expect(dropEmptySigningVariables(env)).toEqual({ WIN_CSC_LINK: 'a key', PATH: '' });
});

test("release notes are the version's section of the changelog", () => {
  const changelog =
    '# Changelog\n\n## Unreleased\n\n- soon\n\n## 0.2.0 (2030-01-01)\n\n### Added\n\n- this\n\n## 0.1.0\n';
  expect(extractReleaseNotes(changelog, '0.2.0')).toBe('### Added\n\n- this\n');
  expect(() => extractReleaseNotes(changelog, '0.1.0')).toThrow('no section "## 0.1.0"');
  expect(() => extractReleaseNotes(changelog, '0.2')).toThrow('no section');
});

test('the Debian package adds libatomic to the dependencies of Electron, and the manual names it too', () => {
  const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
  const { deb } = parse(read('electron-builder.yml')) as { deb: { fpm: string[]; depends?: string[] } };
  expect(deb.fpm.join(' ')).toContain('--depends libatomic1');
  expect(deb.depends).toBeUndefined();
  expect(read('docs/guides/start.md')).toContain('libatomic1');
});
