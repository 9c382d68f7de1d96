package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	mathrand "math/rand/v2"
	"os"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

func newOrder() order {
	return order{rand.Text(), fmt.Sprint("customer-", mathrand.N(12)), 1 + mathrand.N(100)}
}

// traffic writes to the topics that its arguments name. Each gets ten inputs per second, except that "returns" gets one
// in five seconds. Only the keys of "purchases" repeat.
func traffic(running context.Context) {
	client := connect()
	defer client.Close()
	write := func(topic, key string, value order) {
		if slices.Contains(os.Args[2:], topic) {
			record := &kgo.Record{Topic: topic, Key: []byte(key), Value: must(json.Marshal(value))}
			client.Produce(background, record, func(_ *kgo.Record, err error) { check(err) })
		}
	}
	for tick := 0; wait(running, 100*time.Millisecond); tick++ {
		placed, payment, purchase, old := newOrder(), newOrder(), newOrder(), newOrder()
		write("orders", placed.ID, placed)
		write("payments", placed.ID, payment)
		write("purchases", purchase.Customer, purchase)
		write("old-orders", old.ID, old)
		if tick%50 == 0 {
			returned := newOrder()
			write("returns", returned.ID, returned)
		}
	}
	check(client.Flush(background))
}

// dump saves all records of the topics that its arguments name in records.jsonl.
func dump(running context.Context) {
	topics := os.Args[2:]
	client := connect(kgo.ConsumeTopics(topics...))
	defer client.Close()
	running, cancel := context.WithTimeout(running, 2*time.Minute)
	defer cancel()
	ends, err := kadm.NewClient(client).ListEndOffsets(running, topics...)
	for (err != nil || ends.Error() != nil) && wait(running, time.Second) {
		ends, err = kadm.NewClient(client).ListEndOffsets(running, topics...)
	}
	// No service uses transactions or compaction, so every offset has a record.
	var remaining int64
	ends.Each(func(end kadm.ListedOffset) { remaining += end.Offset })
	output := json.NewEncoder(must(os.Create("records.jsonl")))
	for remaining > 0 && running.Err() == nil {
		for record := range client.PollFetches(running).RecordsAll() {
			remaining--
			check(output.Encode(map[string]any{
				"topic": record.Topic, "partition": record.Partition, "offset": record.Offset,
				"timestamp": record.Timestamp.UnixMilli(), "value": string(record.Value),
			}))
		}
	}
	check(running.Err())
}
