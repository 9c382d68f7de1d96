// Finds Kafka Connect's config, offset and status topics by name, because brokers do not know which topics a worker uses.

const connectTopicPattern =
  /^(.*(?:^|[-_.])(?:connect|mm2)(?:[-_.].*)?[-_.]|(?:connect|mm2)[-_.])(config|offset|status)(?:e?s)?([-_.].*)?$/;

/**
 * A default name such as `connect-configs` always matches. Other names match only as a set, such as
 * `my-connect-configs` with `my-connect-offsets`. This avoids matching an application's topic.
 */
export function findConnectTopics(names: readonly string[]): readonly string[] {
  const matches = names.map((name) => connectTopicPattern.exec(name)).filter((match) => match !== null);
  return [...Map.groupBy(matches, ([, prefix, , suffix]) => `${prefix} ${suffix ?? ''}`)]
    .filter(([family, familyMatches]) => family === 'connect- ' || familyMatches.length > 1)
    .flatMap(([, familyMatches]) => familyMatches.map(([name]) => name));
}
