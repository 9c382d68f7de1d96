// Caches the file names in the most recently created directory, so that checking whether a file exists there needs no
// system call. Creating a partition makes many such checks.

export class NewDirectoryCache {
  #path: string | null = null;
  readonly #names = new Set<string>();

  onDirectoryCreated(path: string): void {
    this.#path = path;
    this.#names.clear();
  }

  onFileCreated(path: string): void {
    const name = this.#nameOf(path);
    if (name !== null) this.#names.add(name);
  }

  /** Invalidates the cache, for example after a rename or removal. */
  invalidate(): void {
    this.#path = null;
  }

  /** Whether `path` exists, or null if that is unknown and the caller must check the disk. */
  exists(path: string): boolean | null {
    const name = this.#nameOf(path);
    return name === null ? null : this.#names.has(name);
  }

  /** Returns the last component of `path`, or null if `path` is not directly inside the directory `#path`. */
  #nameOf(path: string): string | null {
    if (this.#path === null || !path.startsWith(this.#path)) return null;
    const end = this.#path.length;
    return path[end] === '/' && path.indexOf('/', end + 1) === -1 ? path.slice(end + 1) : null;
  }
}
