// Adds the login shell's variables to the app's environment in the background. The window and the default cluster start
// without waiting for the shell. Only requests that may run the user's programs or read credentials wait for it.

import { app, type MessageBoxOptions } from 'electron';
import type { AppApi } from '../../main/contract/host.ts';
import { errorMessage } from '../../main/core/error-message.ts';
import { needsLoginShell, readLoginShellEnvironment } from './login-shell.ts';
import { showMessage } from './show-message.ts';

/**
 * Starts loading the login shell's variables, and returns a function that waits for them. The returned function
 * resolves even if loading fails. In that case, its first call shows the user a warning.
 */
export function loadUserEnvironment(): () => Promise<void> {
  // An unpackaged app is started with `npm start`, so it has already inherited a shell's environment.
  if (!app.isPackaged || !needsLoginShell(process.platform, process.env)) return () => Promise.resolve();
  let unreportedFailure: string | null = null;
  const loaded = readLoginShellEnvironment(process.env).then(
    (variables) => void Object.assign(process.env, variables),
    (error: unknown) => {
      unreportedFailure = errorMessage(error);
      console.error('could not read the shell environment:', unreportedFailure);
    },
  );
  return async () => {
    await loaded;
    if (unreportedFailure !== null) showFailure(unreportedFailure);
    unreportedFailure = null;
  };
}

/**
 * Wraps `api` so that the endpoints listed below, which may run the user's programs or read credentials, first await
 * `waitForEnvironment`.
 */
export function withUserEnvironment(api: AppApi, waitForEnvironment: () => Promise<void>): AppApi {
  const delayed =
    <Input, Output>(handle: (input: Input) => Promise<Output> | Output) =>
    async (input: Input): Promise<Output> => {
      await waitForEnvironment();
      return handle(input);
    };
  const { handlers } = api;
  return {
    handlers: {
      ...handlers,
      'workspaces.create': delayed(handlers['workspaces.create']),
      'workspaces.update': delayed(handlers['workspaces.update']),
      'workspaces.import': delayed(handlers['workspaces.import']),
      'workspaces.start': delayed(handlers['workspaces.start']),
      'workspaces.testConnection': delayed(handlers['workspaces.testConnection']),
    },
    stoppedHandlers: (workspace) => api.stoppedHandlers(workspace),
    cluster(workspace) {
      const cluster = api.cluster(workspace);
      return {
        incidentCluster: cluster.incidentCluster,
        handlers: {
          ...cluster.handlers,
          // Look up the cluster when the handler runs, because it may have stopped while the login shell's variables
          // were loading.
          'drill.run': delayed((input) => api.cluster(workspace).handlers['drill.run'](input)),
          'project.apply': delayed((input) => api.cluster(workspace).handlers['project.apply'](input)),
          'services.start': delayed((input) => api.cluster(workspace).handlers['services.start'](input)),
          'services.restart': delayed((input) => api.cluster(workspace).handlers['services.restart'](input)),
          'serviceDrill.plan': delayed((input) => api.cluster(workspace).handlers['serviceDrill.plan'](input)),
          'serviceDrill.start': delayed((input) => api.cluster(workspace).handlers['serviceDrill.start'](input)),
          'probe.start': delayed((input) => api.cluster(workspace).handlers['probe.start'](input)),
        },
        subscribe: (channel, receive) => cluster.subscribe(channel, receive),
      };
    },
    subscribe: (channel, workspace, receive) => api.subscribe(channel, workspace, receive),
  };
}

function showFailure(reason: string): void {
  const warning: MessageBoxOptions = {
    type: 'warning',
    message: 'Highwater could not read your shell environment',
    detail:
      `${reason}.\n\nPrograms on your shell’s PATH and credentials in its variables are not available. ` +
      'Fix the shell’s startup files and restart Highwater, or start Highwater from a terminal.',
  };
  showMessage(warning).catch((error: unknown) => console.error(error));
}
