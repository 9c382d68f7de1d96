// Converts client settings that were pasted from source code, such as Java's `props.put(…)` calls, to one `name: value`
// pair per line for parse-lines.ts. The code is never evaluated. The module does no I/O.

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
 * Whether `value` is code that computes a setting, such as `process.env.PW`, rather than literal text.
 *
 * Text such as `read(pw)` could be a literal password in a properties file, so it counts as code only if `line` looks
 * like part of a dictionary or an argument list.
 */
export function isComputedSettingValue(line: string, value: string): boolean {
  const isMember = /^\s*["'][^"']+["']\s*(?::|=>)|^\s.*,\s*$/.test(line);
  return environmentLookup.test(value) || (isMember && (nameOrCall.test(value) || concatenation.test(value)));
}
