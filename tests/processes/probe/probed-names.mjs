// The topics and the group of the probed programs. Programs that share a cluster each get a suffix of their own.

const suffix = process.env.PROBED_SUFFIX ?? '';

export const inputTopic = `orders${suffix}`;
export const outputTopic = `invoices${suffix}`;
export const groupId = `billing${suffix}`;
