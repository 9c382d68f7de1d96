// Endpoints of the Labs screen: the key-skew lab and the storage lab.

import * as v from 'valibot';
import type { KeySkewLabRunView, KeySkewLabSetup, KeySkewLabTuning } from '../lab-views.ts';
import { placementInputs } from '../placement.ts';
import { storageLab, storageScenarios, type StorageFact } from '../storage-lab.ts';
import { logFocusInputs, segmentEndpointInputs, type LogPictureView, type SegmentEndpointOutputs } from './segments.ts';

const integerBetween = (min: number, max: number) => v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const keyCount = integerBetween(0, 50_000);
const key = v.pipe(v.string(), v.maxLength(200));
const share = v.pipe(v.number(), v.minValue(0), v.maxValue(1));

const stream = v.variant('kind', [
  v.object({ kind: v.literal('uniform'), keys: keyCount }),
  v.object({
    kind: v.literal('zipf'),
    keys: keyCount,
    exponent: v.pipe(v.number(), v.minValue(0), v.maxValue(5)),
  }),
  v.object({
    kind: v.literal('hot'),
    keys: keyCount,
    hot: v.pipe(v.array(v.object({ key, share })), v.maxLength(20), v.readonly()),
  }),
  v.object({
    kind: v.literal('list'),
    list: v.pipe(
      v.array(v.object({ key, weight: v.pipe(v.number(), v.finite(), v.minValue(0)) })),
      v.minLength(1),
      v.maxLength(5000),
      v.readonly(),
    ),
  }),
]);

const layout = v.object({
  partitions: integerBetween(1, 100),
  members: integerBetween(1, 12),
  keying: v.variant('kind', [
    v.object({ kind: v.literal('plain') }),
    v.object({ kind: v.literal('composite'), suffixes: integerBetween(1, 100) }),
    v.object({ kind: v.literal('none') }),
  ]),
}) satisfies v.GenericSchema<KeySkewLabTuning>;

const setup = v.object({
  stream,
  layout,
  perSecond: integerBetween(1, 2000),
  recordBytes: integerBetween(30, 10_000),
  workMs: v.pipe(v.number(), v.minValue(0), v.maxValue(1000)),
  brokers: v.optional(
    v.object({
      ids: v.pipe(v.array(integerBetween(0, 2 ** 31 - 1)), v.minLength(1), v.maxLength(3), v.readonly()),
      bytesPerSecond: integerBetween(100_000, 100_000_000),
    }),
  ),
}) satisfies v.GenericSchema<KeySkewLabSetup>;

export const labEndpointInputs = {
  /** Starts the key-skew lab. It uses its own topic and group, which are deleted when the lab ends. */
  'labs.runKeys': v.object({ ...setup.entries, ...placementInputs }),
  /**
   * Changes the running key-skew experiment: its partition count, its number of consumers, or the form of its record
   * keys (plain, with a suffix, or none).
   */
  'labs.changeKeys': layout,
  'labs.endKeys': v.object({}),
  'labs.keys': v.object({}),
  /** Creates a topic on the storage lab's temporary cluster. The other storage endpoints accept only such topics. */
  'labs.openStorage': v.object({ scenario: v.picklist(storageScenarios) }),
  'labs.changeStorage': v.object({
    topic: v.string(),
    action: v.variant('kind', [
      v.object({ kind: v.literal('write') }),
      v.object({ kind: v.literal('delete-key') }),
      v.object({ kind: v.literal('set-retention'), retentionMs: integerBetween(1000, storageLab.retentionMs) }),
    ]),
  }),
  'labs.storage': v.object({ topic: v.string(), ...logFocusInputs }),
  'labs.storageBatch': segmentEndpointInputs['segment.batch'],
  'labs.storageRecord': segmentEndpointInputs['segment.record'],
} as const;

export type StorageLabView = {
  readonly picture: LogPictureView;
  readonly logEndOffset: number;
  readonly retentionMs: number;
  /** All actions and effects of this visit, oldest first. */
  readonly facts: readonly StorageFact[];
};

export type LabEndpointOutputs = {
  'labs.runKeys': null;
  'labs.changeKeys': null;
  'labs.endKeys': null;
  /** The current or most recent run, with all of its samples. */
  'labs.keys': KeySkewLabRunView | null;
  'labs.openStorage': { readonly topic: string; readonly partition: number; readonly brokerId: number };
  'labs.changeStorage': null;
  'labs.storage': StorageLabView;
  'labs.storageBatch': SegmentEndpointOutputs['segment.batch'];
  'labs.storageRecord': SegmentEndpointOutputs['segment.record'];
};
