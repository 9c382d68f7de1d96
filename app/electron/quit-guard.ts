// Intercepts quitting: asks what to do with the running brokers, shuts them down cleanly, and then lets the app exit.
// Brokers cannot outlive the app, so "Keep running" closes the windows and leaves the app in the tray.
//
// The phases are `running`, `asking` (the dialog is open), `stopping` and `stopped`. Canceling, or keeping the app in
// the tray, returns from `asking` to `running`. `asking` is skipped when no confirmation is needed or no user can
// respond.

import { app, BrowserWindow, dialog, type MessageBoxOptions } from 'electron';
import type { DesktopSettings } from './shell-settings.ts';
import { showMessage } from './show-message.ts';

export type QuitGuardOptions = {
  readonly settings: DesktopSettings;
  /** Returns the number of local brokers that are up. */
  brokersUp(): number;
  /** Describes each running job. The app always asks before it interrupts one. */
  describeJobs(): readonly string[];
  /** Describes the throttles on connected clusters, which only a running app can remove. */
  describeThrottles(): readonly string[];
  /** Called when the app stays in the tray unasked, because it has a throttle to remove. */
  onWaitingForMove(): void;
  /** Shuts down the local clusters that this app runs, and closes its connections to external ones. Returns warnings. */
  stop(): Promise<readonly string[]>;
  /** Called when the user chooses to keep the app running in the tray. */
  onKeepRunning(): void;
  onCancelled(): void;
};

const choices = ['Stop brokers and quit', 'Keep running in the tray', 'Cancel'] as const;

export class QuitGuard {
  readonly #options: QuitGuardOptions;
  #phase: 'running' | 'asking' | 'stopping' | 'stopped' = 'running';
  /** True while the windows close after "Keep running", so that closing the last one does not prompt again. */
  #isClosingToTray = false;
  /** True if only a throttled move has kept the app from quitting when its last window closed. */
  #isWaitingForMove = false;

  constructor(options: QuitGuardOptions) {
    this.#options = options;
    app.on('before-quit', (event) => {
      if (this.#phase === 'stopped') return;
      event.preventDefault();
      if (this.#phase === 'running') this.#exitOnFailure(this.#decide());
    });
  }

  /** Handles the closing of the last window. On macOS, apps keep running without a window. */
  onAllWindowsClosed(): void {
    if (process.platform === 'darwin' || this.#phase === 'stopping') return;
    if (this.#isClosingToTray) this.#isClosingToTray = false;
    else if (this.#options.settings.quit === 'keep') return;
    else if (this.#options.describeThrottles().length === 0) app.quit();
    else {
      this.#isWaitingForMove = true;
      this.#options.onWaitingForMove();
    }
  }

  /** Quits once the awaited move has ended. If that would need a question, the app stays in the tray. */
  onClustersChanged(): void {
    if (BrowserWindow.getAllWindows().length > 0) this.#isWaitingForMove = false;
    const { settings, brokersUp, describeJobs, describeThrottles } = this.#options;
    if (!this.#isWaitingForMove || describeThrottles().length + describeJobs().length > 0) return;
    this.#isWaitingForMove = false;
    if (settings.quit === 'stop' || brokersUp() === 0) app.quit();
  }

  /** Quits without prompting. Used for signals and the end of the login session, when the user cannot respond. */
  quitUnattended(): void {
    if (this.#phase === 'running' || this.#phase === 'asking') this.#exitOnFailure(this.#stop({ isAttended: false }));
  }

  async #decide(): Promise<void> {
    const { settings, brokersUp } = this.#options;
    const [jobs, throttles] = [this.#options.describeJobs(), this.#options.describeThrottles()];
    const isIdle = jobs.length + throttles.length === 0;
    if (isIdle && (settings.quit === 'stop' || brokersUp() === 0)) return this.#stop();
    this.#phase = 'asking';
    const box = isIdle ? buildQuitDialog(brokersUp()) : buildJobsDialog(jobs, throttles);
    const { response, checkboxChecked } = await showMessage(box);
    // A signal may have started the shutdown while the dialog was open.
    if (this.#phase !== 'asking') return;
    this.#phase = 'running';
    if (response === 0) {
      if (checkboxChecked) settings.rememberQuit('stop');
      return this.#stop();
    }
    if (response === 1) {
      // Remember the choice to keep running in the tray. The choice applies only when the last window is closed. If it
      // also applied to the Quit command, the user could never quit the app.
      if (checkboxChecked) settings.rememberQuit('keep');
      this.#isClosingToTray = BrowserWindow.getAllWindows().length > 0;
      return this.#options.onKeepRunning();
    }
    this.#options.onCancelled();
  }

  async #stop({ isAttended } = { isAttended: true }): Promise<void> {
    this.#phase = 'stopping';
    if (!isAttended) for (const text of this.#options.describeThrottles()) console.error(`highwater: ${text}`);
    const warnings = await this.#options.stop();
    if (isAttended && warnings.length > 0) {
      await dialog.showMessageBox({ type: 'warning', message: 'Records are at risk', detail: warnings.join('\n\n') });
    }
    this.#phase = 'stopped';
    app.quit();
  }

  #exitOnFailure(work: Promise<void>): void {
    work.catch((error: unknown) => {
      console.error(error);
      app.exit(1);
    });
  }
}

function buildQuitDialog(brokersUp: number): MessageBoxOptions {
  return {
    type: 'question',
    message: `${brokersUp} broker${brokersUp === 1 ? ' is' : 's are'} up`,
    detail:
      'Any services that Highwater runs are stopped first. The brokers shut down cleanly and keep their data. Connected clients will be disconnected.',
    buttons: [...choices],
    defaultId: 0,
    cancelId: 2,
    noLink: true,
    checkboxLabel: 'Do not ask again',
  };
}

function buildJobsDialog(jobs: readonly string[], throttles: readonly string[]): MessageBoxOptions {
  const running = `${jobs.length === 1 ? 'A job is' : `${jobs.length} jobs are`} still running`;
  return {
    type: 'warning',
    message: throttles.length > 0 ? 'A throttle would remain on a connected cluster' : running,
    detail: [
      ...throttles,
      ...jobs,
      'If you quit, local brokers and their services shut down, and the next launch shows what is left.',
    ].join('\n\n'),
    buttons: [jobs.length === 0 ? 'Quit anyway' : 'Interrupt and quit', ...choices.slice(1)],
    defaultId: throttles.length > 0 ? 1 : 2,
    cancelId: 2,
    noLink: true,
  };
}
