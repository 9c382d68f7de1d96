// The lines that `up`, `app` and `status` print about the plaintext and secured listeners.

import type { SecuredListenerView } from '../../../main/contract/views.ts';
import { plural } from '../../../main/core/text/format.ts';

const dayMs = 86_400_000;
const soonDays = 30;

/**
 * Returns a warning that the plaintext port gives every local account full access, or a note that the port is restricted.
 */
export function formatPlaintextPortNoticeLines(secured: SecuredListenerView | null): string[] {
  if (secured?.isOnlyWay === true) return ['  plaintext  closed: only Highwater itself can use that port'];
  const hasLogins = secured !== null && (secured.protocol !== 'SSL' || secured.tls?.clientAuth === 'required');
  return hasLogins && process.platform === 'linux'
    ? ['  plaintext  only your account and root can connect without a login']
    : [
        '  note       every user account on this machine has full access to this cluster over the plaintext port;',
        '             "--sasl --user NAME:PASSWORD --plaintext closed" requires a login',
      ];
}

export function formatSecuredListenerLines(secured: SecuredListenerView | null): string[] {
  if (secured === null) return [];
  const { bootstrap, protocol, isBetweenNodes, users, tls } = secured;
  const userList = users.length === 0 ? '' : ` (${users.join(', ')})`;
  const clientAuthNote = tls === null || tls.clientAuth === 'none' ? '' : `, client certificates ${tls.clientAuth}`;
  return [
    `  secured    ${bootstrap}`,
    `             ${protocol}${userList}${clientAuthNote}`,
    ...(isBetweenNodes === true ? ['             also used between brokers and controllers'] : []),
    ...(tls === null || tls.files === null ? [] : [`             clients trust ${tls.files.authority}`]),
    ...expiryLines(tls?.certificateEndsMs ?? null),
  ];
}

/** Returns a warning if the certificate has expired or expires within `soonDays`. */
function expiryLines(endsMs: number | null): string[] {
  if (endsMs === null) return [];
  const days = Math.floor((endsMs - Date.now()) / dayMs);
  if (days >= soonDays) return [];
  const expiryText = days < 0 ? 'has expired' : `expires in ${days === 0 ? 'less than a day' : plural(days, 'day')}`;
  return [`             the brokers' certificate ${expiryText}; the next start of the cluster renews it`];
}
