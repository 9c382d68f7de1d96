// Entry point of the worker thread that searches messages. It is bundled as dist/broker/judge.cjs.

import { parentPort } from 'node:worker_threads';
import { errorMessage } from '../../core/error-message.ts';
import { matchRecords, type MatchResponse, type MatchRequest } from './verdicts.ts';

parentPort?.on('message', (question: MatchRequest) => {
  const answer = (rest: Omit<MatchResponse, 'id'>): void => parentPort?.postMessage({ id: question.id, ...rest });
  matchRecords(question, () => performance.now()).then(
    (result) => answer({ result, error: null }),
    (error: unknown) => answer({ result: null, error: errorMessage(error) }),
  );
});
