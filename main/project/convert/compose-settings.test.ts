import { expect, test, vi } from 'vitest';
import { standardAuthorizer } from '../load-project.ts';
import { convertBrokerSettings } from './compose-settings.ts';

test('a converted authorizer comes with a note that clients without a login are exempt', () => {
  const setting = { value: standardAuthorizer, variable: 'KAFKA_AUTHORIZER_CLASS_NAME', skip: vi.fn() };
  const configs = convertBrokerSettings([new Map([['authorizer.class.name', setting]])], 1);
  expect(configs.get('authorizer.class.name')).toBe(standardAuthorizer);
  expect(setting.skip.mock.calls).toEqual([[expect.stringContaining('User:ANONYMOUS is a super user')]]);
});
