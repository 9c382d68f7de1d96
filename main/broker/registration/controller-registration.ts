// Registers this node's controller endpoint with the cluster (KIP-919). After each metadata update, it sends a
// registration if the image has none for this run of the process.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import { controllerRegistrationApi } from '../../wire/protocol/messages/controller-registration.ts';
import type { Endpoint, SupportedFeature } from '../metadata/cluster-image.ts';
import type { MetadataPublisher } from '../metadata/metadata-loader.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ControllerChannel } from './controller-channel.ts';

export type ControllerRegistrationOptions = {
  readonly clock: Clock;
  readonly channel: ControllerChannel;
  readonly nodeId: number;
  readonly incarnationId: string;
  readonly endpoints: readonly Endpoint[];
  readonly features: readonly SupportedFeature[];
  readonly timeoutMs: number;
};

const retryMs = 1000;

/** Returns a publisher to install in the metadata loader. `stop` ends its retries. */
export function createControllerRegistrationPublisher(
  options: ControllerRegistrationOptions,
): MetadataPublisher & { stop(): void } {
  const { clock, channel, nodeId, incarnationId, endpoints, features, timeoutMs } = options;
  let isRegistered = false;
  let isSending = false;
  let isStopped = false;

  async function register(): Promise<void> {
    if (isStopped || isRegistered || isSending) return;
    isSending = true;
    const request = { controllerId: nodeId, incarnationId, zkMigrationReady: false, listeners: endpoints, features };
    const response = await channel.send(controllerRegistrationApi, request, { timeoutMs }).catch(() => null);
    isSending = false;
    // On success there is nothing more to do, because the registration will appear in the metadata image. After any
    // failure, schedule a retry.
    if (response?.errorCode === ErrorCode.NONE) return;
    clock.at(clock.monotonicMs() + retryMs, () => void register());
  }

  return {
    name: 'controller registration',
    onUpdate(_delta, image) {
      // Do not register before the cluster is bootstrapped, which is when metadata.version is written.
      if (image.features.metadataVersion === null) return;
      isRegistered = image.cluster.controllers.get(nodeId)?.incarnationId === incarnationId;
      if (!isRegistered) void register();
    },
    stop() {
      isStopped = true;
    },
  };
}
