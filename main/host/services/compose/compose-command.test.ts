import { expect, test } from 'vitest';
import { findComposeUp } from './compose-command.ts';

test.each<[string | string[], boolean, boolean]>([
  ['docker compose up app', true, true],
  [['docker-compose', '-f', 'dev.yaml', 'up'], true, true],
  ['docker compose up -d db && npm start', false, true],
  ['docker compose exec -T db psql; echo up', false, false],
])('the command %j is refused on a kept cluster: %s, and on a temporary one: %s', (command, ...expected) => {
  expect([false, true].map((each) => findComposeUp({ name: 'app', command }, each) !== null)).toEqual(expected);
});
