// Tests SSH logins and their failures against a fake `ssh`, with a shared login and, as on Windows, without one.

import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { testConnection } from '../../../main/cluster/external/connection-test.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { SshTunnel } from '../../../main/runtime/node/ssh-tunnel.ts';
import { eventually } from '../../support/cluster.ts';
import { installFakeSsh } from './install-fake-ssh.ts';

async function start(canShareLogin: boolean) {
  const ssh = installFakeSsh();
  const echo = createServer((socket) => socket.on('error', () => undefined).pipe(socket)).listen(0, '127.0.0.1');
  await once(echo, 'listening');
  const address = { host: 'kafka.invalid', port: (echo.address() as AddressInfo).port };
  const names = { destination: 'bastion', description: 'the tunnel' };
  const tunnel = new SshTunnel({ ...names, port: null, onProblemChange: () => undefined, canShareLogin });
  // The backoffs are skipped by moving the clock forward.
  let skippedMs = 0;
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + skippedMs);
  onTestFinished(async () => {
    clock.mockRestore();
    await tunnel.close();
    echo.close();
  });
  /** Returns the echo, or the error's message. */
  const send = async (): Promise<string> => {
    const socket = await tunnel.open({ ...address, timeoutMs: 1 });
    socket.write('echo');
    const [data] = await once(socket, 'data').finally(() => socket.destroy());
    return String(data);
  };
  const runDoctor = async () => {
    const route = { kind: 'ssh', value: 'bastion' } as const;
    const settings = { bootstrap: [address], protocol: 'PLAINTEXT', credentials: null, tls: null, route } as const;
    return (await testConnection({ runtime: nodeRuntime(), settings, route: tunnel, timeoutMs: 30_000 })).steps;
  };
  const skip = (ms: number) => (skippedMs += ms);
  return { ...ssh, tunnel, address, runDoctor, skip, clock, send: () => send().catch(errorMessage) };
}

describe.skipIf(process.platform === 'win32').each([true, false])('with canShareLogin %s', (canShareLogin) => {
  test('a rejected login fails the route stage with the message of ssh, and is never repeated', async () => {
    const { file, runDoctor, send, skip, calls } = await start(canShareLogin);
    writeFileSync(file('rejected'), '');
    const [steps] = await Promise.all([runDoctor(), send(), send()]);
    const message = 'the tunnel is down: ann@bastion: Permission denied (publickey)';
    expect(steps).toMatchObject([{ stage: 'route', outcome: 'failed', message }]);
    skip(3_600_000);
    expect(await send()).toBe(message);
    expect(calls()).toMatchObject([{ isLogin: true, askpass: 'never' }]);
  });

  test('the pause between failed logins doubles, and the tunnel recovers', async () => {
    const { file, send, clock, loginCount } = await start(canShareLogin);
    writeFileSync(file('down'), '');
    for (let second = 0; second <= 10; second++) {
      clock.mockReturnValue(second * 1000);
      expect(await send()).toContain('Connection refused');
    }
    // The attempts were at 0, 1, 3 and 7 s.
    expect(loginCount()).toBe(4);
    rmSync(file('down'));
    clock.mockReturnValue(15_000);
    expect(await send()).toBe('echo');
  });

  test('a refused connection reports the reason of the SSH host', async () => {
    const { file, runDoctor, tunnel } = await start(canShareLogin);
    writeFileSync(file('prohibited'), '');
    expect((await runDoctor()).at(-1)?.message).toMatch(/could not connect to .*: administratively prohibited$/);
    expect(tunnel.problem).toBeNull();
  });
});

describe.skipIf(process.platform === 'win32')('logins', () => {
  test('the open master of the user is used, and restores the tunnel after a rejection', async () => {
    const { file, send, skip, loginCount } = await start(true);
    writeFileSync(file('rejected'), '');
    const openMaster = async () => {
      const master = createServer((client) => client.on('error', () => undefined).resume()).listen(file('master'));
      onTestFinished(() => void master.close());
      await once(master, 'listening');
      return master;
    };
    const master = await openMaster();
    expect(await send()).toBe('echo');
    master.close();
    expect(await send()).toContain('the shared login (ControlMaster) has ended');
    expect(loginCount()).toBe(0);
    skip(60_000);
    expect(await send()).toMatch(/Permission denied.*not retried until you connect again/);
    await openMaster();
    skip(60_000);
    expect(await send()).toBe('echo');
    expect(loginCount()).toBe(1);
  });

  test('without sharing, a connection is returned only after its login', async () => {
    const { file, tunnel, address, loginCount, skip } = await start(false);
    await tunnel.connect();
    skip(2000);
    expect(tunnel.isLoggingIn).toBe(false);
    writeFileSync(file('slow'), '');
    const onOpen = vi.fn((socket: Socket) => socket.destroy());
    const opening = tunnel.open({ ...address, timeoutMs: 1 }).then(onOpen);
    await eventually('the second login has begun', () => loginCount() === 2);
    expect(tunnel.isLoggingIn).toBe(true);
    expect(onOpen).not.toHaveBeenCalled();
    rmSync(file('slow'));
    await opening;
  });

  test('without sharing, an unreachable broker does not cost a login for each attempt', async () => {
    const { file, tunnel, send, clock, loginCount } = await start(false);
    await tunnel.connect();
    writeFileSync(file('prohibited'), '');
    for (let second = 0; second <= 10; second++) {
      clock.mockReturnValue(second * 1000);
      expect(await send()).toContain('could not connect');
    }
    expect(loginCount()).toBe(1 + 4);
  });
});

test.skipIf(process.platform === 'win32')('ssh stays in the foreground although its config would fork it', async () => {
  const { file, send, calls } = await start(true);
  writeFileSync(file('forks'), '');
  expect(await send()).toBe('echo');
  const inForeground = { args: expect.arrayContaining(['ForkAfterAuthentication=no']) };
  expect(calls()).toMatchObject([inForeground, inForeground]);
});
