// A small W3C WebDriver client. Playwright drives only its own patched builds of WebKit and Firefox, whose features
// differ from those of the released browsers.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as v from 'valibot';
import { FreePortAllocator } from '../../../main/cluster/supervisor/free-ports.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { eventually } from '../../support/cluster.ts';

const timeoutMs = 60_000;
const elementKey = 'element-6066-11e4-a52e-4f735466cecf';
const sessionSchema = v.object({ sessionId: v.string(), capabilities: v.object({ browserVersion: v.string() }) });

export type BrowserSession = {
  readonly version: string;
  open(url: string): Promise<unknown>;
  /** Runs a function body in the page. */
  evaluate(script: string): Promise<unknown>;
  waitFor(xpath: string): Promise<unknown>;
  click(xpath: string): Promise<void>;
};

async function send(method: string, url: string, body?: object): Promise<unknown> {
  const response = await fetch(url, {
    method,
    headers: { 'content-type': 'application/json' },
    body: body ? JSON.stringify(body) : null,
    signal: AbortSignal.timeout(timeoutMs),
  });
  const { value } = v.parse(v.object({ value: v.unknown() }), await response.json());
  if (response.ok) return value;
  const { error, message } = v.parse(v.object({ error: v.string(), message: v.string() }), value);
  throw new Error(`${error}: ${message}`);
}

/** Polls until `action` succeeds. After the timeout, it throws the last error. */
async function untilAccepted(description: string, action: () => Promise<unknown>): Promise<void> {
  let failure: unknown;
  const attempt = () =>
    action().then(
      () => true,
      (error: unknown) => {
        failure = error;
        return false;
      },
    );
  await eventually(description, attempt, timeoutMs).catch((cause: unknown) => {
    throw new Error(`${description}: ${errorMessage(failure)}`, { cause });
  });
}

/** Starts the driver and its browser, and stops both after `use`. */
export async function withBrowser(
  driver: string,
  capabilities: object,
  use: (session: BrowserSession) => Promise<void>,
): Promise<void> {
  const ports = new FreePortAllocator(nodeRuntime());
  const [port] = await ports.allocate(1);
  const child = spawn(driver, [`--port=${port}`], { stdio: 'ignore' });
  try {
    await once(child, 'spawn').catch((cause: unknown) => {
      throw new Error(`${driver} could not be started. Install it, and put it on your PATH.`, { cause });
    });
    const origin = `http://127.0.0.1:${port}`;
    await untilAccepted(`starting ${driver}`, () => send('GET', `${origin}/status`));
    const session = v.parse(
      sessionSchema,
      await send('POST', `${origin}/session`, { capabilities: { alwaysMatch: capabilities } }),
    );
    const base = `${origin}/session/${session.sessionId}`;
    const post = (path: string, body: object) => send('POST', `${base}/${path}`, body);
    const find = async (value: string) =>
      v.parse(v.object({ [elementKey]: v.string() }), await post('element', { using: 'xpath', value }))[elementKey];
    try {
      await use({
        version: session.capabilities.browserVersion,
        open: (url) => post('url', { url }),
        evaluate: (script) => post('execute/sync', { script, args: [] }),
        waitFor: (xpath) => untilAccepted(xpath, () => find(xpath)),
        click: (xpath) => untilAccepted(xpath, async () => post(`element/${await find(xpath)}/click`, {})),
      });
    } catch (cause) {
      const script = 'return [location.hash, ...new Set(window.pageErrors), document.body.innerText.slice(0, 1000)]';
      const page = await post('execute/sync', { script, args: [] }).catch(errorMessage);
      throw new Error(`${errorMessage(cause)}\n  The page: ${JSON.stringify(page)}`, { cause });
    } finally {
      await send('DELETE', base);
    }
  } finally {
    child.kill();
    await ports.close();
  }
}
