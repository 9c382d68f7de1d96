// Copies orders to a topic. The arguments are the bootstrap servers, the service's name and its variant.
package main

import (
	"context"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	name, variant := os.Args[2], os.Args[3]
	opts := []kgo.Opt{kgo.SeedBrokers(strings.Split(os.Args[1], ",")...), kgo.ConsumerGroup(name), kgo.ConsumeTopics("orders"), kgo.ProducerLinger(time.Second)}
	opts = append(opts, kgo.DisableAutoCommit())
	client, err := kgo.NewClient(opts...)
	if err != nil {
		log.Fatal(err)
	}
	ctx := context.Background()
	stopping, _ := signal.NotifyContext(ctx, syscall.SIGTERM)
	if variant == "abrupt" {
		signal.Reset(syscall.SIGTERM)
	}
	for stopping.Err() == nil {
		process(client.PollFetches(stopping), client, name, variant)
	}
	client.Flush(ctx)
	client.Close()
}

func process(fetches kgo.Fetches, client *kgo.Client, name, variant string) {
	ctx := context.Background()
	inputs := fetches.Records()
	if len(inputs) == 0 {
		return
	}
	var results []*kgo.Record
	for _, input := range inputs {
		results = append(results, &kgo.Record{Topic: name, Key: input.Key, Value: input.Value})
	}
	if variant == "fixed" {
		if err := client.ProduceSync(ctx, results...).FirstErr(); err != nil {
			log.Fatal(err)
		}
	} else {
		for _, result := range results {
			client.Produce(ctx, result, nil)
		}
	}
	err := client.CommitRecords(ctx, inputs...)
	if err != nil {
		log.Print(err)
	}
}
