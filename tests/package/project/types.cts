import highwater = require('highwater');

export const bootstrap = async (): Promise<string> => (await highwater.startCluster()).bootstrap;

export const clusterId = (view: highwater.ClusterView): string => view.clusterId;

// @ts-expect-error: a misspelled option must be rejected, which proves that the types are not `any`.
export const startWithMisspelledOption = () => highwater.startCluster({ broker: 1 });
