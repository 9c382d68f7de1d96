// Parses a `sasl.jaas.config` value (`a.LoginModule required key="value" …;`) like Kafka's JaasConfig.

export type LoginModule = { readonly className: string; readonly options: ReadonlyMap<string, string> };

/** A JAAS syntax error, with Kafka's message. */
export class JaasConfigError extends Error {
  override readonly name = 'JaasConfigError';
}

/** Matches a quoted string, `;`, `=` or an unquoted word. It also matches a comment, but does not capture it. */
const tokenPattern = /\s*(?:\/\/.*|\/\*[^]*?(?:\*\/|$)|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([;=])|([^\s;="']+))/y;
const controlFlags: readonly string[] = ['REQUIRED', 'REQUISITE', 'SUFFICIENT', 'OPTIONAL'];

type Token = { readonly text: string; readonly isSign: boolean };

/** Parses the login modules of a JAAS config. Throws JaasConfigError if the text is malformed. */
export function parseJaasConfig(text: string): LoginModule[] {
  const tokens = tokensOf(text);
  const modules: LoginModule[] = [];
  let next = 0;
  const isSign = (sign: string): boolean => tokens[next]?.isSign === true && tokens[next]?.text === sign;
  while (next < tokens.length) {
    const className = tokens[next++]?.text ?? '';
    const flag = tokens[next++]?.text;
    if (flag === undefined) throw new JaasConfigError('Login module control flag not specified in JAAS config');
    if (!controlFlags.includes(flag.toUpperCase())) {
      throw new JaasConfigError(`Invalid login module control flag '${flag}' in JAAS config`);
    }
    const options = new Map<string, string>();
    while (next < tokens.length && !isSign(';')) {
      const key = tokens[next++]?.text ?? '';
      const hasValue = isSign('=') && tokens[next + 1]?.isSign === false;
      if (!hasValue) throw new JaasConfigError(`Value not specified for key '${key}' in JAAS config`);
      options.set(key, tokens[next + 1]?.text ?? '');
      next += 2;
    }
    if (!isSign(';')) throw new JaasConfigError('JAAS config entry not terminated by semi-colon');
    next++;
    modules.push({ className, options });
  }
  if (modules.length === 0) throw new JaasConfigError('Login module not specified in JAAS config');
  return modules;
}

function tokensOf(text: string): Token[] {
  const trimmed = text.trim();
  const tokens: Token[] = [];
  tokenPattern.lastIndex = 0;
  while (tokenPattern.lastIndex < trimmed.length) {
    const match = tokenPattern.exec(trimmed);
    if (match === null) throw new JaasConfigError('Unexpected exception while parsing JAAS config');
    const [, doubleQuoted, singleQuoted, sign, word] = match;
    const quoted = doubleQuoted ?? singleQuoted;
    const value = quoted?.replace(/\\(.)/g, '$1') ?? sign ?? word;
    if (value !== undefined) tokens.push({ text: value, isSign: sign !== undefined });
  }
  return tokens;
}
