// Decodes the metrics that clients push (KIP-714): an OpenTelemetry MetricsData message
// (opentelemetry/proto/metrics/v1). Reads sums and gauges, which are what Kafka's clients send, and skips histograms
// and summaries. Malformed input throws MalformedProtobufError.

import { MalformedProtobufError, readProtobufFields, type ProtobufField } from './protobuf-reader.ts';

export type MetricAttributes = Readonly<Record<string, string>>;

export type MetricPoint = {
  /** The dotted metric name, such as `org.apache.kafka.producer.record.send.total`. */
  readonly name: string;
  readonly kind: 'gauge' | 'sum';
  /** Whether the sum never decreases. Always false for gauges. */
  readonly isMonotonic: boolean;
  /** Whether the value is the increase since the last push. Always false for gauges. */
  readonly isDelta: boolean;
  /** The resource's attributes merged with the data point's. */
  readonly attributes: MetricAttributes;
  readonly value: number;
};

const deltaTemporality = 1n;

export function decodeMetricsData(bytes: Buffer): MetricPoint[] {
  const points: MetricPoint[] = [];
  for (const resourceMetrics of readMessageFields(bytes, 1)) {
    const attributes = Object.fromEntries(
      readMessageFields(resourceMetrics, 1).flatMap((resource) => readMessageFields(resource, 1).map(keyValue)),
    );
    for (const scopeMetrics of readMessageFields(resourceMetrics, 2)) {
      for (const metric of readMessageFields(scopeMetrics, 2)) readMetric(metric, attributes, points);
    }
  }
  return points;
}

function readMetric(metric: Buffer, resource: MetricAttributes, points: MetricPoint[]): void {
  const name = readMessageFields(metric, 1).at(-1)?.toString('utf8') ?? '';
  for (const gauge of readMessageFields(metric, 5)) {
    for (const point of readMessageFields(gauge, 1)) {
      points.push({ name, kind: 'gauge', isMonotonic: false, isDelta: false, ...readPoint(point, resource) });
    }
  }
  for (const sum of readMessageFields(metric, 7)) {
    const isDelta = readVarintField(sum, 2) === deltaTemporality;
    const isMonotonic = readVarintField(sum, 3) === 1n;
    for (const point of readMessageFields(sum, 1)) {
      points.push({ name, kind: 'sum', isMonotonic, isDelta, ...readPoint(point, resource) });
    }
  }
}

function readPoint(
  point: Buffer,
  resource: MetricAttributes,
): { readonly attributes: MetricAttributes; readonly value: number } {
  const attributes: Record<string, string> = { ...resource };
  let value = 0;
  for (const field of readProtobufFields(point)) {
    if (field.number === 7) {
      const [key, text] = keyValue(requireBytes(field));
      attributes[key] = text;
    } else if (field.wire === 'fixed64' && field.number === 4) value = field.bytes.readDoubleLE(0);
    else if (field.wire === 'fixed64' && field.number === 6) value = Number(field.bytes.readBigInt64LE(0));
  }
  return { attributes, value };
}

function keyValue(message: Buffer): [key: string, value: string] {
  const key = readMessageFields(message, 1).at(-1)?.toString('utf8') ?? '';
  const value = readMessageFields(message, 2).at(-1);
  return [key, value === undefined ? '' : anyValue(value)];
}

/** Converts an OTLP AnyValue to label text. Arrays, maps and bytes become an empty string. */
function anyValue(message: Buffer): string {
  for (const field of readProtobufFields(message)) {
    if (field.number === 1 && field.wire === 'bytes') return field.bytes.toString('utf8');
    if (field.number === 2 && field.wire === 'varint') return String(field.value === 1n);
    if (field.number === 3 && field.wire === 'varint') return String(BigInt.asIntN(64, field.value));
    if (field.number === 4 && field.wire === 'fixed64') return String(field.bytes.readDoubleLE(0));
  }
  return '';
}

function readMessageFields(message: Buffer, wanted: number): Buffer[] {
  const found: Buffer[] = [];
  for (const field of readProtobufFields(message)) if (field.number === wanted) found.push(requireBytes(field));
  return found;
}

function readVarintField(message: Buffer, wanted: number): bigint | null {
  let found: bigint | null = null;
  for (const field of readProtobufFields(message)) {
    if (field.number === wanted && field.wire === 'varint') found = field.value;
  }
  return found;
}

function requireBytes(field: ProtobufField): Buffer {
  if (field.wire !== 'bytes') throw new MalformedProtobufError(`field ${field.number} should be a message or text`);
  return field.bytes;
}
