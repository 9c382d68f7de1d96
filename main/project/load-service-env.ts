// Loads the `env` of a service, which is a map or a list as in Compose.

import { expandVariables, type LookUpVariable } from './expand-variables.ts';
import type { ProjectService } from './project.ts';

type FileEnv = Readonly<Record<string, string | number | boolean | null>> | readonly string[];

export type EnvContext = {
  /** Absent if the file has no folder. Its services then never run, and their values stay as they are written. */
  readonly lookUp: LookUpVariable | undefined;
  /** `key` is the name of a variable, or its index in a list. */
  readonly problem: (key: string | number, message: string) => void;
  readonly warning: (key: string | number, message: string) => void;
};

/** A variable without a value takes that of the shell. */
type WrittenVariable = { readonly key: string | number; readonly name: string; readonly value: string | null };

const placeholderName = /^(?:bootstrap|registry|port|instance|data|secured|external)$/;

const isList = (env: FileEnv): env is readonly string[] => Array.isArray(env);

export function listWrittenVariables(env: FileEnv = {}): WrittenVariable[] {
  if (!isList(env))
    return Object.entries(env).map(([name, value]) => ({
      key: name,
      name,
      value: value === null ? null : String(value),
    }));
  return env.map((entry, key) => {
    const [name = '', value = null] = entry.split(/=(.*)/s);
    return { key, name, value };
  });
}

export function loadServiceEnv(
  written: FileEnv | undefined,
  { lookUp, problem, warning }: EnvContext,
): Pick<ProjectService, 'env' | 'inheritedEnv'> {
  const env = new Map<string, string>();
  const inherited = new Map<string, string>();
  for (const { key, name, value } of listWrittenVariables(written)) {
    inherited.delete(name);
    if (value === null) {
      const passed = lookUp?.(name);
      if (passed === undefined) continue;
      env.set(name, passed);
      inherited.set(name, `\${${name}}`);
    } else if (lookUp === undefined) env.set(name, value);
    else {
      const { text, isInherited, missing } = expandVariables(value, lookUp);
      env.set(name, text);
      if (isInherited) inherited.set(name, value);
      for (const each of missing) {
        if (placeholderName.test(each.name))
          problem(key, `\${${each.name}} is a variable that is not set; did you mean {${each.name}}?`);
        else if (each.isRequired) problem(key, `needs the variable ${each.name}, which has no value`);
        else warning(key, `${name} uses the variable ${each.name}, which is not set, and so counts as empty`);
      }
      for (const [, bare = ''] of value.matchAll(/(?<!\$)\$([A-Z][A-Z\d_]+)\b/g))
        if (lookUp(bare) !== undefined)
          warning(key, `$${bare} in ${name} stays as it is; write \${${bare}} to expand it`);
    }
  }
  return { env: Object.fromEntries(env), ...(inherited.size > 0 && { inheritedEnv: Object.fromEntries(inherited) }) };
}
