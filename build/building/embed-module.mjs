// The ESM door of the embeddable API. One bundle behind both: a program may use `import` and `require` side by side.

/** `source`: of the API; each function that it exports is one of the module's names. */
export function embedModule(source) {
  const names = [...source.matchAll(/^export (?:async )?function (\w+)/gm)].map(([, name]) => name);
  return `import embed from './embed.cjs';\nexport const { ${names.join(', ')} } = embed;\n`;
}
