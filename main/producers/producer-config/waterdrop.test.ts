import { expect, test } from 'vitest';
import { checkProducerConfig } from './producer-config.ts';

test('the literal settings of a WaterDrop producer are judged', () => {
  const text = `EVENTS = WaterDrop::Producer.new do |settings|
  settings.kafka = {
    'bootstrap.servers': 'localhost:9092',
    'request.required.acks': 1
  }
end
`;
  expect(checkProducerConfig({ text, library: 'librdkafka' }).verdict).toBe('unsafe');
});
