import { expect, it } from 'vitest';
import type { MetadataRecord } from '../../../../wire/protocol/messages/metadata-records.ts';
import { BrokerSettings } from '../../../metadata/configs/broker-settings.ts';
import { MetadataDelta } from '../../../metadata/metadata-delta.ts';
import { emptyMetadataImage } from '../../../metadata/metadata-image.ts';
import { ConfigResourceType } from '../../../metadata/settings-image.ts';
import { readShareGroupConfig, resolveShareGroupSettings } from './share-group-config.ts';

it('share group configs may have surrounding whitespace, and booleans and the offset reset may be uppercase', () => {
  const records = Object.entries({
    'share.renew.acknowledge.enable': ' FALSE',
    'share.isolation.level': 'read_committed ',
    'share.auto.offset.reset': ' EARLIEST',
  }).map(([name, value]): MetadataRecord => ({
    name: 'ConfigRecord',
    version: 0,
    value: { resourceType: ConfigResourceType.GROUP, resourceName: 'workers', name, value },
  }));
  const image = new MetadataDelta(emptyMetadataImage).replayAll(records).apply(emptyMetadataImage.provenance);
  const config = readShareGroupConfig(new BrokerSettings({ 'node.id': '1' }));
  expect(resolveShareGroupSettings(config, image, 'workers')).toMatchObject({
    isRenewAllowed: false,
    isReadCommitted: true,
    autoOffsetReset: 'earliest',
  });
});
