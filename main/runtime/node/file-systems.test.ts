import { expect, test } from 'vitest';
import { isLocalFileSystemType, isDeviceBackedFsType } from './file-systems.ts';

const types = {
  ext4: 0xef53,
  btrfs: 0x9123683e,
  zfs: 0x2fc12fc1,
  overlay: 0x794c7630,
  fuse: 0x65735546,
  ninep: 0x01021997,
  nfs: 0x6969,
  smb: 0xfe534d42,
};

const namesOf = (isRight: (type: number) => boolean): string[] =>
  Object.entries(types).flatMap(([name, type]) => (isRight(type) ? [name] : []));

test('classifies network and FUSE file systems as neither device-backed nor local', () => {
  expect(namesOf(isDeviceBackedFsType)).toEqual(['ext4', 'btrfs']);
  expect(namesOf(isLocalFileSystemType)).toEqual(['ext4', 'btrfs', 'zfs', 'overlay']);
});
