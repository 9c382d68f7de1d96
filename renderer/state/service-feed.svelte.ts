// Tracks the services that the project declares, and starts and stops them.

import type { ErrorResponse } from '../../main/contract/contract.ts';
import type { DeclaredService } from '../../main/contract/declared-services.ts';
import { type EngineLink, toDisplayableError } from '../engine/engine-link.ts';
import type { Notices } from './notices.svelte.ts';

export type ServiceAction = 'start' | 'stop' | 'restart';

/** The commands that the user must accept before an action can continue. */
export type ServiceQuestion = {
  readonly action: ServiceAction;
  readonly names: readonly string[] | undefined;
  readonly risks: readonly string[];
  readonly token: string;
};

const failureWords: Readonly<Record<ServiceAction, string>> = {
  start: 'started',
  stop: 'stopped',
  restart: 'restarted',
};

const invalidFileSubject = 'invalid project file';

export class ServiceFeed {
  list = $state.raw<readonly DeclaredService[]>([]);
  refusal = $state.raw<ErrorResponse | null>(null);
  question = $state.raw<ServiceQuestion | null>(null);
  readonly #link: EngineLink;
  readonly #notices: Pick<Notices, 'refused' | 'dismissSubjects'>;

  constructor(link: EngineLink, notices: Pick<Notices, 'refused' | 'dismissSubjects'>) {
    this.#link = link;
    this.#notices = notices;
  }

  /** Call it only for a cluster that has declared services. Returns an unsubscribe function. */
  follow(): () => void {
    const endPushes = this.#link.bridge.subscribe('services.changed', (services) => this.#take(services));
    const endConnection = this.#link.watch(({ phase }) => {
      if (phase !== 'connected') return;
      this.#link.bridge.request('services.list', {}).then(
        ({ services }) => this.#take(services),
        (error: unknown) => (this.refusal = toDisplayableError(error)),
      );
    });
    return () => {
      endPushes();
      endConnection();
      this.#take([]);
    };
  }

  /** Without a name, it applies to all services. A failure is shown as a notice. */
  async act(action: ServiceAction, name?: string): Promise<void> {
    await this.#send(action, name === undefined ? undefined : [name]).catch((error: unknown) => {
      const refusal = toDisplayableError(error);
      const subject = refusal.code === 'BAD_PROJECT_FILE' ? invalidFileSubject : null;
      this.#notices.refused(`${name ?? 'The services'} could not be ${failureWords[action]}`, refusal, subject);
    });
  }

  /** Rejects if the request fails. If a command has changed meanwhile, `question` is replaced and nothing is started. */
  accept({ action, names, token }: ServiceQuestion): Promise<void> {
    return this.#send(action, names, token);
  }

  async #send(action: ServiceAction, names: readonly string[] | undefined, token?: string): Promise<void> {
    const input = names === undefined ? {} : { names: [...names] };
    if (action === 'stop') return this.#take((await this.#link.bridge.request('services.stop', input)).services);
    const { question, services } = await this.#link.bridge.request(`services.${action}`, {
      ...input,
      ...(token !== undefined && { token }),
    });
    this.#take(services);
    this.#notices.dismissSubjects([invalidFileSubject]);
    this.question = question && { ...question, action, names };
  }

  #take(services: readonly DeclaredService[]): void {
    // Unlike a restart after a crash, a start on request reads the project file, which must therefore be valid again.
    const isNewlyStarted = ({ name, crashes, startedWallMs }: DeclaredService): boolean =>
      crashes === 0 && (startedWallMs ?? -1) > (this.list.find((each) => each.name === name)?.startedWallMs ?? -1);
    if (services.some(isNewlyStarted)) this.#notices.dismissSubjects([invalidFileSubject]);
    this.list = services;
    this.refusal = null;
  }
}
