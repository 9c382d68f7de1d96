// Generates the ESM entry point of the embeddable API. The entry point wraps the CommonJS bundle, so a program that
// uses both `import` and `require` loads only one copy of Highwater.

/**
 * Returns the text of an ES module that re-exports every function exported by `source`, which is the API's source code.
 */
export function generateEsmWrapper(source) {
  const names = [...source.matchAll(/^export (?:async )?function (\w+)/gm)].map(([, name]) => name);
  return `import embed from './embed.cjs';\nexport const { ${names.join(', ')} } = embed;\n`;
}
