// Generates the ESM entry point of the embeddable API. It wraps the CommonJS bundle, so a program that uses both
// `import` and `require` loads only one copy.

/** Returns a module that re-exports each function that `source`, the API's source code, exports. */
export function generateEsmWrapper(source) {
  const names = [...source.matchAll(/^export (?:async )?function (\w+)/gm)].map(([, name]) => name);
  return `import embed from './embed.cjs';\nexport const { ${names.join(', ')} } = embed;\n`;
}
