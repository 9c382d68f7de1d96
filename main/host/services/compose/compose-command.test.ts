import { expect, test } from 'vitest';
import { findComposeUp, findProjectEscape } from './compose-command.ts';

test.each<[string | string[], boolean, boolean]>([
  ['docker compose up app', true, true],
  [['docker-compose', '-f', 'dev.yaml', 'up'], true, true],
  ['docker compose up -d db && npm start', false, true],
  ['docker compose exec -T db psql; echo up', false, false],
])('the command %j is refused on a kept cluster: %s, and on a temporary one: %s', (command, ...expected) => {
  expect([false, true].map((each) => findComposeUp({ name: 'app', command }, each) !== null)).toEqual(expected);
});

test.each([
  ['docker compose -f compose.yaml run wipe', true],
  ['docker-compose --profile tools --project-name=shop exec db psql', true],
  ['COMPOSE_PROJECT_NAME=shop docker compose exec db psql', true],
  ['docker compose --profile tools exec -T db psql -p 5432 -f ids.sql', false],
  ['docker compose logs -f', false],
])('the command %j leaves a temporary project: %s', (command, expected) => {
  expect(findProjectEscape(command) !== null).toBe(expected);
});
