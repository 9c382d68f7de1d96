// The interface through which group coordinators and share partition leaders call the share coordinators, local or
// remote. The broker provides the implementation. Its methods never reject; failures are returned per partition.

import type {
  DeleteShareGroupStateRequest,
  DeleteShareGroupStateResponse,
} from '../../../wire/protocol/messages/delete-share-group-state.ts';
import type {
  InitializeShareGroupStateRequest,
  InitializeShareGroupStateResponse,
} from '../../../wire/protocol/messages/initialize-share-group-state.ts';
import type {
  ReadShareGroupStateRequest,
  ReadShareGroupStateResponse,
} from '../../../wire/protocol/messages/read-share-group-state.ts';
import type {
  ReadShareGroupStateSummaryRequest,
  ReadShareGroupStateSummaryResponse,
} from '../../../wire/protocol/messages/read-share-group-state-summary.ts';
import type {
  WriteShareGroupStateRequest,
  WriteShareGroupStateResponse,
} from '../../../wire/protocol/messages/write-share-group-state.ts';

export type ShareStateStore = {
  initialize(request: InitializeShareGroupStateRequest): Promise<InitializeShareGroupStateResponse>;
  read(request: ReadShareGroupStateRequest): Promise<ReadShareGroupStateResponse>;
  write(request: WriteShareGroupStateRequest): Promise<WriteShareGroupStateResponse>;
  delete(request: DeleteShareGroupStateRequest): Promise<DeleteShareGroupStateResponse>;
  readSummary(request: ReadShareGroupStateSummaryRequest): Promise<ReadShareGroupStateSummaryResponse>;
};
