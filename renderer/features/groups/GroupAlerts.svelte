<!--
  Shows a notice when a watched group stalls or stops. In an unfocused browser tab, it also raises a desktop
  notification. In the desktop app, the page has no notification permission, because the Electron shell raises the
  notification instead.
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
