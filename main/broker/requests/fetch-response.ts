// Captures a Fetch response for inspection. Controllers serve the metadata log, whose records contain password configs
// and SCRAM keys, so only its batch headers are kept, no matter how short the batches are.

import { metadataTopicId, metadataTopicName } from '../../core/ids.ts';
import { readResponseHeader } from '../../wire/protocol/headers.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { ProtocolError } from '../../wire/protocol/protocol-error.ts';
import { WireReader } from '../../wire/protocol/wire-reader.ts';
import type { CapturedBytes } from '../contract.ts';
import { captureFrame } from './frame-capture.ts';

/** Returns null if the response cannot be decoded, since it might then contain secrets. */
export function captureFetchResponse(frame: Buffer, apiVersion: number): CapturedBytes | null {
  try {
    const reader = new WireReader(frame);
    readResponseHeader(reader, fetchApi, apiVersion);
    const { responses } = fetchApi.response.decode(reader, apiVersion);
    const isMetadata = responses.some(
      ({ topic, topicId }) => topic === metadataTopicName || topicId === metadataTopicId,
    );
    const records = responses.flatMap(({ partitions }) => partitions.flatMap((each) => each.records ?? []));
    return isMetadata ? captureFrame(frame, records, 1) : captureFrame(frame, records);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return null;
  }
}
