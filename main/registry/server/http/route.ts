// What a route is, and how a path finds its own. Pure.

import type { Printable } from '../../../serde/json/json-tree.ts';
import type { Decision } from '../operations/settings.ts';
import type { Call } from './call.ts';

/** Decides once everything before is written, and answers once the decision is. */
export type Write = <Answer>(decide: () => Decision<Answer>) => Promise<Answer>;

export type Answer = Printable | BareText;

export type Route = {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** `{name}` stands for one part of a path. */
  readonly path: string;
  readonly answer: (call: Call) => Answer | Promise<Answer>;
};

/** An answer that is a schema's text itself, not JSON that holds it. */
export class BareText {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** The parts of a path that a route names; null: it is another path. */
export function parametersOf(route: Route, parts: readonly string[]): Map<string, string> | null {
  const expected = partsOf(route.path);
  if (expected.length !== parts.length) return null;
  const parameters = new Map<string, string>();
  for (const [index, part] of parts.entries()) {
    const wanted = expected[index] ?? '';
    if (wanted.startsWith('{')) parameters.set(wanted.slice(1, -1), part);
    else if (wanted !== part) return null;
  }
  return parameters;
}

export function partsOf(path: string): readonly string[] {
  return path.split('/').filter((part) => part !== '');
}
