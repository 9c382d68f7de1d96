import { expect, test } from 'vitest';
import { ErrorCode } from '../wire/protocol/errors.ts';
import { clusterErrorFromCode } from './cluster-error.ts';

test('authorization errors carry no retry advice', () => {
  expect(clusterErrorFromCode(ErrorCode.GROUP_AUTHORIZATION_FAILED, '', 'try again').advice).toBeNull();
  expect(clusterErrorFromCode(ErrorCode.COORDINATOR_NOT_AVAILABLE, '', 'try again').advice).toBe('try again');
});

test('an authorization error message that contains a request dump is shortened, and other messages are kept', () => {
  const dump =
    'Request Request(processor=3, connectionId=127.0.0.1:1-127.0.0.1:2-3-1, buffer=null, envelope=None) needs DESCRIBE permission.';
  const code = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
  expect(clusterErrorFromCode(code, dump).message).toBe('this user lacks the DESCRIBE permission on the cluster');
  expect(clusterErrorFromCode(code, 'Cluster authorization failed.').message).toBe('Cluster authorization failed.');
  for (const emptyMessage of [null, '']) {
    expect(clusterErrorFromCode(code, emptyMessage).message).toBe('this user lacks a permission on the cluster');
    expect(clusterErrorFromCode(ErrorCode.NOT_CONTROLLER, emptyMessage).message).toBe('NOT_CONTROLLER');
  }
});
