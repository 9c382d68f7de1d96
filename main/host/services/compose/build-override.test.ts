import * as v from 'valibot';
import { expect, test } from 'vitest';
import { buildOverride } from './build-override.ts';
import { composeConfigSchema } from './compose-config.ts';
import { isolateProject } from './isolate-project.ts';

const started = { condition: 'service_started' };
const config = v.parse(composeConfigSchema, {
  name: 'project',
  services: {
    kafka: { image: 'apache/kafka' },
    db: { image: 'postgres' },
    api: {
      image: 'shop:dev',
      build: { context: '.' },
      depends_on: { kafka: started, db: started },
      links: ['kafka:broker', 'db'],
      extra_hosts: ['host.docker.internal=host-gateway', 'mail=10.0.0.9'],
    },
    worker: { image: 'shop:dev' },
  },
  volumes: { data: { name: 'shop-data' }, shared: { name: 'shared', external: true } },
  networks: { default: { name: 'shop-net' } },
});
const facts = {
  declared: [],
  entries: [],
  needed: new Map(),
  shell: {},
  allowsExternal: false,
  inspectPath: () => 'folder' as const,
};
const build = (isTemporary: boolean): string =>
  buildOverride({
    written: config,
    isolated: isTemporary ? isolateProject(config, facts) : null,
    replaced: new Map([['kafka', 'broker']]),
    target: {
      service: 'api',
      hosts: new Map([['host.docker.internal', '172.18.0.1']]),
      owner: 'cluster',
      settings: { environment: { NOTE: 'a\nprivileged: true' } },
    },
  });

test('the override removes the broker with every reference to it, and changes only its target', () => {
  expect(build(false).split('\n').slice(1, -1)).toEqual([
    '"services":',
    '  "kafka": !reset null',
    '  "api":',
    '    "depends_on": !override {"db":{"condition":"service_started"}}',
    '    "links": !override ["db"]',
    '    "extra_hosts": !override ["mail=10.0.0.9","host.docker.internal:172.18.0.1"]',
    '    "restart": "no"',
    '    "deploy":',
    '      "restart_policy": !reset null',
    '    "labels": {"dev.highwater.cluster":"cluster"}',
    '    "environment": {"NOTE":"a\\nprivileged: true"}',
  ]);
});

test('a temporary project gets its own volumes, networks and built images', () => {
  const text = build(true);
  expect(text).toContain(
    '"volumes":\n  "data": {"name":"project_data"}\n"networks":\n  "default": {"name":"project_default"}',
  );
  expect(text.match(/"image": .*/g)).toEqual(['"image": "project-api"', '"image": "project-api"']);
});
