// Builds and controls slow-syncs.c, which counts the syncs of a cluster and makes them as slow as a Mac's.

import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findProjectRoot } from '../clusters/cluster.ts';

const syncMs = 20;

export class SlowSyncs {
  /** The variables with which the cluster must be started. */
  readonly environment: Readonly<Record<string, string>>;
  readonly #counter: string;
  readonly #bypass: string;

  /** The syncs are slow until `setSlow(false)` is called. */
  constructor(directory: string) {
    const [library, commands] = [join(directory, 'slow-syncs.so'), join(directory, 'bin')];
    const source = join(findProjectRoot(), 'tests/campaigns/benchmarks/slow-stop/slow-syncs.c');
    execFileSync('cc', ['-shared', '-fPIC', '-o', library, source]);
    // A Mac has no `sync -f`, with which the brokers sync many files at once on Linux.
    mkdirSync(commands, { recursive: true });
    writeFileSync(join(commands, 'sync'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    this.#counter = join(directory, 'syncs');
    this.#bypass = join(directory, 'real-syncs');
    writeFileSync(this.#counter, '');
    this.setSlow(true);
    this.environment = {
      PATH: `${commands}:${process.env['PATH'] ?? ''}`,
      LD_PRELOAD: library,
      SYNC_COUNTER: this.#counter,
      SYNC_BYPASS: this.#bypass,
      SYNC_MS: `${syncMs}`,
    };
  }

  get count(): number {
    return statSync(this.#counter).size;
  }

  setSlow(isSlow: boolean): void {
    if (isSlow) rmSync(this.#bypass, { force: true });
    else writeFileSync(this.#bypass, '');
  }
}
