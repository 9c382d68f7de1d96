import { expect, test } from 'vitest';
import { createProgramPlan } from './program-plan.ts';
import { createValueMask, withoutValues } from './secret-values.ts';

const env = {
  BROKERS: '{bootstrap}',
  API: 'http://localhost:{port}',
  LEVEL: 'debug',
  DB_PASSWORD: 'a.b$',
  DB: 'postgres://shop:hunter2@localhost:{port}/shop',
};

test('a plan keeps only the values that are an address of the cluster or of the program', () => {
  const plan = withoutValues(createProgramPlan('program', { command: ['a'], env }));
  expect([Object.keys(plan.env), plan.variables]).toEqual([
    ['BROKERS', 'API'],
    ['LEVEL', 'DB_PASSWORD', 'DB'],
  ]);
  expect(withoutValues(plan)).toEqual(plan);
});

test('the output loses long values, secrets and the password of a URL', () => {
  const mask = createValueMask(env);
  expect(mask('debug: a.b$ axb$ hunter2 postgres://shop:hunter2@localhost:5/shop')).toBe(
    'debug: ${DB_PASSWORD} axb$ ${DB} ${DB}5/shop',
  );
});

test('the output loses the secrets of the shell and of .env, and keeps their paths', () => {
  const shell = { SHELL_SECRET: 'from-shell', PWD: '/home/shop', DATABASE_URL: 'postgres://shop:hunter2@db/shop' };
  const mask = createValueMask({}, [shell, { SHELL_SECRET: 'from-file', STORE: 'Host=db;Password=s3cret' }]);
  expect(mask('from-shell from-file /home/shop postgres://shop:hunter2@db/shop s3cret')).toBe(
    '${SHELL_SECRET} ${SHELL_SECRET} /home/shop ${DATABASE_URL} ${STORE}',
  );
});

test('an inherited secret is hidden whatever its name, and the settings of the system stay readable', () => {
  const secrets = { STRIPE: 'sk_test_4eC39Hq', GH_PAT: 'ghp_16C7e42F292c', HOOK: 'https://hooks.example/T0/B0/x9' };
  const system = { LANG: 'en_US.UTF-8', USER: 'developer', DB_HOST: 'localhost', HOME: '/home/developer' };
  const mask = createValueMask({}, [{ ...secrets, ...system }]);
  expect(mask(Object.values(secrets).join(' '))).toBe('${STRIPE} ${GH_PAT} ${HOOK}');
  expect(Object.values(system).map(mask)).toEqual(Object.values(system));
});
