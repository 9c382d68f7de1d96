// Applies the rule of doubt.ts to source code. It follows the settings backwards from the producer's constructor, and
// accepts only the forms that are listed here: literals, and variables that are written with literal names.

import type { ProducerLibrary } from '../../contract/producer-config-views.ts';
import { maskStrings, readExpression } from './code-text.ts';
import { doubtAt, fromElsewhere, lineAt, type Doubt } from './doubt.ts';

export type Span = { readonly start: number; readonly end: number };

const pattern = (parts: TemplateStringsArray, ...values: readonly string[]): RegExp =>
  new RegExp(String.raw(parts, ...values), 'g');
const types = String.raw`\s*(?:<[^()]{0,200}>|\[[^()]{0,200}\])?\s*`;

/** Each match ends where the settings start. */
const constructors: Readonly<Record<ProducerLibrary, RegExp>> = {
  java: pattern`\b(?:KafkaProducer|DefaultKafkaProducerFactory|SenderOptions\.${types}create)${types}\(`,
  librdkafka: pattern`(?<!(?:class|def|func|void|Task) )\b(?:(?:Serializing|Avro|New)?Producer(?:::create)?|ProducerBuilder${types})\s*\(|\bProducer\.new\s+do\s*\|\w+\|[^{}]{0,400}?\.kafka\s*=|RD_KAFKA_PRODUCER,|(?=ClientConfig::new\()`,
  kafkajs: /\.\s*producer\s*\(/g,
  'kafka-python': /(?<!class )\b(?=KafkaProducer\s*\()/g,
  sarama: /sarama\.New(?:(?:Sync|Async)Producer|Client)\((?:[^,(){}]|\([^()]*\)|\{[^{}]*\})*,/g,
  'franz-go': /(?=kgo\.NewClient\()/g,
};
const key = String.raw`\s*(?:["'][~]+["']|[A-Z\d_]+_CONFIG|[\w.]*(?:(?:Producer|Consumer|Client|Streams|Sasl|Ssl|SerDe)Configs?|Serializer\w*)\.[A-Z\d_]+|MAX_IN_FLIGHT\w+)\s*`;
const write = String.raw`(?:(?:put|set|setProperty|SetKey|Set)\s*\(${key}|putIfAbsent\s*\(\s*[\w.]*SERIALIZER_CLASS_CONFIG),`;
/** The start of a map, a dictionary or a list of options, up to its opening bracket. */
const literal = pattern`(?:new\s+)?(?:java\.)?(?:util\.)?(?:(?:Properties|(?:Linked)?HashMap|(?:Immutable)?Map(?:\.of|\.ofEntries)?|(?:m|mutableM|hashM)apOf|dict|KafkaProducer|append|sarama\.NewConfig|kgo\.NewClient|rd_kafka_conf_new|ClientConfig::new|RdKafka.Conf)${types}\(|(?:(?:\w+\.)?ConfigMap|\[\]kgo\.Opt|(?:Producer|Client)Config(?:\(\))?)?\s*\{)`;
const member = pattern`${key}(?::|=>|->|to\b)|\w+\s*(?:=(?!=)|:)|kgo\.\w+\(|(?:Map\.)?entry\(${key},|(?:this\.)?${write}|this\[${key}\]`;
/** The uses of a variable that write a literal name or a field, and those that change nothing. */
const writeAfter = pattern`\s*(?:(?:\.|->)\s*${write}|\[${key}\]\s*=(?!=)|(?:\.[A-Z]\w*)+\s*=(?!=))`;
const readAfter = pattern`\s*(?:\.(?:get\w*|Validate|toString)\(|\[${key}\]|(?:\.[A-Z]\w*)+(?![\w(])|[!=]=)`;
const readBefore =
  /(?:(?:Consumer(?:Group|Factory)?|Admin(?:Client)?(?:\.create)?|print(?:ln)?|rd_kafka_conf_set_\w+)(?:<[^()]*>)?\()\s*$/;
const expressionEnd = /(?:\.\.\.|\.asJava|\s*\.create\(\)[^;]*)?(?:\s*(?:[,;)}]|$)|[ \t]*\n(?!\s*[-.|+?&]))/g;
/** Brokers before 0.11 have no idempotence, and Spring's factory can be changed after it was created. */
const unmodeledForm = /api_version\W+0, *(?:\d|10)\b|\.updateConfigs\(/;
/** Limits the work for a generated or hostile text. */
const expressionsMax = 200;

/** A few pasted lines may leave out the declaration of the settings and the producer, but a whole file may not. */
export const isExcerpt = (code: string): boolean => !/\b(?:class|def|func|fun|function|import)\b/.test(code);

class SettingsTracer {
  /** The parts of the code whose settings reach a producer. */
  readonly spans: Span[] = [];
  readonly doubts: Doubt[] = [];
  /** The positions at which a variable gets a second value. */
  readonly reassignments: number[] = [];
  readonly #code: string;
  readonly #variables = new Set<string>();
  /** The positions of the expressions that were followed, and of the variables that they were assigned to. */
  readonly #visited = new Set<number>();

  constructor(code: string) {
    this.#code = code;
  }

  follow(given: number): void {
    const start = given + this.#match(/\s*(?:\*\*|\.\.\.|&|\*)?/, given).length;
    if (this.#visited.has(start) || this.#match(/\)|(?:nil|null)\b/, start) !== '') return;
    this.#visited.add(start);
    const reject = (): void => this.#doubt(start, fromElsewhere, true);
    if (this.#visited.size > expressionsMax) return reject();
    const opening = this.#match(literal, start);
    const name = this.#match(/[\w$]+(?:\.[\w$]+)*/, start);
    let end = start + name.length;
    if (opening !== '') {
      end = this.followMembers(start + opening.length, ',', /Map\.of\b/.test(opening));
      for (let link; (link = this.#match(pattern`\s*\.(?:apply\s*\{|(?=${write})\w+\s*\()`, end)) !== '';)
        end = link.endsWith('{') ? this.followMembers(end + link.length, ';\n') : this.#close(end + link.length);
      this.spans.push({ start, end });
    } else if (this.#code[end] === '(') {
      if (!this.#followResult(name.replace(/^(?:this|self)\./, ''))) return reject();
      end = this.#close(end + 1);
    } else if (name === '' || !this.followVariable(name)) return reject();
    if (end < this.#code.length && this.#match(expressionEnd, end) === '') this.#doubt(end, fromElsewhere);
  }

  /** Follows the members that have no literal name, and returns the position after the closing bracket. */
  followMembers(start: number, separators: string, isAlternating = false): number {
    for (let [position, count] = [start, 0]; ; position += 1, count += 1) {
      const text = readExpression(this.#code, position, separators);
      const first = position + text.search(/\S|$/);
      const isNamed = isAlternating
        ? count % 2 === 1 || this.#match(pattern`${key},`, first) !== ''
        : this.#match(member, first) !== '';
      if (!isNamed && text.trim() !== '') this.follow(first);
      position += text.length;
      if (!separators.includes(this.#code[position] ?? ')')) return position + 1;
    }
  }

  /** Returns false if the text does not show where the variable's value comes from. */
  followVariable(path: string): boolean {
    const name = path.replace(/^(?:this|self)\./, '');
    if (this.#variables.has(name)) return true;
    this.#variables.add(name);
    const assignments = this.#listUses(name).flatMap((use) => {
      const operator = this.#match(/\s*(?::[^=\n(){}]{1,80})?:?=(?![=>])/, use.end);
      return operator === '' ? [] : { start: use.start, end: use.end + operator.length };
    });
    const values = assignments.filter(({ end }) => this.#match(/\s*(?:None|null|nil)\b/, end) === '');
    if (values[1] !== undefined) this.reassignments.push(values[1].start);
    for (const { start, end } of assignments) {
      this.#visited.add(start);
      this.follow(end);
    }
    const isWritten = this.#listUses(name).some(({ end }) => this.#match(writeAfter, end) !== '');
    // In `this.options = options`, the value is a parameter.
    const hasSource = assignments.some(({ end }) => this.#match(/\s*[\w$.]*/, end).trim() !== name);
    return hasSource || (isExcerpt(this.#code) && isWritten);
  }

  /** Checks every other use of the variables, because any call that receives one can change its settings. */
  checkUses(mayReturn: boolean, lastReadIndex: number): void {
    for (const { start, end } of [...this.#variables].flatMap((name) => this.#listUses(name))) {
      const before = this.#code.slice(Math.max(0, start - 80), start);
      const isSetInC = /rd_kafka_conf_set\(\s*$/.test(before) && this.#match(pattern`,${key},`, end) !== '';
      const isDeclaration = /(?:Properties|>|\*) ?$/.test(before) && this.#code[end] === ';';
      const written = this.#match(writeAfter, end);
      const isRead =
        readBefore.test(before) || this.#match(readAfter, end) !== '' || (mayReturn && /\breturn\s+$/.test(before));
      if (isSetInC || written !== '') {
        // A write after the constructor has no effect, unless it is in a function that returns the settings.
        const isInTime = start < lastReadIndex || [...this.#visited].some((index) => index > start);
        if (isInTime) this.spans.push({ start, end: end + (isSetInC ? 40 : written.length) });
      } else if (!this.#visited.has(start) && !isDeclaration && !isRead) {
        // A method or an index, as in `conf.update(extra)`, adds settings that may replace an unsafe default.
        const addsSettings = this.#match(/[.[]/, end) !== '';
        this.#doubt(start, 'uses the producer’s settings in a way that may change them', addsSettings);
      }
    }
  }

  /** Follows the values that a function of this text returns. Returns false if there are none. */
  #followResult(name: string): boolean {
    const heading = pattern`(?<![^\n])([ \t]*)[^\n=]{0,200}[ \t]${name.replaceAll(/[.$]/g, '\\$&')}\([^()]*\)[^;=()\n]*(?:\s*\{|:\n)`;
    const results = [...this.#code.matchAll(heading)].flatMap(({ index, 0: text, 1: indent = '' }) => {
      const start = index + text.length;
      const body = text.endsWith('{')
        ? readExpression(this.#code, start, '')
        : this.#match(pattern`(?:(?:${indent}[ \t].*)?\n)*`, start);
      return [...body.matchAll(/\breturn\b/g)].map((each) => start + each.index + each[0].length);
    });
    for (const start of results) this.follow(start);
    return results.length > 0;
  }

  #listUses(name: string): readonly Span[] {
    const uses = this.#code.matchAll(
      pattern`(?<![\w$]|[\w)]\.)(?:this\.|self\.)?${name.replaceAll(/[.$]/g, '\\$&')}\b`,
    );
    return [...uses].map(({ index, 0: text }) => ({ start: index, end: index + text.length }));
  }

  #close(start: number): number {
    return start + readExpression(this.#code, start, '').length + 1;
  }

  #match({ source }: RegExp, index: number): string {
    return Object.assign(new RegExp(source, 'y'), { lastIndex: index }).exec(this.#code)?.[0] ?? '';
  }

  #doubt(index: number, predicate: string, hidesDefaults = false): void {
    this.doubts.push(doubtAt(lineAt(this.#code, index), predicate, hidesDefaults));
  }
}

const anotherProducer = 'creates another producer or another set of settings';

const countOpenBraces = (code: string): number => code.split('{').length - code.split('}').length;

export type SettingsTrace = {
  readonly doubts: readonly Doubt[];
  readonly mixedDoubt?: Doubt | undefined;
  /** Whether the name at `index` is passed to a producer. */
  readonly reaches: (index: number) => boolean;
};

/** kafkajs also takes settings from its client, and two directly from the options of each send. */
function traceKafkaJsOptions(code: string, text: string): SettingsTrace['reaches'] {
  const [client = [], sends = []] = [/\bKafka\s*\(/g, /\.\s*send(?:Batch)?\s*\(/g].map((call) => {
    const tracer = new SettingsTracer(code);
    for (const { index, 0: found } of code.matchAll(call)) tracer.follow(index + found.length);
    return tracer.spans;
  });
  return (index) => {
    const contains = ({ start, end }: Span): boolean => start <= index && index < end;
    if (!/^["']?(?:acks|compression)\b/.test(text.slice(index, index + 20))) return client.some(contains);
    return sends.some((span) => contains(span) && countOpenBraces(code.slice(span.start, index)) === 1);
  };
}

/** `settings` holds the positions of the settings that were read, and `switches` those that turn idempotence on. */
export function traceSettings(
  library: ProducerLibrary,
  text: string,
  settings: readonly number[],
  switches: readonly number[],
): SettingsTrace {
  const code = maskStrings(text);
  const tracer = new SettingsTracer(code);
  const starts = [...code.matchAll(constructors[library])].map(({ index, 0: call }) => index + call.length);
  const doubt = (index: number, predicate: string, hidesDefaults = false): void =>
    void tracer.doubts.push(doubtAt(lineAt(code, index), predicate, hidesDefaults));
  for (const start of starts) {
    tracer.follow(start);
    // node-rdkafka takes the topic's settings as a second argument.
    const end = start + readExpression(code, start, ',').length;
    if (text.includes('node-rdkafka') && code[end] === ',') tracer.follow(end + 1);
  }
  // An excerpt without a constructor is followed from the variable, the literal or the list that has its first setting.
  const [first] = settings;
  const hasDefaults = code.includes('sarama.NewConfig(') && !code.includes('Consumer');
  // In franz-go, one kind of client both produces and consumes.
  const neverProduces = library === 'franz-go' && /kgo\.Consume|func main/.test(code) && !code.includes('Produce');
  if (first === undefined && (starts.length === 0 || neverProduces))
    tracer.doubts.push({ message: 'The text creates no producer of this library.', hidesDefaults: !hasDefaults });
  else if (starts.length === 0) {
    const before = code.slice(0, first);
    const receiver = /([\w$]+)(?:\s*(?:\.|->)\s*\w+\s*\(|\[)\s*$/.exec(before.slice(-200))?.[1];
    const field = /^([\w.]+?)\.(?:Producer|Net)\.|^(\w+)\.[A-Z][a-z]\w+ =/.exec(code.slice(first));
    const open = [...before.matchAll(pattern`(?:([\w$]+)\s*(?::[^=\n]+)?:?=|\breturn|^)\s*&?${literal.source}`)].at(-1);
    const variable = receiver ?? field?.[1] ?? field?.[2] ?? open?.[1];
    if (variable === undefined && open === undefined)
      tracer.spans.push({ start: 0, end: tracer.followMembers(0, ',') });
    else if (variable === undefined) tracer.follow((open?.index ?? 0) + (open?.[0].startsWith('return') ? 6 : 0));
    else if (!tracer.followVariable(variable)) doubt(first ?? 0, fromElsewhere);
  }
  // Returned settings can reach any code. That is accepted for another variable of the same name, and for an excerpt
  // that does not rely on the defaults.
  const isExplicit = /acks|idempoten/i.test(text);
  tracer.checkUses(starts.length > 0 ? tracer.reassignments.length > 0 : isExplicit, starts.at(-1) ?? Infinity);
  if (starts.length === 0 && !isExplicit && !isExcerpt(code))
    doubt(first ?? 0, 'has a setting that does not visibly reach a producer');
  const unmodeled = text.search(unmodeledForm);
  if (unmodeled >= 0) doubt(unmodeled, 'can change the settings in a way that is not judged');
  const reachesOtherwise = library === 'kafkajs' ? traceKafkaJsOptions(code, text) : () => false;
  const reaches = (index: number): boolean =>
    reachesOtherwise(index) || tracer.spans.some(({ start, end }) => start <= index && index < end);
  // A producer without settings is safe in Java and franz-go, so a second one cannot hide behind the first.
  if (library !== 'java' && library !== 'franz-go') {
    const second = starts[1] ?? (switches.length > 0 ? tracer.reassignments[0] : undefined);
    if (second !== undefined) doubt(second, anotherProducer);
    // Many objects have a member called `idempotent`, but kafkajs reads only the one directly in the producer's options.
    const isOption = (index: number): boolean =>
      starts.length > 0 &&
      tracer.spans.some(
        ({ start, end }) => start <= index && index < end && countOpenBraces(code.slice(start, index)) <= 1,
      );
    for (const index of switches)
      if (!(library === 'kafkajs' ? isOption : reaches)(index))
        doubt(index, 'has a setting that does not visibly reach the producer', true);
  }
  const other = starts[1] ?? tracer.reassignments[0];
  const mixedDoubt = other === undefined ? undefined : doubtAt(lineAt(code, other), anotherProducer);
  return { doubts: tracer.doubts, mixedDoubt, reaches };
}
