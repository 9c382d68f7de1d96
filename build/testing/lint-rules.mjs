// The project's own lint rules, as an oxlint plugin. lint-svelte.mjs applies the same rules to Svelte files.

export const spreadLiteralLintMessage =
  'Write the properties directly: a spread object literal hides misspelled properties from the compiler.';

export const isSpreadLiteral = (node) => node.type === 'SpreadElement' && node.argument.type === 'ObjectExpression';

export default {
  meta: { name: 'highwater' },
  rules: {
    'no-spread-literal': {
      create: (context) => ({
        SpreadElement(node) {
          if (isSpreadLiteral(node)) context.report({ node, message: spreadLiteralLintMessage });
        },
      }),
    },
  },
};
