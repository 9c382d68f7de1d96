// What the palette offers: an action with its name, and the groups that they stand in.

import type { Component } from 'svelte';

export const commandGroups = [
  'This screen',
  'Screens',
  'Clusters',
  'Brokers',
  'Cluster',
  'View',
  'Drills',
  'Topics',
  'Groups',
  'Search',
] as const;

export type Command = {
  readonly id: string;
  readonly group: (typeof commandGroups)[number];
  readonly label: string;
  readonly hint?: string;
  /** Other words that people type for it. */
  readonly words?: string;
  /** What to press instead, outside of the palette. */
  readonly keys?: string;
  readonly icon: Component<{ size?: number }>;
  run(): void;
};
