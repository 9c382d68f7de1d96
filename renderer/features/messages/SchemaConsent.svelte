<!--
  Asks for confirmation before a form writes records without a schema id to a topic that has a registered schema. If
  the request to the registry fails, the topic is assumed to have one.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { EngineTransport } from '../../../main/contract/contract.ts';
  import type { SubjectView } from '../../../main/contract/endpoints/schemas.ts';
  import type { RecordPart } from '../../../main/serde/decoders/schema-reference.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import FormConsent from '../../ui/FormConsent.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { candidateSubjects } from './produce/subjects-for.ts';

  type Props = {
    topic: string;
    /** Whether any key, and whether any value, has no schema id. Null keys and values do not count. */
    unframed: Readonly<Record<RecordPart, boolean>>;
    /** When this value changes, the user must confirm again. Callers pass the import file or the target topic. */
    source: unknown;
    /**
     * True while the component is still checking whether a confirmation is needed. The form must not be submitted in
     * the meantime.
     */
    isChecking: boolean;
    /**
     * The connection to the cluster that has `topic`, or null for the displayed cluster. This component loads the
     * cluster's Schema Registry subjects only once, so recreate the component to switch clusters.
     */
    other?: { readonly request: EngineTransport['request']; readonly hasRegistry: boolean } | null;
  };
  let { topic, unframed, source, isChecking = $bindable(), other = null }: Props = $props();
  const { cluster } = getPage();
  const model = getModel();
  const hasRegistry = $derived(other?.hasRegistry ?? Boolean(model.current.facts.schemaRegistryUrl));
  const list = new RequestState<{ readonly subjects: readonly SubjectView[] }>();
  const load = () => list.load((other ?? cluster.bridge).request('schemas.list', {}));
  $effect(() => {
    if (hasRegistry) void untrack(load);
  });

  const unframedParts = $derived((['key', 'value'] as const).filter((part) => unframed[part]));
  $effect(() => {
    isChecking = list.loading && unframedParts.length > 0;
  });
  const hasSubject = (part: RecordPart): boolean =>
    candidateSubjects(topic, part, list.value?.subjects ?? []).topicSubject !== null;
  const parts = $derived(list.refusal === null ? unframedParts.filter(hasSubject) : unframedParts);
  const warning = $derived.by(() => {
    const cause = list.refusal === null ? `${topic} has a schema` : `${topic} may have a schema`;
    const names = parts.map((part) => `${part}s`).join(' and ');
    return `${cause}, but ${names} would be written without one. Consumers that need a schema can’t read them.`;
  });
</script>

{#if parts.length > 0}
  {#if list.refusal !== null}<RefusalBox refusal={list.refusal} onretry={load} />{/if}
  {#key source}<FormConsent {warning} label="Send without a schema" />{/key}
{/if}
