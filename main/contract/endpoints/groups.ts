// Endpoints of the Groups screen: group state and committed offsets.

import * as v from 'valibot';
import type { ConsumerSignal } from '../../core/clients/consumer-signals.ts';
import {
  groupsPerDeleteRequestMax,
  type GroupDetail,
  type OffsetChangeView,
  type OffsetResetPlan,
  type OffsetResetResult,
  type RefusedGroup,
} from '../group-views.ts';
import { maxGroupsPerLagRequest, type GroupLagTimes, type LagHistoryView } from '../lag-views.ts';
import type { JournalEvent } from '../views.ts';

const groupId = v.string();
const position = v.pipe(v.number(), v.integer());

/** The target of an offset reset. The options correspond to those of kafka-consumer-groups. */
const target = v.variant('to', [
  v.object({ to: v.literal('earliest') }),
  v.object({ to: v.literal('latest') }),
  v.object({ to: v.literal('offset'), offset: v.pipe(position, v.minValue(0)) }),
  v.object({ to: v.literal('timestamp'), timestampMs: v.pipe(position, v.minValue(0)) }),
  v.object({ to: v.literal('shift'), by: position }),
  v.object({ to: v.literal('duration'), durationMs: v.pipe(position, v.minValue(0)) }),
]);

const reset = v.object({
  groupId,
  target,
  /** Null selects every topic for which the group has offsets. */
  topic: v.nullable(v.string()),
  /**
   * Null selects all partitions of `topic`. If `topic` is also null, only partitions with a committed offset are
   * selected.
   */
  partitions: v.nullable(v.pipe(v.array(v.pipe(position, v.minValue(0))), v.maxLength(10_000))),
});

export const groupEndpointInputs = {
  'groups.describe': v.object({ groupId }),
  /** Returns the group's rebalance events, which are kept longer than most events in the cluster's event log. */
  'groups.events': v.object({ groupId }),
  /**
   * Returns each group's lag in time, which is the age of its oldest unread record. Groups that are not in the cluster
   * view are omitted.
   */
  'groups.lagTimes': v.object({
    groupIds: v.pipe(v.array(groupId), v.maxLength(maxGroupsPerLagRequest)),
    /** Also finds the open transactions that hold the groups back, which can take 3 s. */
    findsTransactions: v.optional(v.boolean()),
  }),
  /** Returns the brokers' observations of consumers, or null if the brokers do not report them. */
  'groups.signals': v.object({}),
  'groups.lagHistory': v.object({ groupId }),
  /**
   * Turns on or off the alert that Highwater raises when this group stalls or stops. Nothing changes in the cluster.
   */
  'groups.watch': v.object({ groupId, isWatched: v.boolean() }),
  /** Resets the group's count of missed records, and returns it. Nothing changes in the cluster. */
  'groups.dismissMissed': v.object({ groupId }),
  /** Turns quick rejoin on or off for all groups of a local cluster, now and for later starts. */
  /**
   * Describes the problems that the clients of a local cluster have had. They are recorded from the first request on,
   * which should therefore precede the clients. With `isFinal`, it waits for the brokers' next reports.
   */
  'clients.problems': v.object({ isFinal: v.boolean() }),
  'groups.setQuickRejoin': v.object({ isOn: v.boolean() }),
  'groups.previewReset': reset,
  'groups.reset': reset,
  'groups.delete': v.object({ groupId }),
  /**
   * Deletes each group that can be deleted. A connection then polls its whole cluster, unless `skipsPoll` is set by a
   * caller that does not read the view afterwards.
   */
  'groups.deleteMany': v.object({
    groupIds: v.pipe(v.array(groupId), v.minLength(1), v.maxLength(groupsPerDeleteRequestMax)),
    skipsPoll: v.optional(v.boolean()),
  }),
  'groups.deleteOffsets': v.object({ groupId, topic: v.string() }),
  /**
   * Returns the group's newest offset change (a reset or deletion) that can be undone. If there is none, returns a
   * recent change whose undo is blocked, or null. This works even if the group no longer exists.
   */
  'groups.lastOffsetChange': v.object({ groupId }),
  /**
   * Undoes an offset reset or deletion, restoring the exact offsets from before it. `number` identifies the change, as
   * returned by `groups.lastOffsetChange`.
   */
  'groups.undoOffsetChange': v.object({ groupId, number: position }),
} as const;

export type OffsetResetTarget = v.InferOutput<typeof target>;
export type OffsetResetInput = v.InferOutput<typeof reset>;

export type GroupEndpointOutputs = {
  'groups.describe': GroupDetail;
  'groups.events': readonly JournalEvent[];
  'groups.lagTimes': readonly GroupLagTimes[];
  'groups.signals': readonly ConsumerSignal[] | null;
  'groups.lagHistory': LagHistoryView;
  'groups.watch': null;
  'groups.dismissMissed': { readonly count: number };
  /** Each gap is a sentence that names something whose problems are unknown, such as a frozen broker. */
  'clients.problems': {
    readonly problems: readonly string[];
    /** The wall-clock time of each problem's latest occurrence. */
    readonly timesMs: readonly number[];
    readonly gaps: readonly string[];
    /** True if it is certain that the brokers received requests only from each other and from Highwater. */
    readonly hadNoClient: boolean;
  };
  'groups.setQuickRejoin': null;
  'groups.previewReset': OffsetResetPlan;
  'groups.reset': OffsetResetResult;
  'groups.delete': null;
  'groups.deleteMany': { readonly refused: readonly RefusedGroup[] };
  'groups.deleteOffsets': null;
  'groups.lastOffsetChange': OffsetChangeView | null;
  /** `isPartial` is true if the change may also have deleted offsets that the login could not see. */
  'groups.undoOffsetChange': { readonly partitions: number; readonly isPartial?: boolean };
};
