// Tests AlterUserScramCredentials: the records written, validation errors and their messages, and snapshots.

import { describe, expect, it } from 'vitest';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { bootstrapRecords } from '../metadata/features.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { emptyMetadataImage, imageToRecords, type MetadataImage } from '../metadata/metadata-image.ts';
import { featureRecord } from '../metadata/settings-image.ts';
import { deriveSaltedPassword, scramMechanisms } from '../../wire/net/sasl/scram-keys.ts';
import { assertDefined } from '../../core/assert.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { AlterUserScramCredentialsRequest } from '../../wire/protocol/messages/alter-user-scram-credentials.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { controllerView } from './decision.test-kit.ts';
import { alterUserScramCredentials } from './scram-control.ts';

type Upsertion = AlterUserScramCredentialsRequest['upsertions'][number];
type Deletion = AlterUserScramCredentialsRequest['deletions'][number];

const provenance = { lastContainedOffset: 1, lastContainedEpoch: 1, lastContainedLogTimeMs: 0 };
const sha256 = assertDefined(scramMechanisms[0], 'SCRAM-SHA-256');
/** The salt, password and iteration count are those of the example in RFC 7677. */
const salt = Buffer.from('W22ZaJ0SNY7soEsUEjb6gQ==', 'base64');
const alice: Upsertion = {
  name: 'alice',
  mechanism: 1,
  iterations: 4096,
  salt,
  saltedPassword: deriveSaltedPassword(sha256, 'pencil', salt, 4096),
};

class Controller {
  image: MetadataImage;

  constructor(metadataVersion = 30) {
    const records = [...bootstrapRecords(), featureRecord('metadata.version', metadataVersion)];
    this.image = new MetadataDelta(emptyMetadataImage).replayAll(records).apply(provenance);
  }

  alter(request: { deletions?: Deletion[]; upsertions?: Upsertion[] }): [string, number, string | null][] {
    const settings = new BrokerSettings({ 'node.id': '1' });
    const view = controllerView({ image: this.image, settings, random: seededRandom(1, 'scram') });
    const { records, response } = alterUserScramCredentials(view, { deletions: [], upsertions: [], ...request });
    this.image = new MetadataDelta(this.image).replayAll(records).apply(provenance);
    return response.results.map(({ user, errorCode, errorMessage }) => [user, errorCode, errorMessage]);
  }
}

const noError = (user: string) => [user, ErrorCode.NONE, null];
const alteredTwiceMessage = 'A user credential cannot be altered twice in the same request';

describe('AlterUserScramCredentials', () => {
  it('stores the keys derived per RFC 5802, and restores them from a snapshot', () => {
    const controller = new Controller();
    expect(controller.alter({ upsertions: [alice] })).toEqual([noError('alice')]);
    const kept = controller.image.scram.get('1:alice');
    expect(kept).toMatchObject({ name: 'alice', mechanism: 1, iterations: 4096, salt });
    expect(kept?.storedKey.toString('base64')).toBe('WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=');
    expect(kept?.serverKey.toString('base64')).toBe('wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=');

    const snapshot = new MetadataDelta(emptyMetadataImage, { isSnapshot: true });
    const read = snapshot.replayAll(imageToRecords(controller.image)).apply(provenance);
    expect(read.scram.get('1:alice')).toEqual(kept);
  });

  it('stores and deletes each mechanism of a user separately', () => {
    const controller = new Controller();
    controller.alter({ upsertions: [alice] });
    controller.alter({ upsertions: [{ ...alice, mechanism: 2, iterations: 8192 }] });
    expect([...controller.image.scram.keys()]).toEqual(['1:alice', '2:alice']);
    expect(controller.alter({ deletions: [{ name: 'alice', mechanism: 1 }] })).toEqual([noError('alice')]);
    expect([...controller.image.scram.keys()]).toEqual(['2:alice']);
  });

  it.each([
    [{ name: '' }, ErrorCode.UNACCEPTABLE_CREDENTIAL, 'Username must not be empty'],
    [{ mechanism: 0 }, ErrorCode.UNSUPPORTED_SASL_MECHANISM, 'Unknown SCRAM mechanism'],
    [{ mechanism: 3 }, ErrorCode.UNSUPPORTED_SASL_MECHANISM, 'Unknown SCRAM mechanism'],
    [{ iterations: 4095 }, ErrorCode.UNACCEPTABLE_CREDENTIAL, 'Too few iterations'],
    [{ iterations: 16385 }, ErrorCode.UNACCEPTABLE_CREDENTIAL, 'Too many iterations'],
  ])('rejects %o', (change, code, message) => {
    const controller = new Controller();
    const upsertion = { ...alice, ...change };
    expect(controller.alter({ upsertions: [upsertion] })).toEqual([[upsertion.name, code, message]]);
    expect(controller.image.scram.size).toBe(0);
  });

  it('fails the deletion of a missing credential but processes the other users in the request', () => {
    const controller = new Controller();
    const missing = 'Attempt to delete a user credential that does not exist';
    expect(controller.alter({ deletions: [{ name: 'bob', mechanism: 1 }], upsertions: [alice] })).toEqual([
      ['bob', ErrorCode.RESOURCE_NOT_FOUND, missing],
      noError('alice'),
    ]);
    expect(controller.image.scram.has('1:alice')).toBe(true);
  });

  it('changes nothing for a user who appears twice in the request', () => {
    const controller = new Controller();
    controller.alter({ upsertions: [alice] });
    const replaced = { ...alice, iterations: 8192 };
    const duplicate = [['alice', ErrorCode.DUPLICATE_RESOURCE, alteredTwiceMessage]];
    const deletion = { name: 'alice', mechanism: 1 };
    expect(controller.alter({ deletions: [deletion], upsertions: [replaced] })).toEqual(duplicate);
    expect(controller.alter({ upsertions: [replaced, replaced] })).toEqual(duplicate);
    expect(controller.alter({ deletions: [deletion, deletion, deletion] })).toEqual(duplicate);
    expect(controller.image.scram.get('1:alice')?.iterations).toBe(4096);
  });

  it('returns UNSUPPORTED_VERSION if the metadata.version predates SCRAM support', () => {
    const message = 'The current metadata.version does not support SCRAM';
    expect(new Controller(10).alter({ upsertions: [alice] })).toEqual([
      ['alice', ErrorCode.UNSUPPORTED_VERSION, message],
    ]);
    expect(new Controller(11).alter({ upsertions: [alice] })).toEqual([noError('alice')]);
  });
});
