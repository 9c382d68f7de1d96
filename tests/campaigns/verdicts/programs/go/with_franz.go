package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func connect(options ...kgo.Opt) *kgo.Client {
	// KafkaJS and aiokafka cannot read Snappy, the default of franz-go, without further packages.
	options = append(options, kgo.SeedBrokers(brokers...), kgo.ProducerBatchCompression(kgo.NoCompression()))
	return must(kgo.NewClient(options...))
}

func source(input *kgo.Record) string {
	return position(input.Partition, input.Offset)
}

// relay writes the results of each batch, and then commits it. The function convert returns nil to skip an input.
func relay(running context.Context, topic string, convert func(*kgo.Record) *kgo.Record) {
	client := connect(kgo.ConsumeTopics(topic), kgo.ConsumerGroup(name), kgo.DisableAutoCommit())
	defer client.Close()
	for running.Err() == nil {
		inputs := client.PollFetches(running).Records()
		var results []*kgo.Record
		for _, input := range inputs {
			if result := convert(input); result != nil {
				results = append(results, result)
			}
		}
		check(client.ProduceSync(background, results...).FirstErr())
		if err := client.CommitRecords(background, inputs...); err != nil {
			// A later commit covers these inputs, or they are delivered again.
			note("commit-failed", err)
		}
	}
}

func largeOrders(running context.Context) {
	relay(running, "orders", func(input *kgo.Record) *kgo.Record {
		placed := parse(input.Value)
		if placed.Amount < 60 {
			return nil
		}
		return &kgo.Record{Topic: "large-orders", Key: input.Key, Value: encode("order", placed.ID, source(input))}
	})
}

func pricing(running context.Context) {
	relay(running, "price-requests", func(input *kgo.Record) *kgo.Record {
		id := parse(input.Value).ID
		return &kgo.Record{
			Topic:   "price-replies",
			Headers: []kgo.RecordHeader{{Key: "correlation-id", Value: []byte(id)}},
			Value:   encode("request", id, source(input)),
		}
	})
}

func ticker(running context.Context) {
	// The pause represents the loading of reference data.
	wait(running, time.Second)
	// Defect: it keeps no position, so every start is at the end of the log.
	client := connect(kgo.ConsumeTopics("orders"), kgo.ConsumeStartOffset(kgo.NewOffset().AtEnd()))
	defer client.Close()
	for running.Err() == nil {
		var results []*kgo.Record
		for input := range client.PollFetches(running).RecordsAll() {
			value := encode("order", parse(input.Value).ID, source(input))
			results = append(results, &kgo.Record{Topic: "ticks", Key: input.Key, Value: value})
		}
		check(client.ProduceSync(background, results...).FirstErr())
	}
}

func points(running context.Context) {
	// Defect: the automatic commits include the inputs of the sums that are only in memory.
	client := connect(kgo.ConsumeTopics("purchases"), kgo.ConsumerGroup(name), kgo.AutoCommitInterval(time.Second))
	defer client.Close()
	for running.Err() == nil {
		sums, sources := map[string]int{}, map[string][]string{}
		window, cancel := context.WithTimeout(running, 4*time.Second)
		for window.Err() == nil {
			for input := range client.PollFetches(window).RecordsAll() {
				purchase := parse(input.Value)
				sums[purchase.Customer] += purchase.Amount
				sources[purchase.Customer] = append(sources[purchase.Customer], source(input))
			}
		}
		cancel()
		for customer, sum := range sums {
			result := &kgo.Record{Topic: "points", Key: []byte(customer), Value: encode("points", sum, sources[customer]...)}
			client.Produce(background, result, func(_ *kgo.Record, err error) {
				check(err)
				for _, each := range sources[customer] {
					note("done", each)
				}
			})
		}
	}
	check(client.Flush(background))
}

// outbox accepts ten entries per second into an append-only file, and relays them to the topic. A second file has the
// number of entries that count as sent.
func outbox(running context.Context, topic string, waitsForAcks bool) {
	client := connect(kgo.ProducerLinger(500 * time.Millisecond))
	defer client.Close()
	rows, cursor := openForAppend(name+".rows"), name+".sent"
	accepted := strings.Fields(string(must(os.ReadFile(rows.Name()))))
	// Before the first send, the file is missing and the number is zero.
	saved, _ := os.ReadFile(cursor)
	sent, _ := strconv.Atoi(string(saved))
	unsent := make(chan string, len(accepted)+100_000)
	for _, id := range accepted[sent:] {
		unsent <- id
	}
	go func() {
		defer close(unsent)
		for wait(running, 100*time.Millisecond) {
			id := newOrder().ID
			must(fmt.Fprintln(rows, id))
			unsent <- id
		}
	}()
	for first := range unsent {
		batch := []string{first}
		for len(unsent) > 0 {
			batch = append(batch, <-unsent)
		}
		for _, id := range batch {
			record := &kgo.Record{Topic: topic, Key: []byte(id), Value: must(json.Marshal(map[string]string{"id": id}))}
			client.Produce(background, record, func(_ *kgo.Record, err error) { check(err) })
		}
		// Defect of hasty-outbox: without this wait, the entries count as sent while they are only in the producer.
		if waitsForAcks {
			check(client.Flush(background))
		}
		sent += len(batch)
		check(os.WriteFile(cursor+".new", []byte(strconv.Itoa(sent)), 0o644))
		check(os.Rename(cursor+".new", cursor))
	}
	check(client.Flush(background))
}
