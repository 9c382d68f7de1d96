// Entry point of the worker thread that searches messages. It is bundled as dist/broker/judge.cjs.

import { parentPort } from 'node:worker_threads';
import { errorMessage } from '../../core/error-message.ts';
import { matchRecords, type MatchResponse, type MatchRequest } from './verdicts.ts';

parentPort?.on('message', (request: MatchRequest) => {
  const respond = (rest: Omit<MatchResponse, 'id'>): void => parentPort?.postMessage({ id: request.id, ...rest });
  const match = async () => {
    respond({ result: null, error: null });
    return matchRecords(request, () => performance.now());
  };
  match().then(
    (result) => respond({ result, error: null }),
    (error: unknown) => respond({ result: null, error: errorMessage(error) }),
  );
});
