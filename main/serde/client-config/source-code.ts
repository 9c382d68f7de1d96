// Rewrites settings that were copied from source code, so that parse-lines.ts can read them. The code is never
// evaluated. Pure.

const stringLiteral = String.raw`"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`;
const blockComment = /^[ \t]*\/\*[\s\S]*?\*\//gm;
const listOfLines = /(?<=[=:] *)\[[ \t]*\n([^\]]*)\]/g;
const inlineObject = /^([ \t]*\w+: *\{)(.+)(\}[ \t,]*)$/gm;
const objectMember = new RegExp(`(?:${stringLiteral}|\\[[^\\]]*\\]|\\([^)]*\\)|[^,])+`, 'g');
const javaPut = /^[ \t]*(\w+)\.(?:put|setProperty)\(\s*(?:"([\w.-]+)"|(?:\w+\.)?([A-Z_]+))\s*,\s*(.*)\);.*$/gm;

/**
 * Rewrites source code to one setting per line. It removes block comments, joins multi-line lists, splits inline
 * objects, and converts Java's `put` calls.
 */
export function normalizeSourceCode(text: string): string {
  return text
    .replaceAll(blockComment, '')
    .replaceAll(listOfLines, (_, items: string) => `[${items.replaceAll(/(?:^|\s)(?:#|\/\/).*|\n/g, ' ').trim()}]`)
    .replaceAll(inlineObject, (line, start: string, members: string, end: string) =>
      members.includes('{')
        ? line
        : [start, ...(members.match(objectMember) ?? []).map((each) => ` ${each.trim()},`), end].join('\n'),
    )
    .replaceAll(javaPut, (_, object: string, name: string | undefined, constant: string | undefined, value: string) => {
      const ofConstant = constant?.replace(/(?<!JAAS)_CONFIG$/, '').replaceAll('_', '.');
      return `"${object}.${name ?? ofConstant?.toLowerCase()}": ${value},`;
    });
}

const environmentLookup = /^(?:os\.(?:environ|getenv)|process\.env|System\.getenv|ENV(?=\[|\.fetch))\b/i;
const concatenation = new RegExp(`^(?:${stringLiteral})\\s*(?:[+%]|\\.format\\()|^f["'].*\\{`);
const nameOrCall = /^(?!(?:true|false)\b)[a-z_$][\w.$]*(?:[([].*[)\]])?[\s,;)}]*(?:(?:#|\/\/).*)?$/i;

/**
 * Whether `value` is a source code expression rather than literal text. An environment lookup always counts. A variable
 * name, call or concatenation counts only if the line looks like a dictionary member or an argument, because the same
 * text is a literal in a properties file.
 */
export function isCodeExpression(line: string, value: string): boolean {
  const isMember = /^\s*["'][^"']+["']\s*(?::|=>)|^\s.*,\s*$/.test(line);
  return environmentLookup.test(value) || (isMember && (nameOrCall.test(value) || concatenation.test(value)));
}
