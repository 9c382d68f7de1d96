// The key distributions of generated messages: `even`, or skewed toward `some` hot keys or `one` hot key. Pure.

export const keySkews = ['even', 'some', 'one'] as const;
export type KeySkew = (typeof keySkews)[number];

/** The fraction of messages that go to the hot keys. */
export const hotKeyTrafficShare = 0.8;
export const hotKeyCountBySkew: Readonly<Record<Exclude<KeySkew, 'even'>, number>> = { some: 5, one: 1 };
