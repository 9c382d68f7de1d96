<!--
  A dialog (F1) that explains every Kafka term on the current screen. Keyboard and screen reader users need it because
  terms in plain text cannot be focused. It also shows each term's link, which the tooltips do not.
-->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import { termsOnScreen } from './terms-on-page.ts';
  import TermList from './TermList.svelte';

  const { router, screen } = getPage();
  const terms = $derived(screen.termsOpen ? termsOnScreen() : []);
  const close = (): void => void (screen.termsOpen = false);

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'F1') return;
    event.preventDefault();
    screen.termsOpen = !screen.termsOpen;
  }
</script>

<svelte:window {onkeydown} />

<Dialog bind:open={screen.termsOpen} title="Terms on this screen" width={900}>
  <div class="terms" data-no-terms>
    {#if terms.length === 0}<p>This screen shows no Kafka terms.</p>{:else}<TermList {terms} onleave={close} />{/if}
  </div>
  <p class="all"><a href={router.href('learn', ['glossary'])} onclick={close}>Open the glossary</a></p>
</Dialog>

<style>
  .terms {
    max-height: 60vh;
    padding: 8px 16px 0;
    overflow: auto;
  }
  .all {
    padding: 12px 16px;
  }
  a {
    color: var(--accent-text);
  }
</style>
