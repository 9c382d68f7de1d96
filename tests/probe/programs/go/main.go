// A typical franz-go service that reads orders and writes an invoice for each.
// Usage: service BOOTSTRAP before|after (commit before or after writing)
package main

import (
	"context"
	"log"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	client, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Args[1], ",")...),
		kgo.ConsumerGroup("billing"),
		kgo.ConsumeTopics("orders"),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.DisableAutoCommit(),
	)
	if err != nil {
		log.Fatal(err)
	}
	commits := os.Args[2]
	ctx := context.Background()
	commit := func() {
		if err := client.CommitUncommittedOffsets(ctx); err != nil {
			log.Print(err)
		}
	}
	for {
		orders := client.PollRecords(ctx, 20).Records()
		if len(orders) == 0 {
			continue
		}
		if commits == "before" {
			commit()
		}
		for _, order := range orders {
			time.Sleep(5 * time.Millisecond)
			invoice := &kgo.Record{Topic: "invoices", Key: order.Key, Value: append([]byte("invoice for "), order.Value...)}
			if err := client.ProduceSync(ctx, invoice).FirstErr(); err != nil {
				log.Fatal(err)
			}
		}
		if commits == "after" {
			commit()
		}
	}
}
