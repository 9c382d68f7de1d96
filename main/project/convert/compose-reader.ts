// Opens the local files that a compose file refers to with `include`, `extends` and `env_file`.

import { dirname } from 'node:path';
import { parseEnv } from 'node:util';
import type { ComposeFile, ComposeFolder } from './compose-merge.ts';
import { isSamePath, locate, type ComposeWorkplace } from './compose-paths.ts';
import { substitute } from './compose-services.ts';

export type ParsedComposeFile = Omit<ComposeFile, 'folder'>;

/** Files that refer to each other several times could otherwise take exponential time. */
const openingsMax = 1000;

export class ComposeReader {
  readonly #read: ComposeWorkplace['read'];
  readonly #parse: (where: string, text: string) => ParsedComposeFile | undefined;
  readonly #included: string[] = [];
  #openings = 0;

  constructor(read: ComposeWorkplace['read'], parse: (where: string, text: string) => ParsedComposeFile | undefined) {
    this.#read = read;
    this.#parse = parse;
  }

  /** Whether one of the files that have been merged includes this one. */
  isIncluded(path: string): boolean {
    return this.#included.some((each) => isSamePath(each, path));
  }

  /** The paths in every file of a project are relative to the folder of its first file. */
  openProject(files: readonly (ParsedComposeFile & { readonly where: string })[]): ComposeFile[] {
    const base = dirname(files[0]?.where ?? '.');
    return files.map((file) => ({ ...file, folder: this.#enter(base, [file.where]) }));
  }

  /** `chain` has the files that have led here by inclusion, none of which may be included again. */
  #enter(base: string, chain: readonly string[]): ComposeFolder {
    const toPath = (written: string): string => locate(base, substitute(written));
    return {
      include: (written, directory) => {
        const paths = written.map(toPath);
        if (paths.some((path) => chain.some((each) => isSamePath(each, path)))) return null;
        const folder = directory === undefined ? dirname(paths[0] ?? '.') : toPath(directory);
        const files = paths.flatMap((path) => this.#open(path, this.#enter(folder, [...chain, path])) ?? []);
        if (files.length < paths.length) return null;
        this.#included.push(...paths);
        return files;
      },
      extend: (written) => this.#open(toPath(written), this.#enter(dirname(toPath(written)), chain)),
      readVariables: (written) => {
        const text = this.#readText(toPath(written));
        return text === null ? null : parseEnv(text);
      },
    };
  }

  #open(path: string, folder: ComposeFolder): ComposeFile | null {
    const text = this.#readText(path);
    const file = text === null ? undefined : this.#parse(path, text);
    return file === undefined ? null : { ...file, folder };
  }

  #readText(path: string): string | null {
    return path.includes('$') || ++this.#openings > openingsMax ? null : this.#read(path);
  }
}
