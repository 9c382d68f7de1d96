// Checks the long scenarios that real-clients.test.ts leaves out.

import { test } from 'vitest';
import { scenarios } from '../../campaigns/witness/scenarios.ts';
import { checkScenario, isLongVariant } from './witnesses/check-scenario.ts';

test.each(scenarios.filter(isLongVariant))(
  'the simulated drill $name agrees with Java clients on Apache Kafka',
  checkScenario,
  600_000,
);
