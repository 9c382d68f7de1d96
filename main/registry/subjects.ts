// Names of subjects: `:.staging:orders-value` is orders-value in the context .staging; the default context "." stays unsaid.
// Pure.

import { RegistryError } from './registry-error.ts';

export const defaultContext = '.';
/** Settings under this context hold for all of them. */
export const globalContext = '.__GLOBAL';
/** As a prefix: all contexts. */
export const everyContext = ':*:';

const reservedSubjects = ['__GLOBAL', '__EMPTY'];

export type SubjectName = { readonly context: string; readonly subject: string };

export function splitSubject(name: string): SubjectName {
  const match = /^:(\.[^:]*):([\s\S]*)$/.exec(name);
  return match === null
    ? { context: defaultContext, subject: name }
    : { context: match[1] ?? defaultContext, subject: match[2] ?? '' };
}

export function joinSubject(context: string, subject: string): string {
  return context === defaultContext ? subject : `:${context}:${subject}`;
}

export function contextOf(name: string): string {
  return splitSubject(name).context;
}

/** One spelling for each subject: `:.:orders` is `orders`. */
export function normalSubject(name: string): string {
  const { context, subject } = splitSubject(name);
  return joinSubject(context, subject);
}

/** A reference names its subject as seen from the schema that has it. */
export function relativeTo(parent: string, subject: string): string {
  return subject.startsWith(':.') ? normalSubject(subject) : joinSubject(contextOf(parent), subject);
}

export function requireUsable(name: string): void {
  const { subject } = splitSubject(name);
  const hasControl = [...subject].some((character) => character < ' ' || character === '\u007f');
  if (!reservedSubjects.includes(subject) && !hasControl) return;
  throw new RegistryError('invalidSubject', `"${name}" can't be the name of a subject`);
}
