import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EngineTransport } from '../../main/contract/contract.ts';
import { RequestRefused } from '../engine/engine-link.ts';
import { MessageGeneratorManager, type MessageGeneratorOptions } from './generation.svelte.ts';

const plan: MessageGeneratorOptions['plan'] = {
  value: { kind: 'template', template: 'x' },
  key: { kind: 'none' },
  keyCount: 1,
  skew: 'even',
  seed: '1',
};
type Input = { readonly from: number; readonly count: number; readonly atLeastMs: number };

/** A fake engine that fails the calls selected by `refuses`. */
function fakeEngine(refuses: (call: number) => boolean = () => false) {
  const requests: Input[] = [];
  const request = async (_endpoint: string, input: Input) => {
    requests.push(input);
    if (refuses(requests.length)) throw Object.assign(new Error('no broker answers'), { code: 'X', advice: null });
    await new Promise((resolve) => setTimeout(resolve, input.atLeastMs));
    return { written: input.count, failed: 0, bytes: input.count, problem: null };
  };
  return { asked: requests, generations: new MessageGeneratorManager({ request } as unknown as EngineTransport) };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a run writes at the requested rate for the requested duration, and numbers messages consecutively', async () => {
  const { asked, generations } = fakeEngine();
  const started = generations.start({ topic: 'orders', plan, perSecond: 100, forMs: 2000 });
  await vi.advanceTimersByTimeAsync(1900);
  await started;
  const [run] = generations.runs;
  expect(run?.isRunning).toBe(true);
  expect(run?.perSecond).toBeCloseTo(100, 0);
  await vi.advanceTimersByTimeAsync(1000);
  expect([run?.isRunning, run?.written]).toEqual([false, 200]);
  expect(asked.map(({ from }) => from)).toEqual([0, 1, 51, 101, 151]);
});

test('a message generator fails to start if its first request is rejected, but continues after later rejections', async () => {
  const refused = fakeEngine(() => true);
  await expect(refused.generations.start({ topic: 'orders', plan, perSecond: 100, forMs: null })).rejects.toThrow(
    'no broker',
  );
  expect(refused.generations.runs).toEqual([]);

  const { generations } = fakeEngine((call) => call === 3);
  void generations.start({ topic: 'orders', plan, perSecond: 100, forMs: null });
  await vi.advanceTimersByTimeAsync(3000);
  const [run] = generations.runs;
  expect(run?.failed).toBe(50);
  expect(run?.written).toBeGreaterThan(150);
  generations.end();
  await vi.advanceTimersByTimeAsync(1000);
  expect(run?.isRunning).toBe(false);
});

test.each(['WORKSPACE_STOPPED', 'PREVIEW_OUTDATED', 'READ_ONLY'])(
  'a generator does not retry after %s',
  async (code) => {
    const request = vi.fn().mockResolvedValueOnce({ written: 1, failed: 0, bytes: 1, problem: null });
    request.mockRejectedValue(new RequestRefused({ code, message: 'refused', advice: null }));
    const generations = new MessageGeneratorManager({ request } as unknown as EngineTransport);
    await generations.start({ topic: 'orders', plan, perSecond: 100, forMs: null });
    await vi.advanceTimersByTimeAsync(5000);
    expect(request).toHaveBeenCalledTimes(2);
    expect(generations.runs[0]?.problem).toBe('refused');
  },
);
