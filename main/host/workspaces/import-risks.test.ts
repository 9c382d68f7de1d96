import { expect, test } from 'vitest';
import type { WorkspaceSettings } from '../../contract/workspace-views.ts';
import { describeImportRisk } from './import-risks.ts';

const connection = { kind: 'external', bootstrap: 'kafka.example:9092' };

test.each([
  [{ kind: 'local' }, null],
  [{ kind: 'local', engine: 'apache-kafka@4.3' }, null],
  [{ kind: 'local', engine: 'apache-kafka@/opt/kafka' }, 'Starting it runs the Java code in /opt/kafka.'],
  [connection, null],
  [
    { ...connection, loginFrom: { from: 'environment', variable: 'API_KEY' } },
    'Connecting reads a secret from your environment variable API_KEY, and uses it to log in at kafka.example:9092.',
  ],
  [
    { ...connection, loginFrom: { from: 'file', path: '~/login' }, token: { url: 'https://id.example' } },
    'Connecting reads a secret from your file ~/login, and uses it to log in at https://id.example and kafka.example:9092.',
  ],
])('an import of %j names what it would read or run', (settings, risk) => {
  expect(describeImportRisk(settings as WorkspaceSettings)).toBe(risk);
});
