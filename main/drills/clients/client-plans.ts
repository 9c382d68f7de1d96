// The settings of the built-in clients, such as producers and consumer groups, that generate load during a drill or
// lab.

import type { ShortenedPresetTimeout } from '../../contract/drill-views.ts';
import type { ProducerSettings } from './producer-presets.ts';
import type { ConsumerSettings } from './consumer-settings.ts';

/** The keys that a producer writes: none, a number of evenly used keys, or a distribution with hot keys. */
export type ProducerKeyPlan =
  | 'none'
  | number
  | {
      readonly count: number;
      readonly hot?: readonly { readonly key: string; readonly share: number }[] | undefined;
      /** Spreads each hot key over this many distinct keys, by appending a suffix to it. */
      readonly suffixes?: number | undefined;
    };

export type ProducerPlan = {
  readonly name: string;
  readonly topic: string;
  readonly preset: string;
  readonly settings: ProducerSettings;
  /** The timeouts in `settings` that the drill's profile shortened. */
  readonly shortenedTimeouts?: readonly ShortenedPresetTimeout[];
  /** metadata.max.age.ms, which no preset sets. Defaults to Kafka's. */
  readonly metadataMaxAgeMs?: number | undefined;
  readonly rate: number;
  readonly keys: ProducerKeyPlan;
  readonly valueBytes: number;
  readonly atStart: boolean;
};

export type ConsumerGroupPlan = {
  readonly name: string;
  readonly topic: string;
  readonly members: number;
  /** `consumer` is the KIP-848 protocol, in which the coordinator computes the assignment. */
  readonly protocol: 'classic' | 'consumer';
  readonly assignor: 'range' | 'cooperative-sticky';
  readonly settings: ConsumerSettings;
  /** Makes the members static. The group.instance.id of each is this text, followed by the member's number. */
  readonly instanceIdPrefix?: string;
  readonly workPerRecordMs: number;
  readonly isolation: 'read_uncommitted' | 'read_committed';
  /** auto.offset.reset: where to start when there is no committed offset, or the position is out of range. */
  readonly offsetReset: 'earliest' | 'latest' | 'none';
  /** Simulates a consumer that hands records to a worker thread, and keeps polling and auto-committing meanwhile. */
  readonly worksInBackground: boolean;
  /** The dead letter topic for records that the consumers cannot process, or null if the group has none. */
  readonly deadLetters: string | null;
};

/** The settings in which an added member differs from its group. It keeps them when it is restarted. */
export type MemberOverrides = {
  readonly topic?: string | undefined;
  readonly assignor?: ConsumerGroupPlan['assignor'] | undefined;
  /** The whole group.instance.id, to which no number is appended. */
  readonly instanceId?: string | undefined;
};

/** The settings of a copier: a read-process-write program that copies the records of one topic to another. */
export type CopierPlan = {
  readonly name: string;
  readonly from: string;
  readonly to: string;
  readonly mode: 'at-most-once' | 'at-least-once' | 'exactly-once';
  /** Maximum number of records per read-process-write cycle. */
  readonly batch: number;
  readonly transactionTimeoutMs: number;
  readonly metadataMaxAgeMs: number;
  readonly requestTimeoutMs: number;
  readonly atStart: boolean;
};

/** The settings of a drill client that keeps registering new versions of a schema. */
export type SchemaRegistrationPlan = {
  readonly name: string;
  readonly subject: string;
  /** Schema versions registered per second. */
  readonly rate: number;
};

/**
 * Describes when a drill crashes or freezes a copier (a read-process-write program): between its write and its offset
 * commit. `mode` determines which of the two comes first.
 */
export function describeCopierFaultPoint(mode: CopierPlan['mode'] | undefined): string {
  return mode === 'at-most-once' ? 'between committing and writing' : 'between writing and committing';
}
