<!--
  A dialog that adds a `hold` fault, which intercepts the next matching request or response. The user chooses the
  sender, the receiving broker and the API.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ClientView, RequestView } from '../../../../main/contract/request-views.ts';
  import type { MessageHold } from '../../../../main/contract/views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { interceptableBrokerApis, interceptableClientApis } from './held-words.ts';
  import ChoiceField from '../../../ui/ChoiceField.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import NumberField from '../../../ui/NumberField.svelte';

  type Props = {
    clients: readonly ClientView[];
    requests: readonly RequestView[];
    /**
     * The preselected sender and receiver as `from:to`, such as `2:1`, `clients:1` or `1:clients`. The sender defaults
     * to "any client".
     */
    link: string;
    onclose: () => void;
  };
  const { clients, requests, link, onclose }: Props = $props();
  const { cluster } = getPage();
  const model = getModel();

  const ids = $derived(model.current.brokers.map(({ id }) => id));
  const clientIds = $derived([
    ...new Set(clients.flatMap(({ kind, clientId }) => (kind === 'client' && clientId !== null ? [clientId] : []))),
  ]);
  // `link` has the form `from:to`. Brokers never send requests to clients, so `1:clients` preselects broker 1's
  // response to a client request.
  const [source = 'clients', target = ''] = untrack(() => link).split(':');
  const isToClients = target === 'clients';
  /** The sender: `clients`, a broker id, or `client ` followed by a client id. */
  let from = $state(isToClients || !/^\d+$/.test(source) ? 'clients' : source);
  /** The id of the broker that receives the request, or 0 if none is chosen yet. */
  let to = $state(Number(isToClients ? source : target));
  let api = $state('Produce');
  let message = $state<MessageHold['message']>(isToClients ? 'answer' : 'request');
  let holdSeconds = $state(30);

  const isBroker = $derived(/^\d+$/.test(from));
  const apis = $derived(isBroker ? interceptableBrokerApis : interceptableClientApis);
  const targetBrokerIds = $derived(ids.filter((id) => `${id}` !== from));
  // If the sender does not use the selected API, fall back to Fetch, which both brokers and clients send.
  const chosenApi = $derived(apis.includes(api) ? api : 'Fetch');
  $effect(() => {
    // Keep the broker once it is chosen, so that the default does not change with every new request.
    if (to !== 0) return;
    const last = requests.findLast(({ kind, clientId, api: name }) => {
      const isFrom = from === 'clients' ? kind === 'client' : from === `client ${clientId}`;
      return isFrom && name === chosenApi;
    });
    if (last !== undefined) to = last.brokerId;
  });
  const targetBrokerId = $derived(targetBrokerIds.includes(to) ? to : (targetBrokerIds[0] ?? to));

  async function addHold(): Promise<void> {
    const fault: MessageHold = {
      kind: 'hold',
      brokerId: targetBrokerId,
      peer: isBroker ? Number(from) : 'clients',
      clientId: from.startsWith('client ') ? from.slice('client '.length) : null,
      api: chosenApi,
      message,
      forMs: holdSeconds * 1000,
    };
    await cluster.bridge.request('fault.add', { fault });
    onclose();
  }
</script>

<Dialog
  bind:open={() => true, onclose}
  title="Hold a message"
  description="The next matching message waits until you release or drop it. Later messages on the same connection wait behind it."
>
  <DialogForm columns={2} onsubmit={addHold} {onclose} submit="Hold the next one">
    <Field label="From">
      {#snippet control(props)}
        <select {...props} bind:value={from} onchange={() => (to = 0)}>
          <option value="clients">any client</option>
          {#each clientIds as id (id)}<option value={`client ${id}`}>{id}</option>{/each}
          {#each ids as id (id)}<option value={`${id}`}>broker {id}</option>{/each}
        </select>
      {/snippet}
    </Field>
    <Field label="To">
      {#snippet control(props)}
        <select {...props} value={targetBrokerId} onchange={(event) => (to = Number(event.currentTarget.value))}>
          {#each targetBrokerIds as id (id)}<option value={id}>broker {id}</option>{/each}
        </select>
      {/snippet}
    </Field>
    <Field label="API">
      {#snippet control(props)}
        <select {...props} value={chosenApi} onchange={(event) => (api = event.currentTarget.value)}>
          {#each apis as name (name)}<option value={name}>{name}</option>{/each}
        </select>
      {/snippet}
    </Field>
    <ChoiceField
      label="Hold"
      choices={[
        { value: 'request', label: 'The request' },
        { value: 'answer', label: 'Its response' },
      ]}
      value={message}
      onchange={(part) => (message = part)}
      meaning={
        message === 'request'
          ? 'The broker has not received it yet.'
          : 'The broker has handled the request, but the response has not arrived.'
      }
    />
    <NumberField
      label="At most"
      hint="seconds, then it is released"
      min={1}
      max={600}
      required
      bind:value={holdSeconds}
    />
  </DialogForm>
</Dialog>
