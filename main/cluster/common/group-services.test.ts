import { expect, test } from 'vitest';
import type { ServiceView } from '../../contract/service-views.ts';
import type { GroupView } from '../../contract/views.ts';
import { findGroupExitMs, findServiceOfMember } from './group-services.ts';

const member = { memberId: 'a', clientId: 'rdkafka', host: '', partitionCount: 1 };
const groupOf = (members: GroupView['members']): GroupView => {
  const state = members.length > 0 ? 'Stable' : 'Empty';
  return {
    groupId: 'mail',
    protocolType: 'consumer',
    state,
    generation: 1,
    coordinator: 1,
    members,
    partitions: [],
    totalLag: 0,
  };
};
const serviceOf = (name: string, exitedMs: number | null): ServiceView => {
  const usage = { groupIds: ['mail'], writtenTopics: [], readTopics: [] };
  return {
    name,
    program: null,
    processIds: [],
    exitedMs,
    clients: [{ clientId: 'rdkafka', software: null }],
    ...usage,
  };
};

test('a group has exited only if the process of every consumer is known to be gone', () => {
  const exited = [serviceOf('mailer', 5)];
  expect(findGroupExitMs(groupOf([{ ...member, exitedMs: 5 }]), exited)).toBe(5);
  expect(findGroupExitMs(groupOf([{ ...member, exitedMs: 5 }, member]), exited)).toBeNull();
  expect(findGroupExitMs(groupOf([]), exited)).toBe(5);
  expect(findGroupExitMs(groupOf([]), [...exited, serviceOf('pager', null)])).toBeNull();
  expect(findGroupExitMs(groupOf([]), [])).toBeNull();
});

test('a former member gets the name of a service only if no other shares its client id and group', () => {
  const services = [serviceOf('mailer', 5), serviceOf('pager', null)];
  expect(findServiceOfMember(groupOf([]), member, services.slice(0, 1))).toBe('mailer');
  expect(findServiceOfMember(groupOf([]), member, services)).toBeUndefined();
  expect(findServiceOfMember(groupOf([{ ...member, service: 'pager' }]), member, services)).toBe('pager');
});
