// Escapes text for XML and HTML.

const replacements: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/**
 * Escapes markup characters. It also accepts numbers, because a numeric field of an untrusted run file may actually
 * contain a string.
 */
export function escapeMarkup(text: string | number): string {
  return String(text).replace(/[&<>"']/g, (character) => replacements[character] ?? character);
}
