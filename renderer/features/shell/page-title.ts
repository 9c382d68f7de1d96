// Builds the document title for a route, with the most specific part first.

import type { Route } from '../../state/route.ts';
import { screenDefinitions } from '../../state/screen-list.ts';

/** Returns the title. `cluster` is the cluster's name, or null to leave it out. */
export function pageTitle(route: Route, cluster: string | null): string {
  const label = route.screen === 'cluster' ? null : screenDefinitions.find(({ name }) => name === route.screen)?.label;
  return [routeSubject(route), label, cluster, 'Highwater'].filter(Boolean).join(' · ');
}

function routeSubject({ screen, path }: Route): string | null {
  const [name, part] = path;
  if (name === undefined) return null;
  switch (screen) {
    case 'topics':
      return part === undefined ? name : `${name}-${part}`;
    case 'messages':
    case 'schemas':
    case 'groups':
      return name;
    case 'brokers':
      return `Broker ${name}`;
    default:
      return null;
  }
}
