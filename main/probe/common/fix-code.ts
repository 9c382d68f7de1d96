// The code of the table of advice. `npm run campaign -- restart-fixes` runs each line against its defect, and a test
// requires every line to be in a program of that campaign.

export type FixLines = { readonly title: string; readonly lines: readonly string[] };

/** `software` is the name that the library reports. Spring reports that of the Java client. */
export const codeLibraries = {
  java: { title: 'Java', software: 'apache-kafka-java' },
  spring: { title: 'Spring Boot', software: 'apache-kafka-java' },
  python: { title: 'confluent-kafka for Python', software: 'confluent-kafka-python' },
  kafkajs: { title: 'KafkaJS', software: 'kafkajs' },
  'franz-go': { title: 'franz-go', software: 'kgo' },
} as const;

export type CodeByLibrary = Readonly<Partial<Record<keyof typeof codeLibraries, readonly string[]>>>;

export const commitOrderCode: CodeByLibrary = {
  java: [
    'config.put("enable.auto.commit", false);',
    '// For each record:',
    'sends.add(producer.send(result));',
    '// After the records of each poll:',
    'producer.flush();',
    'for (var send : sends) send.get();',
    'consumer.commitSync();',
  ],
  spring: ['// In the listener:', 'kafkaTemplate.send(topic, key, result).get();'],
  python: [
    "config['enable.auto.commit'] = False",
    '# For each message:',
    'producer.produce(name, message.value(), message.key(), on_delivery=lambda error, _: errors.append(error))',
    '# After each batch:',
    'producer.flush()',
    'if any(errors): raise RuntimeError(errors)',
    'consumer.commit(asynchronous=False)',
  ],
  kafkajs: [
    '// In eachMessage, before it returns and before any call of commitOffsets:',
    'await producer.send({ topic, messages });',
  ],
  'franz-go': [
    'opts = append(opts, kgo.DisableAutoCommit())',
    '// After each poll:',
    'if err := client.ProduceSync(ctx, results...).FirstErr(); err != nil {',
    '  log.Fatal(err)',
    '}',
    'err := client.CommitRecords(ctx, inputs...)',
  ],
};

export const shutdownCode: CodeByLibrary = {
  java: [
    'var stopping = new AtomicBoolean();',
    'var closed = new CompletableFuture<Void>();',
    'Runtime.getRuntime().addShutdownHook(new Thread(() -> { stopping.set(true); closed.join(); }));',
    '// Leave out the producer if the service has none.',
    'try (consumer; producer) {',
    '  while (!stopping.get()) {',
    '    // Poll and process.',
    '  }',
    '} finally { closed.complete(null); }',
  ],
  spring: [
    '// Keep this default, and do the work in the listener and not on another thread.',
    'application.setRegisterShutdownHook(true);',
  ],
  python: [
    'stopping = threading.Event()',
    'signal.signal(signal.SIGTERM, lambda *_: stopping.set())',
    'while not stopping.is_set():',
    '    process_batch()',
    '# Leave out the next line if the service has no producer.',
    'producer.flush()',
    'consumer.close()',
  ],
  kafkajs: [
    '// Keep the promises of any work that eachMessage leaves running in this set.',
    'const pending = new Set();',
    "process.once('SIGTERM', async () => {",
    '  await consumer.stop();',
    '  await Promise.all(pending);',
    '  await consumer.disconnect();',
    '  // Leave out the next line if the service has no producer.',
    '  await producer.disconnect();',
    '  // A timer or an open connection would keep the process running.',
    '  process.exit(0);',
    '});',
  ],
  'franz-go': [
    'stopping, _ := signal.NotifyContext(ctx, syscall.SIGTERM)',
    'for stopping.Err() == nil {',
    '  // Call client.PollFetches(stopping), and process the records.',
    '}',
    'client.Flush(ctx)',
    'client.Close()',
  ],
};

/** The statements are the same in PostgreSQL and SQLite. */
export const idempotentWriteCode: FixLines = {
  title: 'SQL',
  lines: [
    'CREATE TABLE handled (id text PRIMARY KEY);',
    '-- For each input, in the same transaction as its effect:',
    'INSERT INTO handled (id) VALUES ($1) ON CONFLICT DO NOTHING;',
    '-- Apply the effect only if that inserted a row. Give an API the id as its idempotency key.',
  ],
};
