import { expect, test } from 'vitest';
import { createElectronLink } from './electron-link.ts';
import { toDisplayableError } from './engine-link.ts';

function displayedErrorFor(rejection: unknown) {
  const link = createElectronLink({ request: () => Promise.reject(rejection), subscribe: () => () => undefined });
  return link.bridge.request('workload.stop', {}).catch(toDisplayableError);
}

test('a rejected request keeps the code, message and advice of the backend', async () => {
  const response = { code: 'UNKNOWN_BROKER', message: 'there is no broker 77', advice: 'use 1, 2 or 3' };
  expect(await displayedErrorFor(response)).toEqual(response);
});

test('an IPC failure is shown with its own message', async () => {
  expect(await displayedErrorFor(new Error('could not be cloned'))).toMatchObject({ message: 'could not be cloned' });
});
