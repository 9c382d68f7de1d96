// Finds structural mistakes in a project file that schema validation would either accept or report with a confusing
// message. The module does no I/O.

import type { YamlPath } from '../serde/yaml/yaml-documents.ts';

type ShapeProblem = { readonly path: YamlPath; readonly message: string };

const entriesOf = (value: unknown): Map<string, unknown> =>
  new Map(typeof value === 'object' && value !== null ? Object.entries(value) : []);

/** YAML reads `{bootstrap}` without quotes as a map with one empty entry. `env: { NAME }` is such a map on purpose. */
function findUnquotedPlaceholders(service: ReadonlyMap<string, unknown>, parent: YamlPath): ShapeProblem[] {
  const inspect = (value: unknown, path: YamlPath): ShapeProblem[] => {
    const [first, second] = entriesOf(value);
    if (Array.isArray(value) || first?.[1] !== null || second !== undefined) return [];
    return [{ path, message: `a placeholder must be in quotes, as in '{${first[0]}}'` }];
  };
  return [...service].flatMap(([key, value]) => {
    const path = [...parent, key];
    if (Array.isArray(value)) return value.flatMap((word: unknown, index) => inspect(word, [...path, index]));
    return key === 'env' ? [...entriesOf(value)].flatMap(([name, each]) => inspect(each, [...path, name])) : [];
  });
}

export function checkProjectFileStructure(value: unknown): ShapeProblem[] {
  const file = entriesOf(value);
  const convert = 'convert it with: highwater init --from FILE';
  const services = [...entriesOf(file.get('services'))].map(([name, service]) => [name, entriesOf(service)] as const);
  if (services.some(([, service]) => ['image', 'build', 'extends'].some((key) => service.has(key))))
    return [{ path: ['services'], message: `this is a compose file; ${convert}` }];
  if (file.get('kind') === 'KafkaTopic') return [{ path: ['kind'], message: `this is a Strimzi file; ${convert}` }];
  // Reject a list where a map is expected. Valibot would accept it as a map with the keys 0, 1 and so on, so `users:
  // [alice:secret]` would create the user "0".
  const requireMap = (path: YamlPath, found: unknown, example: string): ShapeProblem[] => {
    const isList = Array.isArray(found) && found.length > 0;
    return isList ? [{ path, message: `must be a map such as { ${example} }, not a list` }] : [];
  };
  return [
    ...requireMap(['cluster'], file.get('cluster'), 'brokers: 3'),
    ...requireMap(['cluster', 'configs'], entriesOf(file.get('cluster')).get('configs'), 'num.partitions: 3'),
    ...requireMap(['topics'], file.get('topics'), 'orders: { partitions: 3 }'),
    ...[...entriesOf(file.get('topics'))].flatMap(([name, topic]) => [
      ...requireMap(['topics', name], topic, 'partitions: 3'),
      ...requireMap(['topics', name, 'configs'], entriesOf(topic).get('configs'), 'cleanup.policy: compact'),
    ]),
    ...requireMap(['services'], file.get('services'), 'orders: { command: npm start }'),
    ...services.flatMap(([name, service]) => findUnquotedPlaceholders(service, ['services', name])),
    ...requireMap(['presets'], file.get('presets'), 'checkout: { acks: all }'),
    ...requireMap(['users'], file.get('users'), 'alice: alice-secret'),
  ];
}
