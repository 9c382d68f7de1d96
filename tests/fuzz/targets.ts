// All fuzz targets, in the order in which they run.

import { externalClusterTarget } from './answers/app.ts';
import { interBrokerTarget } from './answers/brokers.ts';
import { doctorTarget } from './answers/doctor.ts';
import { drillClients } from './answers/drill-clients.ts';
import { kafkajsClients } from './answers/kafkajs.ts';
import { brokerWire } from './broker-wire.ts';
import { doubledLists } from './doubling.ts';
import { decoderTargets } from './decoders.ts';
import type { FuzzTarget } from './fuzz-target.ts';
import { importTargets } from './import-files.ts';
import { logRecovery } from './log-recovery.ts';
import { metadataRecovery } from './metadata-recovery.ts';
import { recordTargets } from './record-bytes.ts';
import { textTargets } from './text-forms.ts';

export const targets: readonly FuzzTarget[] = [
  ...decoderTargets,
  ...recordTargets,
  ...textTargets,
  ...importTargets,
  logRecovery,
  metadataRecovery,
  brokerWire,
  externalClusterTarget,
  drillClients,
  interBrokerTarget,
  doctorTarget,
  kafkajsClients,
  doubledLists,
];
