// How often which key comes. Pure.

export const keySkews = ['even', 'some', 'one'] as const;
export type KeySkew = (typeof keySkews)[number];

/** What the hot keys get of all messages. */
export const hotShare = 0.8;
export const hotKeys: Readonly<Record<Exclude<KeySkew, 'even'>, number>> = { some: 5, one: 1 };
