// Settings that a group can override within the broker's minimum and maximum.

import type { MetadataImage } from '../../metadata/metadata-image.ts';
import { configValues, ConfigResourceType } from '../../metadata/settings-image.ts';

export type BoundedSetting = { readonly value: number; readonly min: number; readonly max: number };

/** Returns a function that reads a broker setting together with its bounds, `min.<name>` and `max.<name>`. */
export function createBoundedSettingReader(number: (name: string) => number): (name: string) => BoundedSetting {
  return (name) => ({ value: number(name), min: number(`min.${name}`), max: number(`max.${name}`) });
}

/**
 * Returns a function that reads a group's effective setting. The group config `<prefix>.<name>` overrides the broker's
 * value, and is clamped to the broker's bounds.
 */
export function createGroupSettingReader(
  image: MetadataImage,
  groupId: string,
  prefix: string,
): (name: string, limited: BoundedSetting) => number {
  const groupConfigs = configValues(image.configs, ConfigResourceType.GROUP, groupId);
  return (name, { value, min, max }) => {
    const wanted = groupConfigs.get(`${prefix}.${name}`);
    return wanted === undefined ? value : Math.min(Math.max(Number(wanted), min), max);
  };
}
