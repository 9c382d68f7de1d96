// Constraints between broker settings, from Kafka's KafkaConfig.validateValues.

const bytesPerCleanerMin = 1024 * 1024;

/**
 * Checks the constraints between broker settings. Returns Kafka's error message for the first violation, or null if
 * there is none. The `number` callback returns the value of the named setting.
 */
export function findBrokerSettingsConflict(number: (name: string) => number): string | null {
  const [buffer, cleaners] = [number('log.cleaner.dedupe.buffer.size'), number('log.cleaner.threads')];
  const fetchWaitMs = number('replica.fetch.wait.max.ms');
  const [queuedBytesMax, requestBytesMax] = [number('queued.max.request.bytes'), number('socket.request.max.bytes')];
  const [idleMsMax, delayMs] = [number('connections.max.idle.ms'), number('connection.failed.authentication.delay.ms')];
  const broken = [
    Math.floor(buffer / cleaners) <= bytesPerCleanerMin &&
      'log.cleaner.dedupe.buffer.size must be at least 1MB per cleaner thread.',
    fetchWaitMs > number('replica.socket.timeout.ms') &&
      'replica.socket.timeout.ms should always be at least replica.fetch.wait.max.ms to prevent unnecessary socket timeouts',
    fetchWaitMs > number('replica.lag.time.max.ms') &&
      'replica.fetch.wait.max.ms should always be less than or equal to replica.lag.time.max.ms to prevent frequent changes in ISR',
    queuedBytesMax > 0 &&
      queuedBytesMax < requestBytesMax &&
      'queued.max.request.bytes must be larger or equal to socket.request.max.bytes',
    idleMsMax >= 0 &&
      delayMs >= idleMsMax &&
      `connection.failed.authentication.delay.ms=${delayMs} should always be less than connections.max.idle.ms=${idleMsMax} to prevent failed authentication responses from timing out`,
  ].find((each) => each !== false);
  return broken === undefined ? null : `requirement failed: ${broken}`;
}
