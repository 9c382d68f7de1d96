// DescribeUserScramCredentials, version 0 (KIP-554), served from the metadata image. Returns each user's mechanisms and
// iteration counts, never the keys.

import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  DescribeUserScramCredentialsRequest,
  DescribeUserScramCredentialsResponse,
} from '../../wire/protocol/messages/describe-user-scram-credentials.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

type Result = Encodable<DescribeUserScramCredentialsResponse['results'][number]>;

export function createDescribeUserScramCredentialsHandler({ image }: { readonly image: () => MetadataImage }) {
  return (
    _context: RequestContext,
    { users }: DescribeUserScramCredentialsRequest,
  ): Encodable<DescribeUserScramCredentialsResponse> => {
    const credentials = [...image().scram.values()];
    // A null or empty list selects all users.
    const requested = users === null || users.length === 0 ? [...new Set(credentials.map(({ name }) => name))] : null;
    const names = requested ?? (users ?? []).map(({ name }) => name);
    const known = Map.groupBy(credentials, ({ name }) => name);
    const results = [...Map.groupBy(names, (name) => name)].map(([user, occurrences]): Result => {
      if (occurrences.length > 1) {
        const prefix = 'Cannot describe SCRAM credentials for the same user twice in a single request: ';
        return { user, errorCode: ErrorCode.DUPLICATE_RESOURCE, errorMessage: prefix + user };
      }
      const credentialInfos = (known.get(user) ?? []).map(({ mechanism, iterations }) => ({ mechanism, iterations }));
      if (credentialInfos.length > 0) return { user, credentialInfos };
      const prefix = 'Attempt to describe a user credential that does not exist: ';
      return { user, errorCode: ErrorCode.RESOURCE_NOT_FOUND, errorMessage: prefix + user };
    });
    return { results };
  };
}
