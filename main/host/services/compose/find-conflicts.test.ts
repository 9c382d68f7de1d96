import * as v from 'valibot';
import { expect, test } from 'vitest';
import { composeConfigSchema } from './compose-config.ts';
import { projectLabel, type Container } from './docker.ts';
import { findConflict } from './find-conflicts.ts';

const volumes = {
  own: { name: 'own' },
  shared: { name: 'shared', external: true },
  remote: { name: 'remote', driver_opts: { type: 'nfs', device: ':/exports' } },
  folder: { name: 'folder', driver_opts: { o: 'bind', device: '/shop/data' } },
};
const bind = (source: string, isReadOnly = false) => ({ volumes: [{ type: 'bind', source, read_only: isReadOnly }] });
const volume = (source: string) => ({ volumes: [{ type: 'volume', source }] });

function judge(
  db: object,
  { isRunning = true, isTemporary = true, allowsExternal = false, source = '/shop/data' } = {},
) {
  const networks = { office: { name: 'office', external: true } };
  const config = v.parse(composeConfigSchema, { name: 'temporary', services: { db }, volumes, networks });
  const users: Container = {
    Id: '1',
    Name: 'postgres',
    State: { Status: 'running', Running: isRunning, ExitCode: 0, Error: '' },
    Config: { Labels: { [projectLabel]: 'shop', 'com.docker.compose.project.working_dir': '/shop' } },
    Mounts: [
      { Type: 'bind', Source: source, RW: true },
      { Type: 'bind', Source: '/', RW: false },
    ],
    NetworkSettings: { Ports: { '5432/tcp': [{ HostIp: '0.0.0.0', HostPort: '5432' }] }, Networks: {} },
  };
  const needed = new Map(Object.entries(config.services));
  const resolvePath = (path: string) => path.replace('/link', '/shop');
  return findConflict({
    config,
    replaced: new Map(),
    needed,
    containers: [users],
    portFacts: { entries: [], needed, shell: {} },
    isTemporary,
    allowsExternal,
    resolvePath,
  });
}

test.each([
  [volume('shared'), 'external volume shared'],
  [volume('remote'), 'external volume remote'],
  [{ networks: { office: null } }, 'external network office'],
  [{ volumes_from: ['container:postgres:rw'] }, 'external container postgres'],
])('a temporary cluster refuses %j unless an option allows it', (db, reason) => {
  expect(judge(db)).toContain(reason);
  expect([judge(db, { allowsExternal: true }), judge(db, { isTemporary: false })]).toEqual([null, null]);
});

test.each([bind('/shop/data'), bind('/shop'), bind('/shop/data/wal'), bind('/link/data'), volume('folder')])(
  'a temporary cluster refuses %j while a container of another project uses the folder',
  (db) => {
    expect(judge(db, { allowsExternal: true })).toContain('which your running container postgres uses');
    expect(judge(db, { isRunning: false })).toBeNull();
  },
);

test.each([
  ['/shop/data', '/run/desktop/mnt/host/wsl/docker-desktop-bind-mounts/Ubuntu/0f3a'],
  ['/Users/ann/data', '/host_mnt/Users/ann/data'],
  ['C:\\Users\\ann\\data', '/run/desktop/mnt/host/c/Users/ann/data'],
])('the folder %s is recognized by its path in Docker Desktop', (own, source) => {
  expect(judge(bind(own), { source })).toContain('postgres');
});

test.each([
  bind('/shop/data', true),
  bind('/shop/database'),
  volume('own'),
  { ports: [{ published: '5432', protocol: 'udp' }] },
])('%j is no conflict', (db) => expect(judge(db)).toBeNull());

test('a taken name is refused even if its container is stopped, and a taken port only while it runs', () => {
  expect(judge({ container_name: 'postgres' }, { isRunning: false })).toContain('another container has that name');
  expect(judge({ container_name: 'postgres' }, { isTemporary: false })).not.toMatch(/remove/i);
  const publishing = { ports: [{ published: '5432', host_ip: '127.0.0.1' }] };
  expect(judge(publishing)).toContain('port 5432, which the container postgres uses');
  expect(judge(publishing, { isRunning: false })).toBeNull();
});
