// Explains why a string with half of a surrogate pair is refused. JSON can escape one, but UTF-8 has no bytes for it.

export function describeLoneSurrogate(text: string): string {
  const escape = JSON.stringify(/\p{Surrogate}/u.exec(text)?.[0] ?? '').slice(1, -1);
  return `the text has ${escape}, which is half of a surrogate pair and cannot be written as UTF-8`;
}
