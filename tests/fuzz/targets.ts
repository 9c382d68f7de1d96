// All fuzz targets, in the order in which they run.

import { externalClusterTarget } from './answers/app.ts';
import { interBrokerTarget } from './answers/brokers.ts';
import { doctorTarget } from './answers/doctor.ts';
import { drillClientsTarget } from './answers/drill-clients.ts';
import { kafkajsTarget } from './answers/kafkajs.ts';
import { brokerWireTarget } from './broker-wire.ts';
import { requestSizeScalingTarget } from './doubling.ts';
import { decoderTargets } from './decoders.ts';
import type { FuzzTarget } from './fuzz-target.ts';
import { importTargets } from './import-files.ts';
import { logRecoveryTarget } from './log-recovery.ts';
import { metadataRecoveryTarget } from './metadata-recovery.ts';
import { recordTargets } from './record-bytes.ts';
import { textTargets } from './text-forms.ts';

export const targets: readonly FuzzTarget[] = [
  ...decoderTargets,
  ...recordTargets,
  ...textTargets,
  ...importTargets,
  logRecoveryTarget,
  metadataRecoveryTarget,
  brokerWireTarget,
  externalClusterTarget,
  drillClientsTarget,
  interBrokerTarget,
  doctorTarget,
  kafkajsTarget,
  requestSizeScalingTarget,
];
