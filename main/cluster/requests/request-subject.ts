// Summarizes which partitions, group or topics a request concerns. The module does no I/O.

import type { MessageField, ProducerActivityView } from '../../contract/request-views.ts';

const partsShownMax = 3;
const topicListFieldNames = ['topics', 'topicData'];
const partitionListFieldNames = ['partitions', 'partitionData', 'partitionIndexes'];
/** Fields that name a request's group or transactional id. The first one present is used. */
const ownerFieldNames = ['groupId', 'transactionalId', 'key', 'coordinatorKeys', 'groups', 'groupsNames'];

export function summarizeRequestResources(fields: readonly MessageField[]): string {
  const topics = fields.find(({ name }) => topicListFieldNames.includes(name));
  const parts = topics?.fields.flatMap(partsOf) ?? [];
  const owner = ownerFieldNames.flatMap((name) => ownerOf(fields.find((field) => field.name === name)));
  const resources = fields
    .filter(({ name }) => name === 'resources')
    .flatMap((list) => list.fields.map((each) => textOf(each.fields, ['resourceName'])));
  return [...owner.slice(0, 1), formatTruncatedList([...parts, ...resources].filter((part) => part !== ''))]
    .filter((part) => part !== '')
    .join(': ');
}

/** Returns a fingerprint for each batch of a Produce request. A resent batch has the same fingerprint. */
export function extractBatchFingerprints(fields: readonly MessageField[]): readonly string[] {
  const topics = fields.find(({ name }) => name === 'topicData')?.fields ?? [];
  return topics.flatMap((topic) =>
    (topic.fields.find(({ name }) => name === 'partitionData')?.fields ?? []).flatMap(({ fields: partitionFields }) => {
      const batches = partitionFields.find(({ name }) => name === 'records')?.fields ?? [];
      return batches.map(
        (batch) => `${topicOf(topic)}-${textOf(partitionFields, ['index'])} ${batch.value} ${batch.meaning}`,
      );
    }),
  );
}

type ProduceSummary = Pick<ProducerActivityView, 'topics' | 'delivery'> & { readonly acks: number | null };

export function summarizeProduceRequest(fields: readonly MessageField[]): ProduceSummary {
  const childrenOf = (parent: readonly MessageField[], name: string) =>
    parent.find((field) => field.name === name)?.fields ?? [];
  const topics = childrenOf(fields, 'topicData');
  const batches = topics
    .flatMap((topic) => childrenOf(topic.fields, 'partitionData'))
    .flatMap((partition) => childrenOf(partition.fields, 'records'));
  const isIdempotent = batches.some(({ hasProducerId }) => hasProducerId === true);
  const nonTransactional = isIdempotent ? 'idempotent' : batches.length > 0 ? 'plain' : null;
  const acks = textOf(fields, ['acks']);
  return {
    acks: acks === '' ? null : Number(acks),
    topics: topics.map(topicOf).filter((name) => name !== ''),
    delivery: textOf(fields, ['transactionalId']) === '' ? nonTransactional : 'transactional',
  };
}

function partsOf(topic: MessageField): string[] {
  const name = topicOf(topic);
  const partitions = topic.fields.find((field) => partitionListFieldNames.includes(field.name))?.fields ?? [];
  if (partitions.length === 0) return [name];
  return partitions.map(
    (each) => `${name}-${textOf(each.fields, ['index', 'partition', 'partitionIndex']) || each.value}`,
  );
}

function topicOf(topic: MessageField): string {
  if (topic.fields.length === 0) return topic.value;
  const id = topic.fields.find(({ name }) => name === 'topicId');
  return textOf(topic.fields, ['name', 'topic', 'topicName']) || (id?.meaning ?? '') || (id?.value ?? '');
}

function textOf(fields: readonly MessageField[], names: readonly string[]): string {
  const value = fields.find(({ name }) => names.includes(name))?.value ?? '';
  return value === 'null' ? '' : value;
}

function ownerOf(field: MessageField | undefined): readonly string[] {
  if (field === undefined) return [];
  const texts =
    field.fields.length === 0
      ? [field.value]
      : field.fields.map((each) => textOf(each.fields, ['groupId']) || each.value);
  return texts.filter((text) => !['', 'null', 'empty'].includes(text));
}

function formatTruncatedList(parts: readonly string[]): string {
  const omittedCount = parts.length - partsShownMax;
  return omittedCount <= 0 ? parts.join(', ') : `${parts.slice(0, partsShownMax).join(', ')} and ${omittedCount} more`;
}
