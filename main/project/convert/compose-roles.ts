// Decides what becomes of each service of a compose file: the cluster replaces it, the project file declares it, or it is
// left alone. The conversion and the override that runs the services both use this, so that they agree.

import { topicNamePattern } from '../project-file.ts';
import {
  findComposeAddresses,
  listVisibleAddresses,
  toAddressPattern,
  type ComposeAddress,
  type ComposeAddresses,
} from './compose-addresses.ts';
import { addressOf } from './compose-listeners.ts';
import { brokerImage, infrastructureImage, readComposeServices, type ComposeService } from './compose-services.ts';
import { findComposeTopics, onlyManagesTopics } from './compose-topics.ts';

export type ReplacedRole = Exclude<ComposeService['role'], 'other'> | 'topic-creator';

export type ComposeRoles = ComposeAddresses & {
  /** The services whose work the cluster does. */
  readonly replaced: ReadonlyMap<string, ReplacedRole>;
  /** The user's own services that use a broker or the registry. */
  readonly clients: readonly string[];
  /** The clients that depend on a broker, but have no setting for it. They may never connect. */
  readonly presumedClients: readonly string[];
  /** Other tools for Kafka, such as a console or Kafka Connect. */
  readonly tools: readonly string[];
  /** The services that seem to create topics with a script that cannot be read. */
  readonly scripts: readonly string[];
  /** The jobs that create topics and also do other work, so that the cluster cannot replace them. */
  readonly keptJobs: readonly string[];
};

const toolImage = new RegExp(
  `(?:^|[/-])(?:${`kafka-?ui kafdrop akhq kafkahq kowl kouncil kpow(?:-\\w+)? cmak kafka-manager kafka-?magic kafka-eagle efak
  kafka-connect(?:-base|-datagen|-ui)? server-connect(?:-base|-datagen)? control-center(?:-next-gen)? ksql(?:db)?-(?:server|cli|examples)
  kafka-rest rest-proxy kafka[-_](?:lag-)?exporter kminion burrow kcat kafkacat kafkactl kafka-tools topics-ui registry-ui
  cruise-control karapace debezium-ui jikkou topicctl`
    .split(/\s+/)
    .join('|')})$|conduktor|lensesio|debezium/connect|(?:redpanda\\w*(?:-data)?|vectorized)/(?:console|connectors)`,
);
/** These variables identify a tool whose image the user builds, usually to add plugins. */
const toolVariable =
  /^(?:(?:CONNECT|KSQL|KAFKA_REST|CONTROL_CENTER)_BOOTSTRAP_SERVERS|KAFKA_CLUSTERS_0_\w+|CONFIG_STORAGE_TOPIC|AKHQ_CONFIGURATION)$/;
const kafkaVariable = /KAFKA|REDPANDA|BOOTSTRAP_?SERVERS?/i;
const creatorName =
  /(?:create|make|init|setup)[-_]?(?:kafka[-_]?)?topics?\b|topics?[-_]?(?:init|setup|creat)|kafka[-_]?(?:init|setup)|(?:init|setup)[-_]?kafka/i;

const isTool = ({ image, environment, ownVariables }: ComposeService): boolean =>
  toolImage.test(image) ||
  environment
    .entries()
    .some(([name, { isFromFile }]) => toolVariable.test(name) && (ownVariables.has(name) || isFromFile !== true));

/** Whether one of a service's settings has one of the addresses. */
export function mentionsAddress(
  { environment, script }: Pick<ComposeService, 'environment' | 'script'>,
  addresses: readonly ComposeAddress[],
): boolean {
  const pattern = new RegExp(toAddressPattern(addresses));
  return pattern.test(script) || environment.values().some((variable) => pattern.test(addressOf(variable) ?? ''));
}

/** Whether a service's settings name the cluster. A variable's value can also come from the user's environment. */
export function namesCluster(
  service: Pick<ComposeService, 'environment' | 'script' | 'fields'>,
  addresses: ComposeAddresses,
): boolean {
  const { brokers, registry } = listVisibleAddresses(addresses, service.fields['network_mode']);
  const hasVariable = service.environment.keys().some((name) => kafkaVariable.test(name));
  return hasVariable || mentionsAddress(service, [...brokers, ...registry]);
}

/** A service that the project file has `declared` is never taken for a job that only creates topics. */
export function assignComposeRoles(
  services: readonly ComposeService[],
  declared: readonly string[] = [],
): ComposeRoles {
  const addresses = findComposeAddresses(services);
  const replaced = new Map<string, ReplacedRole>();
  const roles = { tools: [] as string[], scripts: [] as string[], keptJobs: [] as string[] };
  const undecided: ComposeService[] = [];
  const jobs = new Set(services.flatMap(({ awaitedJobs }) => awaitedJobs));
  for (const service of services) {
    const { name, role, image, script, fields } = service;
    const hasKafkaImage = brokerImage.test(image) && !('build' in fields);
    if (role !== 'other') replaced.set(name, role);
    else if (declared.includes(name)) undecided.push(service);
    else if (findComposeTopics(service).some((topic) => topicNamePattern.test(topic.name))) {
      // A service can also create its own topics before it starts its real work.
      const isJob = hasKafkaImage || jobs.has(name) || creatorName.test(name);
      if (isJob && onlyManagesTopics(service)) replaced.set(name, 'topic-creator');
      else if (isJob) roles.keptJobs.push(name);
      else if (isTool(service)) roles.tools.push(name);
      else undecided.push(service);
    } else if (creatorName.test(`${name} ${script}`) || (hasKafkaImage && runsScript(service)))
      roles.scripts.push(name);
    else if (hasKafkaImage || isTool(service)) roles.tools.push(name);
    else undecided.push(service);
  }
  // A database often gets the whole `.env`, and would keep its data folder in a temporary project if it were declared.
  const hasSetting = (service: ComposeService): boolean => {
    const isShareable = !infrastructureImage.test(service.image);
    const evidence = [...service.environment].filter(
      ([name, { isFromFile }]) => service.ownVariables.has(name) || (isShareable && isFromFile !== true),
    );
    return namesCluster({ ...service, environment: new Map(evidence) }, addresses);
  };
  const setup = new Set([...replaced.keys(), ...roles.scripts, ...roles.keptJobs]);
  // The address can also be in a shared file of variables, or in the image.
  const waitsForCluster = ({ dependencies, image }: ComposeService): boolean =>
    dependencies.some((name) => setup.has(name)) && !infrastructureImage.test(image);
  // A job that others wait for, such as a migration, is started as their dependency.
  const clients = undecided.filter((each) => !jobs.has(each.name) && (hasSetting(each) || waitsForCluster(each)));
  const presumedClients = clients.filter((each) => !hasSetting(each)).map(({ name }) => name);
  return { ...addresses, ...roles, replaced, clients: clients.map(({ name }) => name), presumedClients };
}

const runsScript = ({ script, fields }: ComposeService): boolean =>
  /--create\b|\btopic create\b/.test(script) || ('volumes' in fields && /(?<!kafka-[\w-]+)\.sh\b/.test(script));

/** `config` is the parsed output of `docker compose config --format json`. */
export function findComposeRoles(config: unknown, declared: readonly string[] = []): ComposeRoles {
  const document = { value: config, lineOf: () => 1, tagOf: () => undefined };
  return assignComposeRoles(readComposeServices([{ document, skipAtLine: () => () => undefined }], declared), declared);
}
