// Prepares an Avro schema for the reader. References, logical types, branch names and the JSON around each field are
// resolved once, so that no record pays for them. The module does no I/O.

import { quoteJsonString } from '../../json/exact-json.ts';
import { createJsonFragment, type JsonFragment } from '../value-sink.ts';
import { fullName, type AvroType, type AvroRecordType } from './avro-types.ts';
import { isVariableScaleDecimal, logicalTypeOf, type LogicalType } from './logical-types.ts';
import { branchName, isAmbiguousBranch } from './union-branches.ts';

/**
 * Selects which union values are wrapped in their branch name, as in {"string": "text"}. With `alike`, a value is
 * wrapped only if another branch of its union has the same JSON type. With `needed`, it is wrapped only if the writer
 * would otherwise choose another branch, or none. Null is never wrapped.
 */
export type NamedBranches = 'none' | 'needed' | 'alike' | 'all';

type StepKind =
  | Exclude<AvroType['kind'], 'reference'>
  /** A record with two fields of the same name. */
  | 'ambiguous-record'
  | 'variable-decimal'
  /** A union's value that is wrapped in its branch name, always or only if the bare value implies another branch. */
  | 'named'
  | 'named-if-needed';

/** A record's field, an enum's symbol or the name around a union's value. */
export type AvroLabel = { readonly name: string; readonly json: JsonFragment };

/** How to read one value. All steps have the same properties, which keeps the reader's property accesses fast. */
export type AvroStep = {
  readonly kind: StepKind;
  /** The name of an enum or a fixed, for errors. */
  readonly name: string;
  /** The size of a fixed, or the index of a named branch. */
  readonly number: number;
  readonly logical: LogicalType | null;
  /** A record's fields, a union's branches, or the one step for the items of a collection or for a named value. */
  readonly steps: AvroStep[];
  readonly labels: AvroLabel[];
  /** All branches of the union that a named value belongs to. */
  readonly branches: readonly AvroType[];
};

export type AvroPlan = {
  readonly root: AvroStep;
  /** Whether any union value can be wrapped in its branch name. */
  readonly hasNamed: boolean;
  /** The names of the fields, symbols and branches that can appear in a decoded value. */
  readonly names: readonly string[];
};

export function planAvroReading(type: AvroType, named: NamedBranches): AvroPlan {
  const planner = new Planner(named);
  return { root: planner.plan(type), hasNamed: planner.hasNamed, names: [...planner.names] };
}

function createStep(kind: StepKind, parts: Partial<AvroStep> = {}): AvroStep {
  const { name = '', number = 0, logical = null, steps = [], labels = [], branches = [] } = parts;
  return { kind, name, number, logical, steps, labels, branches };
}

class Planner {
  readonly #named: NamedBranches;
  hasNamed = false;
  readonly names = new Set<string>();
  /** The step of each named type, so that a recursive or repeated type is planned only once. */
  readonly #known = new Map<AvroType, AvroStep>();

  constructor(named: NamedBranches) {
    this.#named = named;
  }

  plan(type: AvroType): AvroStep {
    const known = this.#known.get(type);
    if (known !== undefined) return known;
    switch (type.kind) {
      case 'reference':
        return type.target === null ? createStep('null') : this.plan(type.target);
      case 'record':
        return isVariableScaleDecimal(type) ? createStep('variable-decimal') : this.#record(type);
      case 'enum': {
        const labels = type.symbols.map((symbol) => this.#label('', symbol, ''));
        const step = createStep('enum', { name: type.name.name, labels });
        this.#known.set(type, step);
        return step;
      }
      case 'fixed':
        return createStep('fixed', { name: fullName(type.name), number: type.size, logical: logicalTypeOf(type) });
      case 'array':
      case 'map':
        return createStep(type.kind, { steps: [this.plan(type.items)] });
      case 'union':
        return createStep('union', { steps: type.branches.map((branch) => this.#branch(branch, type.branches)) });
      default:
        return createStep(type.kind, { logical: logicalTypeOf(type) });
    }
  }

  #record(type: AvroRecordType): AvroStep {
    const hasUniqueNames = new Set(type.fields.map(({ name }) => name)).size === type.fields.length;
    const step = createStep(hasUniqueNames ? 'record' : 'ambiguous-record');
    this.#known.set(type, step);
    for (const field of type.fields) {
      step.labels.push(this.#label(step.labels.length === 0 ? '{' : ',', field.name, ':'));
      step.steps.push(this.plan(field.type));
    }
    return step;
  }

  #branch(branch: AvroType, branches: readonly AvroType[]): AvroStep {
    const step = this.plan(branch);
    const named = this.#named;
    if (named === 'none' || branch.kind === 'null') return step;
    if (named === 'alike' && !isAmbiguousBranch(branch, branches)) return step;
    if (named === 'needed' && branches.every((other) => other === branch || other.kind === 'null')) return step;
    this.hasNamed = true;
    const labels = [this.#label('{', branchName(branch), ':')];
    const number = branches.indexOf(branch);
    return createStep(named === 'needed' ? 'named-if-needed' : 'named', { steps: [step], labels, number, branches });
  }

  #label(before: string, name: string, after: string): AvroLabel {
    this.names.add(name);
    return { name, json: createJsonFragment(`${before}${quoteJsonString(name)}${after}`) };
  }
}
