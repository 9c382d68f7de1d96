// Distinguishes the topics, groups and clients of Highwater's experiments and demo from those of the user. Each is
// recorded when it is created. Anything without a record is the user's, whatever its name.

export const owners = ['drill', 'lab', 'trial', 'demo', 'tour'] as const;
export type Owner = (typeof owners)[number];

export const resourceKinds = ['topic', 'group', 'transactionalId', 'client'] as const;
export type ResourceKind = (typeof resourceKinds)[number];

export type OwnedResource = {
  readonly kind: ResourceKind;
  /** The name in the cluster. A deleted topic stays listed until another topic takes its name. */
  readonly name: string;
  readonly owner: Owner;
  /** The name in the drill's file. */
  readonly alias?: string | undefined;
};

/** A cluster's facts, or a run of a drill. A run lists its resources only if it shared the user's cluster. */
export type Ownership = { readonly owned?: readonly OwnedResource[] | undefined };

const findResource = ({ owned }: Ownership, kind: ResourceKind, name: string): OwnedResource | undefined =>
  owned?.find((each) => each.name === name && each.kind === kind);

/** Returns null for a resource of the user. */
export const ownerOf = (facts: Ownership, kind: ResourceKind, name: string): Owner | null =>
  findResource(facts, kind, name)?.owner ?? null;

/** Returns the name that a resource has in its drill's file. Any other resource keeps its name. */
export const aliasOf = (facts: Ownership, kind: ResourceKind, name: string): string =>
  findResource(facts, kind, name)?.alias ?? name;

const isExperiment = (owner: Owner | null): boolean => owner !== null && owner !== 'demo';

/** Whether a drill, a lab or a preset trial created the topic. */
export const isExperimentTopic = (facts: Ownership, topic: string): boolean =>
  isExperiment(ownerOf(facts, 'topic', topic));

export const isExperimentGroup = (facts: Ownership, groupId: string): boolean =>
  isExperiment(ownerOf(facts, 'group', groupId));

/** Any client can use the demo's client id, so the id identifies the demo only on the demo's own topic. */
export const isDemoProducer = (
  facts: Ownership,
  { clientId, topic }: { readonly clientId: string; readonly topic: string },
): boolean => ownerOf(facts, 'client', clientId) === 'demo' && ownerOf(facts, 'topic', topic) === 'demo';

export const isDemoMember = (facts: Ownership, groupId: string, clientId: string): boolean =>
  ownerOf(facts, 'client', clientId) === 'demo' && ownerOf(facts, 'group', groupId) === 'demo';
