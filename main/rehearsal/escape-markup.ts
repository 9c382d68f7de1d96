// Escapes text for XML and HTML.

const replacements: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/**
 * Escapes markup characters. Pass numbers through it too: in data read from an untrusted file, a field that is typed as
 * a number may contain a string.
 */
export function escapeMarkup(text: string | number): string {
  return String(text).replace(/[&<>"']/g, (character) => replacements[character] ?? character);
}
