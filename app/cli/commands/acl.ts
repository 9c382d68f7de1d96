// `highwater acl`: lists, adds and removes ACLs.

import {
  warnAboutAnonymousAcls,
  warnAboutFirstAcls,
  warnAboutLastAcls,
  warnAboutUnmatchedAcls,
} from '../../../main/contract/acl-warnings.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { AclView } from '../../../main/contract/endpoints/access.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { plural } from '../../../main/core/text/format.ts';
import {
  formatAclCells,
  aclColumns,
  checkPrincipalType,
  createAclFilter,
  parseAclOptions,
} from '../admin/acl-options.ts';
import { parseSubcommand } from '../command-definition.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { confirmChange, printResult, createStdioConsole, type CommandConsole } from '../console.ts';
import { withCluster, type CliClusterConnection } from '../open-cluster.ts';
import { formatTable } from '../output/table.ts';
import { selectTarget } from '../target/select-target.ts';

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const { subcommand, parsed } = parseSubcommand('acl', commands.acl, args);
  const action = { list, add, remove }[subcommand];
  const options = { readOnly: subcommand === 'list', needsView: false };
  return withCluster(selectTarget(parsed), options, (opened) => action(opened, parsed, io));
}

const aclTable = (acls: readonly AclView[]): string => formatTable(aclColumns, acls.map(formatAclCells));

const formatWarning = (sentences: readonly string[]): string =>
  sentences.length === 0 ? '' : `\nWarning: ${sentences.join(' ')}`;

async function findAcls(
  { client, target }: CliClusterConnection,
  filter: (acl: AclView) => boolean,
): Promise<AclView[]> {
  const { isOff, acls } = await client.request('access.acls', {});
  if (isOff) {
    const advice = 'set authorizer.class.name on the brokers to use ACLs';
    throw new ClusterError('SECURITY_DISABLED', `${target.name} has no authorizer, so it allows everything`, advice);
  }
  return acls.filter(filter).sort((a, b) => (formatAclCells(a).join('\n') < formatAclCells(b).join('\n') ? -1 : 1));
}

async function list(opened: CliClusterConnection, parsed: ArgumentsOf<'acl'>, io: CommandConsole): Promise<number> {
  const isListed = createAclFilter(parsed, 'list');
  const applying = await findAcls(opened, createAclFilter(parsed, 'applying'));
  const [acls, others] = [applying.filter(isListed), applying.filter((acl) => !isListed(acl))];
  printResult(io, parsed, acls, aclTable(acls));
  if (others.length > 0)
    io.note(`highwater: these ACLs also apply, through a prefix or a wildcard:\n${aclTable(others)}`);
  return 0;
}

async function add(
  { client, target }: CliClusterConnection,
  parsed: ArgumentsOf<'acl'>,
  io: CommandConsole,
): Promise<number> {
  const acls = [...parseAclOptions(parsed)];
  const count = plural(acls.length, 'ACL');
  const warning = acls[0] === undefined ? null : checkPrincipalType(acls[0].principal);
  if (warning !== null) io.note(`highwater: ${warning}`);
  const exemption = target.kind === 'local' ? warnAboutAnonymousAcls(acls) : null;
  if (exemption !== null) io.note(`highwater: ${exemption}`);
  for (const unmatched of warnAboutUnmatchedAcls(acls)) io.note(`highwater: ${unmatched}`);
  const existing = await client.request('access.acls', {}).catch(() => null);
  const warnings = existing?.isOff === true ? [] : warnAboutFirstAcls(acls, existing?.acls ?? null);
  const isDenial = parsed.values.deny !== undefined;
  if (isDenial || warnings.length > 0 || parsed.values['dry-run'] !== undefined) {
    const preview = {
      text: `This adds to ${target.name}:\n${aclTable(acls)}${formatWarning(warnings)}`,
      json: { cluster: target.name, acls, warnings },
      question: `Add ${count}?`,
      continuesInScripts: !isDenial,
    };
    if (!(await confirmChange(io, parsed, target, preview))) return 0;
  }
  await client.request('access.createAcls', { acls });
  printResult(
    io,
    parsed,
    { cluster: target.name, added: acls },
    `Added ${count} on ${target.name}:\n${aclTable(acls)}`,
  );
  return 0;
}

async function remove(opened: CliClusterConnection, parsed: ArgumentsOf<'acl'>, io: CommandConsole): Promise<number> {
  const { client, target } = opened;
  const isRemoved = createAclFilter(parsed, 'remove');
  const existing = await findAcls(opened, () => true);
  const acls = existing.filter(isRemoved);
  if (acls.length === 0) {
    const advice = 'add --deny for ACLs that deny, and --prefix for prefixed ones; highwater acl list shows all';
    throw new ClusterError('NO_MATCH', `no ACL on ${target.name} matches`, advice);
  }
  const warnings = warnAboutLastAcls(acls, existing);
  const preview = {
    text: `This removes from ${target.name}:\n${aclTable(acls)}${formatWarning(warnings)}`,
    json: { cluster: target.name, acls, warnings },
    question: `Remove ${plural(acls.length, 'ACL')}?`,
  };
  if (!(await confirmChange(io, parsed, target, preview))) return 0;
  const removed: AclView[] = [];
  const refused: { acl: AclView; message: string }[] = [];
  for (const acl of acls) {
    io.progress(`Removing ACL ${removed.length + refused.length + 1} of ${acls.length}`);
    await client.request('access.deleteAcl', acl).then(
      () => removed.push(acl),
      (error: unknown) => refused.push({ acl, message: errorMessage(error) }),
    );
  }
  for (const { acl, message } of refused)
    io.note(`highwater: ${formatAclCells(acl).join(' ')} was not removed: ${message}`);
  const text = `Removed ${plural(removed.length, 'ACL')} on ${target.name}.`;
  printResult(io, parsed, { cluster: target.name, removed, refused }, text);
  return refused.length > 0 ? 1 : 0;
}
