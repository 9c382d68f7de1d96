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
import { textParserTargets } from './text-forms.ts';

export const fuzzTargets: readonly FuzzTarget[] = [
  ...decoderTargets,
  ...recordTargets,
  ...textParserTargets,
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
