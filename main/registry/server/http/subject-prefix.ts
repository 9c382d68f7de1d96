// Which subjects a list shows. Pure.

import { contextOf, everyContext, splitSubject } from '../../subjects.ts';

/** `:.:` are those of the default context alone, nothing or `:*:` those of all. */
export function isUnder(prefix: string): (subject: string) => boolean {
  if (prefix.startsWith(everyContext)) {
    const inContext = prefix.slice(everyContext.length);
    return (subject) => splitSubject(subject).subject.startsWith(inContext);
  }
  const { context, subject: start } = splitSubject(prefix);
  const isOfContext = prefix.startsWith(':.');
  return (subject) =>
    isOfContext
      ? contextOf(subject) === context && splitSubject(subject).subject.startsWith(start)
      : subject.startsWith(prefix);
}
