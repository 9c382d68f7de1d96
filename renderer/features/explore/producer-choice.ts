// Chooses the producer with which a topic is simulated: the one in the address, or else the weakest observed one. A
// preset is assumed only on request, or if no producer has been observed.

import { isKeyOfClient, type ObservedProducer } from '../../../main/contract/observed-producers.ts';
import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
import { plural } from '../../text/format.ts';

type Preset = Pick<ProducerPresetView, 'name' | 'title' | 'definition'>;
type Producer = Pick<ObservedProducer, 'key' | 'clientId' | 'topic' | 'verdict' | 'acks' | 'isIdempotent'> & {
  readonly preset: Preset;
};

export type ProducerChoice = {
  /** Identifies the choice's saved result. Producers that are simulated in the same way share it. */
  readonly id: string;
  readonly label: string;
  readonly preset: Preset;
  readonly producer: Producer | null;
};

/** The preset that is assumed by default, and whose code fixes a producer. */
export const safePresetName = 'durable';

const fromPreset = (preset: Preset): ProducerChoice => ({
  id: preset.name,
  label: preset.title,
  preset,
  producer: null,
});

function fromProducer(producer: Producer): ProducerChoice {
  const { clientId, acks, isIdempotent, preset } = producer;
  const settings = isIdempotent ? 'idempotent' : `acks=${acks === -1 ? 'all' : acks}`;
  return { id: `${settings} ${clientId}`, label: `${clientId || 'No client id'} (${settings})`, preset, producer };
}

export function listChoices(producers: readonly Producer[], presets: readonly Preset[]): ProducerChoice[] {
  const choices = [...producers.map(fromProducer), ...presets.map(fromPreset)];
  return [...new Map(choices.map((choice) => [choice.id, choice])).values()];
}

/**
 * `producers` are the topic's, weakest first, or null if they cannot be observed. The note explains a choice that is an
 * assumption, or that differs from the requested one.
 */
export function chooseProducer(
  producers: readonly Producer[] | null,
  presets: readonly Preset[],
  query: { readonly producer: string; readonly preset: string },
): ProducerChoice & { readonly note: string } {
  const isRequested = query.producer !== '';
  const requested =
    producers?.find(({ key, clientId }) => isRequested && [key, clientId].includes(query.producer)) ??
    producers?.find((each) => isKeyOfClient(query.producer, each));
  if (requested) return { ...fromProducer(requested), note: '' };
  const missing = 'The selected producer has not been observed recently';
  const weakest = producers?.[0];
  if (weakest && query.preset === '')
    return { ...fromProducer(weakest), note: isRequested ? `${missing}, so the topic’s weakest one is shown.` : '' };
  const name = query.preset || safePresetName;
  const choice = fromPreset(presets.find((each) => each.name === name) ?? { name, title: name, definition: null });
  let reason = isRequested ? missing : 'You chose none of the observed producers';
  if (producers === null) reason = 'Producers cannot be observed on a connected cluster';
  else if (!weakest) reason = 'No producer has been observed on this topic recently';
  return { ...choice, note: `${reason}, so the preset “${choice.label}” is assumed.` };
}

/** Describes the risks that a simulation of the choice leaves out: its own condition, and the topic's other producers. */
export function describeUncoveredRisks({ id }: ProducerChoice, producers: readonly Producer[]): string {
  const covered = producers.filter((each) => fromProducer(each).id === id);
  const sentences = new Set(covered.flatMap(({ verdict }) => verdict.condition ?? []));
  const unsafe = producers.filter((each) => !covered.includes(each) && each.verdict.needsProducerFix);
  if (unsafe.length > 0)
    sentences.add(
      `This topic has ${plural(unsafe.length, 'other producer')} whose settings can lose or duplicate records.`,
    );
  return [...sentences].join(' ');
}
