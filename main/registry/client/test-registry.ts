// The last steps of a connection test, which check each address of the schema registry. A failed step names the setting
// to fix.

import type { ConnectionStage, ConnectionStep } from '../../contract/connection-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { RegistryClient, RemoteRegistryError } from './registry-client.ts';
import {
  resolveRegistryEndpoint,
  withoutLogin,
  type RegistryAccess,
  type RegistryEndpoint,
} from './registry-endpoint.ts';
import {
  explainAccessDenied,
  explainUnreachable,
  explainNotARegistry,
  type FailureExplanation,
} from './registry-causes.ts';

type StepListener = (step: ConnectionStep) => void;

/** Reports registry failures as steps instead of throwing. */
export async function testRegistryConnection(access: RegistryAccess, onStep: StepListener): Promise<void> {
  const { settings, clock } = access;
  let startedMs = clock.monotonicMs();
  const report = (stage: ConnectionStage, target: string, message: string, advice: string | null = null): void => {
    const tookMs = clock.monotonicMs() - startedMs;
    startedMs += tookMs;
    onStep({ stage, target, outcome: advice === null ? 'ok' : 'failed', tookMs, message, advice, fixes: [] });
  };
  const place = attempt(() => resolveRegistryEndpoint(access));
  if (place instanceof ClusterError) {
    return report('registry', withoutLogin(settings.url), place.message, place.advice ?? '');
  }
  if (settings.login === 'oauth' && place.authorization !== null) {
    const target = settings.token?.url ?? '';
    const refused = await place.authorization().then(() => null, clusterError);
    const advice = 'check the token URL, the client id, its secret and the scope of the registry';
    if (refused !== null) return report('registry-token', target, refused, advice);
    report('registry-token', target, `${target} gives a token`);
  }
  for (const url of place.urls) {
    const text = url.href.replace(/\/$/, '');
    const problem = await problemAt({ ...place, urls: [url] }, settings);
    if (problem === null) report('registry', text, `the registry answers at ${text}`);
    else if (problem.stage === 'registry') report('registry', text, problem.message, problem.advice);
    else {
      report('registry', text, `${text} answers`);
      report('registry-login', text, problem.message, problem.advice);
    }
  }
}

type Problem = FailureExplanation & { readonly stage: 'registry' | 'registry-login' };

async function problemAt(place: RegistryEndpoint, settings: RegistryAccess['settings']): Promise<Problem | null> {
  const [url] = place.urls;
  if (url === undefined) return null;
  try {
    const subjects = await new RegistryClient(place).request('GET', '/subjects?offset=0&limit=1');
    return Array.isArray(subjects) ? null : { stage: 'registry', ...explainNotARegistry(url) };
  } catch (error) {
    if (error instanceof RemoteRegistryError) {
      const status = Math.trunc(error.errorCode / 10 ** (String(error.errorCode).length - 3));
      return status === 401 || status === 403
        ? { stage: 'registry-login', ...explainAccessDenied(status, settings) }
        : { stage: 'registry', ...(status === 404 || error.isNotJson ? explainNotARegistry(url) : refusalOf(error)) };
    }
    if (!(error instanceof ClusterError)) throw error;
    return { stage: 'registry', ...(await explainUnreachable(url, place.tls, error.cause)) };
  }
}

const refusalOf = ({ message }: RemoteRegistryError): FailureExplanation => ({
  message,
  advice: 'look at the log of the registry',
});

function attempt<Value>(make: () => Value): Value | ClusterError {
  try {
    return make();
  } catch (error) {
    if (error instanceof ClusterError) return error;
    throw error;
  }
}

function clusterError(error: unknown): string {
  if (error instanceof Error) return error.message;
  throw error;
}
