// Keeps the values of a program's variables out of everything that is saved or exported. This module does no I/O.

import type { ProgramPlan } from './program-plan.ts';

type Variables = ProgramPlan['env'];
export type InheritedVariables = Readonly<Record<string, string | undefined>>;

/** A value such as `{bootstrap}` or `http://localhost:{port}` holds nothing of the user's, and no shell could supply it. */
const isOnlyAddress = (value: string): boolean =>
  /^(?:(?:\w+:\/\/)?(?:localhost|127\.0\.0\.1|0\.0\.0\.0)?:?\{(?:bootstrap|registry|port|instance)\}\/?)?$/.test(value);

/** Hiding shorter values, such as `debug` or `orders`, would make the output unreadable. */
const hiddenLengthMin = 8;
const secretLengthMin = 3;
const secretName = /PASS|PWD|SECRET|TOKEN|KEY|CREDENTIAL/i;
const harmlessName = /^(?:OLD)?PWD$|KEY(?:BOARD|MAP|TIMEOUT)|SERIALIZER/i;
const systemName = /^(?:npm_|LC_|XDG_|TERM|COLORTERM$|LANG|(?:USER|LOG|HOST)(?:NAME)?$|NODE_ENV$)/;
const pathOrLoopback = /^(?:[/~]|[A-Za-z]:\\)|^(?:localhost|127\.0\.0\.1)(?::\d+)?$/;

/** Returns the plan with only the names of its variables. A run takes their values from the project file or the shell. */
export function withoutValues(plan: ProgramPlan): ProgramPlan {
  const entries = Object.entries(plan.env);
  const names = entries.flatMap(([name, value]) => (isOnlyAddress(value) ? [] : name));
  const env = Object.fromEntries(entries.filter(([name]) => !names.includes(name)));
  return { ...plan, env, variables: [...new Set([...plan.variables, ...names])] };
}

function listSecrets(name: string, value: string): string[] {
  if (isOnlyAddress(value)) return [];
  // The program prints its output line by line, and sees the placeholders filled in.
  const parts = value.split(/\r?\n|\{(?:bootstrap|registry|port|instance)\}/);
  const lengthMin = secretName.test(name) ? secretLengthMin : hiddenLengthMin;
  const password = /:\/\/[^:/]*:(.+)@/.exec(value)?.[1] ?? '';
  return [
    ...parts.filter(({ length }) => length >= lengthMin),
    ...(password.length >= secretLengthMin ? [password] : []),
  ];
}

/** A secret can have any name, so every long value is hidden, except for paths and the settings of the system. */
function listInheritedSecrets(name: string, value: string): string[] {
  const isSecret = secretName.test(name) && !harmlessName.test(name) && !/^(?:true|false|\d{1,3})$/i.test(value);
  const passwords = value.matchAll(/:\/\/[^:/\s]*:(\S+)@|^[^:/\s]+:(\S+)@tcp\(|(?:password|pwd)=([^;&,\s]+)/gi);
  const isPublic = systemName.test(name) || pathOrLoopback.test(value);
  const lines = value.split(/\r?\n/).filter(({ length }) => isSecret || (!isPublic && length >= hiddenLengthMin));
  return [...lines, ...passwords.map((groups) => groups.slice(1).join(''))].filter(
    ({ length }) => length >= secretLengthMin,
  );
}

/**
 * Returns a function that replaces the values in a program's output with their names, as in `${DB_PASSWORD}`. `inherited`
 * has the sets of variables that the program gets from elsewhere.
 */
export function createValueMask(
  env: Variables,
  inherited: readonly InheritedVariables[] = [],
): (text: string) => string {
  const names = new Map([
    ...inherited
      .flatMap((each) => Object.entries(each))
      .flatMap(([name, value = '']) => listInheritedSecrets(name, value).map((secret) => [secret, name] as const)),
    ...Object.entries(env).flatMap(([name, value]) =>
      listSecrets(name, value).map((secret) => [secret, name] as const),
    ),
  ]);
  if (names.size === 0) return (text) => text;
  const longestFirst = [...names.keys()].toSorted((one, other) => other.length - one.length);
  const pattern = new RegExp(longestFirst.map((secret) => RegExp.escape(secret)).join('|'), 'g');
  return (text) => text.replace(pattern, (secret) => `\${${names.get(secret)}}`);
}
