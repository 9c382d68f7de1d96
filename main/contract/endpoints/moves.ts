// Endpoints that reassign replicas (KIP-455), for any number of topics at once. Reassignments in progress appear in the
// cluster view as each partition's `move`.

import * as v from 'valibot';
import { moveRequestSchema, reassignmentsPerRequestMax, throttleSchema, type MovePreview } from '../move-views.ts';

const brokerId = v.pipe(v.number(), v.integer(), v.minValue(0));

const moveJobInput = { request: moveRequestSchema, bytesPerSecond: throttleSchema };

export const reassignmentEndpointInputs = {
  /** Sends AlterPartitionReassignments. Null `replicas` cancels that partition's reassignment. */
  'partitions.move': v.object({
    moves: v.pipe(
      v.array(
        v.object({
          topic: v.pipe(v.string(), v.minLength(1), v.maxLength(249)),
          partition: v.pipe(v.number(), v.integer(), v.minValue(0)),
          replicas: v.nullable(v.pipe(v.array(brokerId), v.minLength(1))),
        }),
      ),
      v.minLength(1),
      v.maxLength(reassignmentsPerRequestMax),
    ),
    bytesPerSecond: throttleSchema,
  }),
  /** Changes the throttle of these topics' reassignments in progress. Null removes it, if Highwater set it. */
  'partitions.throttle': v.object({
    topics: v.pipe(v.array(v.string()), v.maxLength(reassignmentsPerRequestMax)),
    bytesPerSecond: throttleSchema,
  }),
  'moves.setThrottle': v.object({ jobId: v.string(), bytesPerSecond: throttleSchema }),
  'moves.preview': v.object(moveJobInput),
  /** Starts the job if a new preview has no obstacle, and no conclusion beyond those in `confirmed`. */
  'moves.start': v.object({ ...moveJobInput, confirmed: v.pipe(v.array(v.string()), v.readonly()) }),
} as const;

export type MoveJobEndpointOutputs = {
  'moves.setThrottle': ReassignmentEndpointOutputs['partitions.throttle'];
  'moves.preview': MovePreview;
  'moves.start': { readonly jobId: string };
};

export type ReassignmentEndpointOutputs = {
  'partitions.throttle': Pick<ReassignmentEndpointOutputs['partitions.move'], 'limitedBefore'>;
  'partitions.move': {
    /** The partitions whose reassignment Kafka rejected. */
    readonly refused: readonly {
      readonly topic: string;
      readonly partition: number;
      readonly code: string;
      readonly message: string | null;
    }[];
    /**
     * The brokers that already had a throttle rate, set outside Highwater. They keep that rate instead of the requested
     * one. Empty if no throttle was requested.
     */
    readonly limitedBefore: readonly { readonly brokerId: number; readonly bytesPerSecond: number }[];
  };
};
