// Notifies a listener as fsync calls complete. A stopping broker forwards these notifications to its supervisor, which
// can then distinguish a slow disk from a hung one.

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

export function reportFsyncCompleted(): void {
  listener?.();
}
