package main

import (
	"context"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	brokers, topic := strings.Split(os.Getenv("BOOTSTRAP"), ","), os.Getenv("TOPIC")
	client, err := kgo.NewClient(
		kgo.SeedBrokers(brokers...),
		// The kafkajs consumer cannot read the default codec, which is Snappy.
		kgo.ProducerBatchCompression(kgo.NoCompression()),
	// SETTINGS
	)
	if err != nil {
		panic(err)
	}
	forEachRecord(func(key, value string) {
		record := &kgo.Record{Topic: topic, Key: []byte(key), Value: []byte(value)}
		client.Produce(context.Background(), record, func(_ *kgo.Record, err error) { report(value, err) })
	})
	client.Flush(context.Background())
}
