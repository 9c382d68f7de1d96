// All fuzz targets, in the order in which they run.

import { externalClusterFuzzTarget } from './answers/app.ts';
import { interBrokerFuzzTarget } from './answers/brokers.ts';
import { connectionTestFuzzTarget } from './answers/doctor.ts';
import { workloadClientsFuzzTarget } from './answers/drill-clients.ts';
import { kafkajsFuzzTarget } from './answers/kafkajs.ts';
import { brokerWireFuzzTarget } from './broker-wire.ts';
import { quadraticCostFuzzTarget } from './doubling.ts';
import { decoderFuzzTargets } from './decoders.ts';
import type { FuzzTarget } from './fuzz-target.ts';
import { fileImportFuzzTargets } from './import-files.ts';
import { logRecoveryFuzzTarget } from './log-recovery.ts';
import { metadataRecoveryFuzzTarget } from './metadata-recovery.ts';
import { recordBatchFuzzTargets } from './record-bytes.ts';
import { textParserFuzzTargets } from './text-forms.ts';

export const fuzzTargets: readonly FuzzTarget[] = [
  ...decoderFuzzTargets,
  ...recordBatchFuzzTargets,
  ...textParserFuzzTargets,
  ...fileImportFuzzTargets,
  logRecoveryFuzzTarget,
  metadataRecoveryFuzzTarget,
  brokerWireFuzzTarget,
  externalClusterFuzzTarget,
  workloadClientsFuzzTarget,
  interBrokerFuzzTarget,
  connectionTestFuzzTarget,
  kafkajsFuzzTarget,
  quadraticCostFuzzTarget,
];
