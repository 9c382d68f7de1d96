// The key distributions of generated messages. `even` is uniform, `some` has a few hot keys, and `one` has a single hot
// key. The module does no I/O.

export const keyDistributions = ['even', 'some', 'one'] as const;
export type KeySkew = (typeof keyDistributions)[number];

/**
 * The fraction of messages that are reserved for the hot keys. The rest are spread over all keys, including the hot
 * ones.
 */
export const hotKeyTrafficShare = 0.8;
export const hotKeyCounts: Readonly<Record<Exclude<KeySkew, 'even'>, number>> = { some: 5, one: 1 };
