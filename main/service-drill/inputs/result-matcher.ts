// Matches a service's results with its inputs. As in the probe, an input's key is its id, and a result may have that id
// anywhere. The module does no I/O.

import type { InputPlace } from '../../contract/unanswered-inputs.ts';
import { listPossibleIds } from '../../drills/common/possible-ids.ts';
import type { CountedLogs } from './count-results.ts';
import type { MatchedInput } from './input-timing.ts';
import type { InputEvidence } from './judge-inputs.ts';

export type ComparedInput = Omit<InputPlace, 'key'> & {
  readonly key: string | null;
  readonly writtenMs: number;
  /** Set if a result with its key existed before it was written, so that the key does not identify it. */
  readonly isKeyTaken?: boolean;
  /** Inputs from before the drill and uncommitted ones only explain results and reveal repeated keys. */
  readonly status: 'earlier' | 'committed' | 'uncommitted';
};

export type Matches = Pick<InputEvidence, 'partitions' | 'unmatchedResults' | 'hasOtherInputs'> & {
  readonly inputTopics: readonly string[];
  readonly uncomparedTopics: readonly string[];
  /** Whether some inputs of the compared topics were left out, because their keys are missing or repeated. */
  readonly omitsInputs: boolean;
};

type KeyUse = {
  /** The keys are numbered from 1, and 0 represents every input and result without a usable key. */
  readonly number: number;
  readonly key: string;
  readonly topic: string;
  isRepeated: boolean;
  resultMs: number | null;
  resultTopics: readonly string[];
};
type KeptResult = { readonly key: number | null; readonly atMs: number };
type KeptInput = Omit<ComparedInput, 'key'> & { readonly use: KeyUse | null };

/** A longer key is not kept, so that the number of records limits the memory. */
const keyLengthMax = 256;
/** A topic is compared only if this share of its inputs have a key of their own. Retries repeat a few keys. */
const uniqueShareMin = 0.8;

/** Takes all inputs first, each partition in the order of its offsets, and then the results. */
export class ResultMatcher {
  readonly #keys = new Map<string, KeyUse>();
  readonly #inputs: KeptInput[] = [];
  readonly #results: KeptResult[] = [];
  readonly #unmatched = new Map<string, number[]>();
  #sharesKeysAcrossTopics = false;
  /** Covers only the results that name exactly one input, whose key no other input has. */
  readonly resultTimes = { firstMs: [] as number[], repeatedMs: [] as number[] };

  addInput({ key, isKeyTaken = false, ...input }: ComparedInput): void {
    const isUsable = key !== null && key !== '' && key.length <= keyLengthMax;
    this.#inputs.push({ ...input, use: isUsable ? this.#useKey(key, input.topic, isKeyTaken) : null });
  }

  /** `parts` are the result's key, value and header values. A result in an open transaction may still be aborted. */
  addResult(topic: string, parts: readonly (string | null)[], atMs: number, isOpen = false): void {
    const ids = listPossibleIds(parts.filter((part) => part !== null));
    this.#add(topic, ids, parts[0] === null, atMs, isOpen);
  }

  /** Takes a result outside Kafka, which names exactly one input. */
  addStoredResult(id: string, atMs: number): void {
    this.#add('', [id], false, atMs, false);
  }

  #add(topic: string, ids: readonly string[], hasNoKey: boolean, atMs: number, isOpen: boolean): void {
    const uses = ids.flatMap((id) => this.#keys.get(id) ?? []);
    for (const use of uses) use.resultMs = Math.min(atMs, use.resultMs ?? Infinity);
    const [named, other] = new Set(uses);
    this.#results.push({ key: named?.number ?? (hasNoKey ? 0 : null), atMs });
    if (named !== undefined && other === undefined && !named.isRepeated && !isOpen) {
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
        use === null || use.isRepeated
          ? []
          : [{ topic, partition, offset, key: use.key, writtenMs, resultMs: use.resultMs }],
      );
      const isComparable =
        unique.length >= uniqueShareMin * committed.length && unique.some(({ resultMs }) => resultMs !== null);
      return isComparable ? [{ topic, unique, omitsInputs: unique.length < committed.length }] : [];
    });
    if (compared.length === 0) return null;
    const inputTopics = compared.map(({ topic }) => topic);
    return {
      inputTopics,
      uncomparedTopics: [...byTopic.keys()].filter((topic) => !inputTopics.includes(topic)),
      omitsInputs: compared.some(({ omitsInputs }) => omitsInputs),
      partitions: compared.flatMap(({ unique }) => [...Map.groupBy(unique, ({ partition }) => partition).values()]),
      unmatchedResults: [...this.#unmatched.values()],
      hasOtherInputs: compared.length < byTopic.size,
    };
  }

  /** Returns the ways in which the records can be counted: by key if most keys reappear in results, and all together. */
  listCounts(): CountedLogs[] {
    const unmatchedResults = [...this.#unmatched.values()];
    const keptCount = this.#inputs.filter(({ use }) => use !== null && use.resultMs !== null).length;
    const byKey = {
      inputs: this.#inputs.map((place) => ({ key: place.use?.number ?? 0, atMs: place.writtenMs, place })),
      results: this.#results.filter((each): each is KeptResult & { readonly key: number } => each.key !== null),
      keyCount: this.#keys.size + 1,
      unmatchedResults,
    };
    const withoutKey = ({ atMs }: KeptResult) => ({ key: 0, atMs });
    const together = {
      inputs: byKey.inputs.map((each) => ({ ...each, key: 0 })),
      results: this.#results.map(withoutKey),
      keyCount: 1,
      unmatchedResults: [],
    };
    return keptCount >= uniqueShareMin * this.#inputs.length ? [byKey, together] : [together];
  }

  #useKey(key: string, topic: string, isTaken: boolean): KeyUse {
    const known = this.#keys.get(key);
    const use = known ?? {
      number: this.#keys.size + 1,
      key,
      topic,
      isRepeated: false,
      resultMs: null,
      resultTopics: [],
    };
    use.isRepeated = known !== undefined || isTaken;
    this.#sharesKeysAcrossTopics ||= use.topic !== topic;
    this.#keys.set(key, use);
    return use;
  }
}
