<!--
  Shows a notice when a watched consumer group stalls or stops. In a browser tab without focus, it also raises a system
  notification. In the desktop app, Electron's main process raises that notification instead.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { getPage } from '../../state/context.ts';

  const { cluster, notices, router } = getPage();
  onMount(() =>
    cluster.bridge.subscribe('groups.alert', ({ groupId, title, body }) => {
      const href = router.href('groups', [groupId]);
      const run = (): void => void (location.hash = href);
      notices.warn(title, body, { label: 'Open group', run }, `alert ${groupId}`);
      if (document.hasFocus() || !('Notification' in window) || Notification.permission !== 'granted') return;
      new Notification(title, { body, tag: href }).addEventListener('click', () => {
        window.focus();
        run();
      });
    }),
  );
</script>
