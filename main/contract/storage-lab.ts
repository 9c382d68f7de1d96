// The scenarios of the storage lab, the learner's actions, and the effects that the lab has observed.

export const storageScenarios = ['segments', 'retention', 'compaction'] as const;
export type StorageScenario = (typeof storageScenarios)[number];

export const storageLab = {
  recordsPerWrite: 100,
  updatesPerWrite: 6,
  deletedKey: 'C',
  retentionMs: 604_800_000,
} as const;

export type StorageAction =
  | { readonly kind: 'write' }
  | { readonly kind: 'delete-key' }
  | { readonly kind: 'set-retention'; readonly retentionMs: number };

export type StorageFact = {
  readonly kind:
    | 'wrote'
    | 'rolled'
    | 'found-offset'
    | 'found-time'
    | 'opened-batch'
    | 'set-retention'
    | 'expired'
    | 'compacted'
    | 'deleted-key'
    | 'key-disappeared';
};
