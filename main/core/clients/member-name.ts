// Display names for the members of a group.

type Member = { readonly memberId: string; readonly clientId: string; readonly service?: string | undefined };

const nameOf = ({ service, clientId }: Member): string => service ?? clientId;

/**
 * Maps each member id to a display name. The name is the member's service or else its client id, followed by the end of
 * the member id if that name is empty or not unique.
 */
export function buildMemberDisplayNames(members: readonly Member[]): ReadonlyMap<string, string> {
  const counts = new Map<string, number>();
  for (const name of members.map(nameOf)) counts.set(name, (counts.get(name) ?? 0) + 1);
  return new Map(
    members.map((member) => {
      const name = nameOf(member);
      return [member.memberId, name !== '' && counts.get(name) === 1 ? name : nameWithTail(member)];
    }),
  );
}

function nameWithTail(member: Member): string {
  const { memberId, clientId } = member;
  const tail = memberId.startsWith(`${clientId}-`) ? memberId.slice(clientId.length + 1) : memberId;
  return `${nameOf(member)} ${tail.length > 8 ? `…${tail.slice(-6)}` : tail}`.trim();
}
