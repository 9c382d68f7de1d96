import { expect, test } from 'vitest';
import { findDownloadPageUrl } from './installation.ts';

test.each([
  ['provider: github\nowner: acme\nrepo: hw\n', 'https://github.com/acme/hw/releases/latest'],
  ['provider: github\nhost: git.example\nowner: acme\nrepo: hw\n', 'https://git.example/acme/hw/releases/latest'],
  ['provider: generic\nurl: https://downloads.example/hw/\n', 'https://downloads.example/hw/'],
  ['provider: s3\nbucket: releases\n', null],
])('the update config %j gives the download page %s', (config, url) => {
  expect(findDownloadPageUrl(config)).toBe(url);
});
