// Matches a service's results with its inputs. As in the probe, an input's key is its id, and a result may have that id
// anywhere. The module does no I/O.

import type { InputPlace } from '../../contract/unanswered-inputs.ts';
import { listPossibleIds } from '../../drills/common/possible-ids.ts';
import type { MatchedInput } from './input-timing.ts';
import type { InputEvidence } from './judge-inputs.ts';

export type InputRecord = InputPlace & {
  readonly key: string | null;
  readonly writtenMs: number;
  /** Inputs from before the drill and uncommitted ones only explain results and reveal repeated keys. */
  readonly status: 'earlier' | 'committed' | 'uncommitted';
};

export type Matches = Pick<InputEvidence, 'partitions' | 'unmatchedResults' | 'hasOtherInputs'> & {
  readonly inputTopics: readonly string[];
};

type KeyUse = { readonly topic: string; isRepeated: boolean; resultMs: number | null; resultTopics: readonly string[] };
type KeptInput = Omit<InputRecord, 'key'> & { readonly use: KeyUse | null };

/** A longer key is not kept, so that the number of records limits the memory. */
const keyLengthMax = 256;
/** A topic is compared only if this share of its inputs have a key of their own. Retries repeat a few keys. */
const uniqueShareMin = 0.8;

/** Takes all inputs first, each partition in the order of its offsets, and then the results. */
export class ResultMatcher {
  readonly #keys = new Map<string, KeyUse>();
  readonly #inputs: KeptInput[] = [];
  readonly #unmatched = new Map<string, number[]>();
  #sharesKeysAcrossTopics = false;
  /** Covers only the results that name exactly one input, whose key no other input has. */
  readonly resultTimes = { firstMs: [] as number[], repeatedMs: [] as number[] };

  addInput({ key, ...input }: InputRecord): void {
    const isUsable = key !== null && key !== '' && key.length <= keyLengthMax;
    this.#inputs.push({ ...input, use: isUsable ? this.#useKey(key, input.topic) : null });
  }

  /** `parts` are the result's key, value and header values. */
  addResult(topic: string, parts: readonly string[], atMs: number): void {
    const uses = listPossibleIds(parts).flatMap((id) => this.#keys.get(id) ?? []);
    for (const use of uses) use.resultMs = Math.min(atMs, use.resultMs ?? Infinity);
    const [named, other] = new Set(uses);
    if (named !== undefined && other === undefined && !named.isRepeated) {
      const isRepeated = named.resultTopics.includes(topic);
      this.resultTimes[isRepeated ? 'repeatedMs' : 'firstMs'].push(atMs);
      if (!isRepeated) named.resultTopics = [...named.resultTopics, topic];
    }
    if (uses.length > 0) return;
    const times = this.#unmatched.get(topic) ?? [];
    times.push(atMs);
    this.#unmatched.set(topic, times);
  }

  /** Returns null if the service joins its topics by key, or if the keys of no topic identify its records. */
  finish(): Matches | null {
    if (this.#sharesKeysAcrossTopics) return null;
    const ofDrill = this.#inputs.filter(({ status }) => status !== 'earlier');
    const byTopic = Map.groupBy(ofDrill, ({ topic }) => topic);
    const compared = [...byTopic].flatMap(([topic, own]) => {
      const committed = own.filter(({ status }) => status === 'committed');
      const unique = committed.flatMap(({ use, partition, offset, writtenMs }): MatchedInput[] =>
        use === null || use.isRepeated ? [] : [{ topic, partition, offset, writtenMs, resultMs: use.resultMs }],
      );
      const isComparable =
        unique.length >= uniqueShareMin * committed.length && unique.some(({ resultMs }) => resultMs !== null);
      return isComparable ? [{ topic, unique }] : [];
    });
    if (compared.length === 0) return null;
    return {
      inputTopics: compared.map(({ topic }) => topic),
      partitions: compared.flatMap(({ unique }) => [...Map.groupBy(unique, ({ partition }) => partition).values()]),
      unmatchedResults: [...this.#unmatched.values()],
      hasOtherInputs: compared.length < byTopic.size,
    };
  }

  #useKey(key: string, topic: string): KeyUse {
    const known = this.#keys.get(key);
    const use = known ?? { topic, isRepeated: false, resultMs: null, resultTopics: [] };
    use.isRepeated = known !== undefined;
    this.#sharesKeysAcrossTopics ||= use.topic !== topic;
    this.#keys.set(key, use);
    return use;
  }
}
