// Judges the histories of real services again. Their truths are model-labelled, and were written before any drill.

import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { isRestart, type ServiceDrill } from '../../contract/service-drill.ts';
import { summarizeDrill } from '../common/reports.ts';
import type { History } from './history.ts';
import { judgeHistory, withEffects } from './judge-history.ts';

type Recording = { truths: Record<string, 'healthy' | 'harmful'>; drill: ServiceDrill; history: History };

const folder = new URL('recorded-histories/', import.meta.url);

/** Replaces every conclusion that the saved drill has drawn from its history. */
function judgeAgain({ drill, history }: Recording): ServiceDrill {
  const judgements = new Map(history.services.map((each) => [each.id, judgeHistory(history, each)]));
  const services = drill.services.map(({ evidence: _evidence, obstacle: _obstacle, doubt: _doubt, ...service }) => ({
    ...service,
    ...(judgements.get(service.id)?.results ?? { inputs: null }),
  }));
  const measured = drill.failures.map((failure) => ({
    ...failure,
    effects: failure.effects.map(
      ({
        committedAhead: _ahead,
        repeatedResults: _results,
        repeatedEffects: _effects,
        hasWrongResults: _wrong,
        ...effect
      }) => ({
        ...effect,
        absence: isRestart(failure) && effect.absence === 'ended' ? effect.absence : null,
      }),
    ),
  }));
  return { ...drill, services, failures: withEffects(measured, judgements) };
}

test.each(readdirSync(folder).filter((name) => name.endsWith('.json.gz')))(
  'no harmful service of %s passes, and no healthy one fails',
  async (name) => {
    const recording = JSON.parse(gunzipSync(readFileSync(new URL(name, folder))).toString()) as Recording;
    const services = summarizeDrill(judgeAgain(recording)).services.toSorted((one, other) =>
      one.name.localeCompare(other.name),
    );
    for (const { name: service, verdict } of services)
      expect(verdict, service).not.toBe(recording.truths[service] === 'healthy' ? 'failed' : 'passed');
    const lines = services.map(
      ({ name: service, verdict, reason }) => `${recording.truths[service]}, ${verdict}: ${reason}\n`,
    );
    await expect(lines.join('')).toMatchFileSnapshot(`recorded-histories/${name.replace('.json.gz', '.txt')}`);
  },
);
