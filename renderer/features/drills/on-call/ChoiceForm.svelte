<!--
  The form for a diagnosis or a repair in the on-call exercise. The user first chooses a suspected cause or a repair,
  and then its target: a broker, topic or client.
-->
<script lang="ts" generics="Kind extends string">
  import type { IncidentTargetKind, IncidentTargets } from '../../../../main/contract/incident-views.ts';
  import { formatIncidentTarget } from './incident-words.ts';
  import { actOnce } from '../../../ui/act-once.ts';
  import Button from '../../../ui/Button.svelte';
  import Field from '../../../ui/Field.svelte';

  type Props = {
    what: string;
    where: string;
    choices: Readonly<Record<Kind, { readonly label: string; readonly at: IncidentTargetKind }>>;
    places: IncidentTargets;
    button: string;
    disabled: boolean;
    onchoose: (kind: Kind, target: string) => Promise<void>;
  };
  const { what, where, choices, places, button, disabled, onchoose }: Props = $props();

  const kinds = $derived(Object.keys(choices) as Kind[]);
  let kind = $state<Kind | ''>('');
  let target = $state('');
  const targetKind = $derived(kind === '' ? null : choices[kind].at);
  const targetOptions = $derived(targetKind === null ? [] : places[targetKind]);
  const isReady = $derived(kind !== '' && targetOptions.includes(target));

  async function choose(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (kind !== '' && isReady) await onchoose(kind, target);
  }
</script>

<form onsubmit={actOnce(() => choose)}>
  <Field label={what}>
    {#snippet control(props)}
      <select {...props} {disabled} bind:value={kind}>
        <option value="">Choose …</option>
        {#each kinds as each (each)}<option value={each}>{choices[each].label}</option>{/each}
      </select>
    {/snippet}
  </Field>
  <div class="row">
    <Field label={where} wide>
      {#snippet control(props)}
        <select {...props} disabled={disabled || targetKind === null} bind:value={target}>
          <option value="">Choose …</option>
          {#if targetKind !== null}
            {#each targetOptions as each (each)}
              <option value={each}>
                {formatIncidentTarget(targetKind, each)}
              </option>
            {/each}
          {/if}
        </select>
      {/snippet}
    </Field>
    <Button type="submit" disabled={disabled || !isReady}>{button}</Button>
  </div>
</form>

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .row {
    display: flex;
    align-items: flex-end;
    gap: 8px;
  }
  .row > :global(.field) {
    flex: 1;
    min-width: 0;
  }
  select {
    width: 100%;
  }
</style>
