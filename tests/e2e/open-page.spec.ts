// Tests that `highwater app` opens the UI safely on a shared machine. The app passes the browser a file that only the
// user can read, so that no secret appears on the browser's command line. The access token must not stay in the address
// bar.

import { spawn } from 'node:child_process';
import { chmodSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { cliPath, eventually, createTemporaryDirectory } from '../support/cluster.ts';

test('`highwater app` opens the browser with a single-use login link, stored in a file that only the user can read', async ({
  page,
  browser,
}) => {
  const directory = createTemporaryDirectory();
  const opened = join(directory.path, 'opened');
  const program = join(directory.path, process.platform === 'darwin' ? 'open' : 'xdg-open');
  writeFileSync(program, `#!/bin/sh\nprintf '%s\\n' "$*" > ${opened}.part && mv ${opened}.part ${opened}\n`);
  chmodSync(program, 0o700);
  const env = {
    ...process.env,
    HOME: directory.path,
    HIGHWATER_HOME: join(directory.path, 'clusters'),
    PATH: `${directory.path}${delimiter}${process.env['PATH'] ?? ''}`,
  };
  const app = spawn(process.execPath, [cliPath, 'app', '--no-cluster', '--port', '0'], { env, stdio: 'ignore' });
  const ended = new Promise((resolve) => app.once('exit', resolve));
  try {
    await eventually('a browser is opened', () => existsSync(opened));
    const given = readFileSync(opened, 'utf8').trim();
    expect(given).toMatch(/^file:\/\/\/\S+\.html$/);
    const file = fileURLToPath(given);
    expect((statSync(file).mode & 0o777).toString(8)).toBe('600');
    expect(readFileSync(file, 'utf8')).not.toContain('token');

    await page.goto(given);
    await expect(page.getByRole('heading', { name: 'Clusters' }).first()).toBeVisible();
    await expect(page).toHaveURL(/^http:\/\/127\.0\.0\.1:\d+\/#\/workspaces$/);
    await page.reload();
    await expect(page.getByRole('heading', { name: 'Clusters' }).first()).toBeVisible();
    await expect(page.getByRole('alert')).toHaveCount(0);

    const unauthorizedPage = await browser.newPage();
    await unauthorizedPage.goto(given);
    await expect(unauthorizedPage.getByText('The engine refused this page.')).toBeVisible();
    await unauthorizedPage.close();
  } finally {
    app.kill('SIGTERM');
    await ended;
    directory.remove();
  }
});
