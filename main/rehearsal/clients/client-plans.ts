// The configuration of each kind of client that a drill or a lab runs.

import type { ProducerSettings } from './producer-presets.ts';

/** The keys that a producer writes: none, a number of evenly used keys, or a distribution with hot keys. */
export type KeysSetting =
  | 'none'
  | number
  | {
      readonly count: number;
      readonly hot?: readonly { readonly key: string; readonly share: number }[] | undefined;
      /** Spreads each hot key over this many composite keys. */
      readonly suffixes?: number | undefined;
    };

export type ProducerPlan = {
  readonly name: string;
  readonly topic: string;
  readonly preset: string;
  readonly settings: ProducerSettings;
  readonly rate: number;
  readonly keys: KeysSetting;
  readonly valueBytes: number;
  readonly atStart: boolean;
};

export type GroupPlan = {
  readonly name: string;
  readonly topic: string;
  readonly members: number;
  /** `consumer`: KIP-848, where the coordinator assigns. */
  readonly protocol: 'classic' | 'consumer';
  readonly assignor: 'range' | 'cooperative-sticky';
  readonly sessionTimeoutMs: number;
  readonly workPerRecordMs: number;
  readonly isolation: 'read_uncommitted' | 'read_committed';
  /** auto.offset.reset: where it begins without a committed offset. */
  readonly offsetReset: 'earliest' | 'latest';
  /** Another thread does the work: poll and auto-commit go on meanwhile. */
  readonly worksInBackground: boolean;
  /** max.poll.interval.ms; null: its application may take as long as it likes. */
  readonly maxPollIntervalMs: number | null;
  /** The topic for records that its programs can't handle. */
  readonly deadLetters: string | null;
};

/** A read-process-write program. */
export type CopierPlan = {
  readonly name: string;
  readonly from: string;
  readonly to: string;
  readonly mode: 'at-most-once' | 'at-least-once' | 'exactly-once';
  /** Records a turn. */
  readonly batch: number;
  readonly transactionTimeoutMs: number;
  readonly atStart: boolean;
};

/** A program that registers new versions of its schema. */
export type RegistrarPlan = {
  readonly name: string;
  readonly subject: string;
  /** Versions a second. */
  readonly rate: number;
};
