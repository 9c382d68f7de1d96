<!-- The header and tab bar that all labs share. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getPage } from '../../../state/context.ts';
  import PageBody from '../../../ui/PageBody.svelte';
  import ScreenHead from '../../navigation/ScreenHead.svelte';
  import Tabs from '../../../ui/Tabs.svelte';

  type Props = {
    current: 'keys' | 'delivery' | 'rebalances' | 'log';
    about: string;
    actions?: Snippet;
    children: Snippet;
  };
  const { current, about, actions, children }: Props = $props();
  const { router } = getPage();
</script>

<ScreenHead title="Labs" {...actions ? { actions } : {}}>
  {#snippet facts()}<span>{about}</span>{/snippet}
</ScreenHead>
<PageBody>
  <Tabs
    label="Labs"
    {current}
    tabs={[
      { id: 'keys', label: 'Key skew' },
      { id: 'delivery', label: 'Delivery semantics' },
      { id: 'rebalances', label: 'Rebalances' },
      { id: 'log', label: 'Storage' },
    ]}
    onchange={(id) => router.go('labs', [id])}
  >
    {@render children()}
  </Tabs>
</PageBody>
