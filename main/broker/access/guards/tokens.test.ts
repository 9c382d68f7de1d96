import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { createDelegationTokenApi } from '../../../wire/protocol/messages/create-delegation-token.ts';
import { describeDelegationTokenApi } from '../../../wire/protocol/messages/describe-delegation-token.ts';
import { sendAsAlice } from './guards.test-kit.ts';

describe('delegation token guards', () => {
  const token = (owner: string, tokenId: string, renewer?: string) => ({
    principalType: 'User',
    principalName: owner,
    tokenId,
    renewers: renewer === undefined ? [] : [{ principalType: 'User', principalName: renewer }],
  });
  const tokens = [
    token('alice', 'own'),
    token('bob', 'renewed', 'alice'),
    token('bob', 'other'),
    token('carol', 'far'),
  ];
  const shown = async (acls: readonly string[]): Promise<string[]> => {
    const { response } = await sendAsAlice({ acls }, describeDelegationTokenApi, 3, { owners: null }, () => ({
      tokens,
    }));
    return response.tokens.map(({ tokenId }) => tokenId);
  };

  it('DescribeDelegationToken returns a token to its owner, its renewers and principals authorized by an ACL', async () => {
    expect(await shown([])).toEqual(['own', 'renewed']);
    expect(await shown(['ALLOW User:alice DESCRIBE_TOKENS on USER User:bob'])).toEqual(['own', 'renewed', 'other']);
    expect(await shown(['ALLOW User:alice DESCRIBE on DELEGATION_TOKEN far'])).toEqual(['own', 'renewed', 'far']);
  });

  it.each([2, 3])('DescribeDelegationToken v%i returns a token to the principal that requested it', async (version) => {
    const times = { issueTimestamp: 0, maxTimestamp: 1, expirationTimestamp: 1 };
    const given = {
      tokens: [{ ...times, tokenId: 'other', owner: 'User:bob', requester: 'User:alice', renewers: [] }],
    };
    const { response } = await sendAsAlice(given, describeDelegationTokenApi, version, { owners: null }, () => ({
      tokens,
    }));
    expect(response.tokens.map(({ tokenId }) => tokenId)).toEqual(['own', 'renewed', 'other']);
  });

  it('creating a token for another user requires CREATE_TOKENS', async () => {
    const create = (acls: readonly string[], owner: string | null) => {
      const request = { ownerPrincipalType: 'User', ownerPrincipalName: owner, renewers: [], maxLifetimeMs: -1 };
      return sendAsAlice({ acls }, createDelegationTokenApi, 3, request, () => ({ tokenId: 'made' }), 'controller');
    };
    expect((await create([], null)).response.tokenId).toBe('made');
    expect((await create([], 'alice')).response.tokenId).toBe('made');
    const refused = await create([], 'bob');
    expect(refused.served).toBeNull();
    expect(refused.response).toMatchObject({
      errorCode: ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
      principalName: 'bob',
      tokenRequesterPrincipalName: 'alice',
      issueTimestampMs: -1,
    });
    expect((await create(['ALLOW User:alice CREATE_TOKENS on USER User:bob'], 'bob')).response.tokenId).toBe('made');
  });
});
