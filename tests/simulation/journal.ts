// The journal of a simulated run, with one line per event in order. Its hash shows whether two runs were identical. The
// text is kept only when tracing is on.

export class SimulationJournal {
  readonly lines: string[] = [];
  readonly #isKept: boolean;
  #hash = 0x811c9dc5;
  #lineCount = 0;

  constructor(isKept: boolean) {
    this.#isKept = isKept;
  }

  get lineCount(): number {
    return this.#lineCount;
  }

  get hash(): string {
    return (this.#hash >>> 0).toString(16).padStart(8, '0');
  }

  add(atMs: number, actor: string, text: string): void {
    const line = `${atMs.toFixed(3).padStart(10)}  ${actor.padEnd(10)}  ${text}`;
    this.#lineCount++;
    // Update the hash with the FNV-1a algorithm.
    let hash = this.#hash;
    for (let index = 0; index < line.length; index++) hash = Math.imul(hash ^ line.charCodeAt(index), 0x01000193);
    this.#hash = hash;
    if (this.#isKept) this.lines.push(line);
  }
}
