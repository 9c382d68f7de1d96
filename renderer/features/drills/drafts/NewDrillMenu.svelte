<!-- Creates a drill for the current cluster from one of a few scenarios, and opens it in the builder. -->
<script lang="ts">
  import { buildScenarioDrill, drillScenarios } from '../../../../main/drills/common/templates/drill-scenarios.ts';
  import { getPage } from '../../../state/context.ts';
  import { findStoppedWorkspace } from '../../../state/stopped-workspace.ts';
  import Button from '../../../ui/Button.svelte';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';
  import { createDrill } from './open-drill.ts';

  const page = getPage();
  function readLayout() {
    const settings = findStoppedWorkspace(page)?.settings;
    if (settings?.kind === 'local') {
      const racks = Array.from({ length: settings.brokers }, (_, index) => settings.racks[index] ?? null);
      return { racks, controllers: settings.controllers ?? 0 };
    }
    const { brokers = [], facts } = page.cluster.model ?? {};
    return { racks: brokers.map(({ rack }) => rack), controllers: facts?.controllers?.length ?? 0 };
  }

  const items = drillScenarios.map((scenario): MenuItem => ({
    kind: 'action',
    label: scenario.title,
    hint: scenario.hint,
    run: () => void createDrill(page, 'my-drill', (name) => buildScenarioDrill(name, scenario, readLayout())),
  }));
</script>

<Menu {items} heading="Start from a scenario">
  {#snippet trigger({ props })}<Button {...props}>New drill</Button>{/snippet}
</Menu>
