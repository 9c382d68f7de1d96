// Reports that this process is still completing file and directory syncs, so that a slow disk can be distinguished from
// a hung one.

let listener: (() => void) | null = null;

/** From now on, calls `onProgress` when a sync completes, but at most once per `intervalMs`. */
export function observeSyncProgress(intervalMs: number, onProgress: () => void): void {
  let reportedMs = performance.now();
  listener = () => {
    if (performance.now() - reportedMs < intervalMs) return;
    reportedMs = performance.now();
    onProgress();
  };
}

export function noteCompletedSync(): void {
  listener?.();
}
