<!-- The buttons of the tab "Your services", for the page's head, with their dialogs. -->
<script lang="ts">
  import { planRepetition } from '../../../../main/service-drill/common/repetition.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import { saveFile } from '../../../ui/save-file.ts';
  import CiDialog from './CiDialog.svelte';
  import type { ShownDrill } from './shown-drill.svelte.ts';
  import StartDialog from './StartDialog.svelte';

  const { shown }: { shown: ShownDrill } = $props();
  const { cluster, notices, router, services } = getPage();
  const { request, reload, compared, isRunning, isClusterStopped: isStopped } = $derived(shown);

  const isConfirming = $derived(
    router.query('start') !== '' && (request.value ?? request.refusal) !== null && !isRunning && !isStopped,
  );
  // A link may ask for the confirmation during a drill, which must not appear when that drill ends.
  $effect(() => {
    if (isRunning && router.query('start') !== '') router.setQuery({ start: null });
  });

  const repetition = $derived(compared && planRepetition(compared.drill));
  const repeats = $derived(router.query('start') === 'repeat' ? repetition?.drillId : undefined);
  const tip = $derived(isStopped ? 'Start this cluster first' : undefined);

  let isCiOpen = $state(false);
  let isStopping = $state(false);
  const report = (title: string) => (error: unknown) => notices.refused(title, toDisplayableError(error));

  async function stop(): Promise<void> {
    isStopping = true;
    await cluster.bridge.request('serviceDrill.stop', {}).then(reload, report('The drill was not stopped'));
    isStopping = false;
  }

  function showStarted(): void {
    router.replace('drills', ['services']);
    router.setQuery({ start: null, records: null, message: null });
    void reload();
  }

  const forms = [
    { form: 'html', label: 'Report', hint: 'HTML', type: 'text/html' },
    { form: 'json', label: 'Figures', hint: 'JSON', type: 'application/json' },
    { form: 'junit', label: 'Test results', hint: 'JUnit', type: 'application/xml' },
  ] as const;
  const listExports = (id: string) =>
    forms.map(({ form, label, hint, type }) => ({
      kind: 'action' as const,
      label,
      hint,
      run: () =>
        void cluster.bridge
          .request('serviceDrill.report', { drillId: id, form })
          .then(({ fileName, text }) => saveFile(fileName, type, text), report('The report was not exported')),
    }));
</script>

{#if isRunning}
  <Button disabled={isStopping} onclick={() => void stop()}>{isStopping ? 'Repairing…' : 'Stop and repair'}</Button>
{:else if (request.value ?? request.refusal) !== null}
  {#if compared}
    <Menu items={listExports(compared.drill.drillId)}>
      {#snippet trigger({ props })}<Button {...props} look="quiet">Export</Button>{/snippet}
    </Menu>
    <Button look="quiet" onclick={() => (isCiOpen = true)}>Run it in CI</Button>
  {/if}
  <Button
    look={repetition ? 'quiet' : 'primary'}
    disabled={isStopped}
    {tip}
    onclick={() => router.setQuery({ start: 'yes' })}
  >
    {compared ? 'Drill again…' : 'Drill my services…'}
  </Button>
  {#if repetition}
    <Button look="primary" disabled={isStopped} {tip} onclick={() => router.setQuery({ start: 'repeat' })}>
      Repeat what failed…
    </Button>
  {/if}
{/if}
<!-- The question about the services' commands takes the place of the confirmation until it is answered. -->
{#if isConfirming && services.question === null}
  <StartDialog {repeats} onstarted={showStarted} onclose={() => router.setQuery({ start: null })} />
{/if}
{#if compared}<CiDialog drill={compared.drill} bind:open={isCiOpen} />{/if}
