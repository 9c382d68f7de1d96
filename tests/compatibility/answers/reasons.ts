// The intentional differences from Kafka, each with its reason. Any other difference counts as a Highwater bug.

import type { Difference } from './differences.ts';

type Reason = { readonly at: RegExp; readonly because: string };

const ownTrouble = 'Kafka fails over it itself (UNKNOWN_SERVER_ERROR, or no answer at all); ours says what is wrong.';
const notLooked = 'No client sends it, and ours does not look: it reads the value as the nearest that makes sense.';

const reasons: readonly Reason[] = [
  { at: /null for records|a compression nobody knows|gzip bits on plain records/, because: ownTrouble },
  { at: /^Produce.* a partition twice/, because: 'Ours writes both, Kafka the last of them. No client sends two.' },
  { at: /^(?:Fetch|ListOffsets) .*(?:isolation level (?:of )?7|-1 bytes|epoch -2)/, because: notLooked },
  { at: /^Metadata .* (?:by neither|an odd name \(DescribeTopic)/, because: ownTrouble },
  { at: /^CreatePartitions .* to 2000000/, because: ownTrouble },
  { at: /one protocol twice/, because: ownTrouble },
  { at: /one subtopology twice/, because: ownTrouble },
  {
    at: /^Share groups: records .* overlapping.*errorMessage/,
    because: 'Both refuse it; the words depend on whether records are kept by batches or one by one.',
  },
  {
    at: /^Transactions: what readers see .* a later one aborted, committed only, from 0 .*abortedTransactions/,
    because: 'Kafka also names transactions that were aborted behind the records of the answer; nobody needs them yet.',
  },
  {
    at: /^Guests: the cluster .*errorMessage/,
    because: 'Kafka prints an object of its memory; ours says that the cluster’s authorization failed.',
  },
  { at: /^Share groups .* a fetch of an unknown topic/, because: ownTrouble },
  {
    at: /^Access control lists .* (?:type|operation|permission) \d+/,
    because: 'Kafka closes the connection over elements that are unknown or ANY, or fails; ours refuses them in words.',
  },
  { at: /^Quotas .* a user twice/, because: 'Kafka takes the last of the two; ours refuses what can’t be meant.' },
  { at: /an empty password \(AlterUserScram/, because: notLooked },
  { at: /an operation nobody knows \(Incremental/, because: ownTrouble },
  // Generated requests. Their step names contain the request body, which these patterns match.
  { at: /"records":null.*\(Produce/, because: ownTrouble },
  { at: /"ownerPrincipalType":null,"ownerPrincipalName":"[^"].*\(CreateDelegationToken/, because: ownTrouble },
  { at: /"shareAcquireMode":(?:-|[2-9]|\d\d).*\(ShareFetch/, because: ownTrouble },
  { at: /"name":"".*"cursor":null.*\(DescribeTopicPartitions/, because: ownTrouble },
  { at: /"transactions":\[\].*\(AddPartitionsToTxn/, because: ownTrouble },
  { at: /"sessionId":(?:-\d+|2147483647),"sessionEpoch":[1-9].*\(Fetch/, because: ownTrouble },
  {
    at: /"configs":\[\{[^\]]*\},\{.*\(CreateTopics.*errorMessage/,
    because: 'Of several settings that are unknown Kafka names the first in a hash table.',
  },
  {
    at: /2147483647.*\(CreateTopics/,
    because: 'Kafka adds up how many partitions are wanted until the sum is negative, and finds it small.',
  },
];

export function reasonFor({ at }: Difference): string | null {
  return reasons.find((reason) => reason.at.test(at))?.because ?? null;
}
