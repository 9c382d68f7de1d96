<!--
  A dialog, opened with F1, that explains the Kafka terms on the current screen and links to related pages. It makes
  the explanations available to keyboard and screen reader users, who cannot hover over a term for its tooltip.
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
