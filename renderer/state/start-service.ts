// Starts a declared service from another screen. The Services screen shows its output, and asks for consent if needed.

import type { getPage } from './context.ts';

export function startOnServicesScreen(
  { router, services }: Pick<ReturnType<typeof getPage>, 'router' | 'services'>,
  name: string,
): void {
  router.go('services', [], { service: name });
  void services.act('start', name);
}
