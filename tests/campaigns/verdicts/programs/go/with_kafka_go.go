package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/segmentio/kafka-go"
)

const orderPartitions = 3

func newReader(config kafka.ReaderConfig) *kafka.Reader {
	config.Brokers, config.Topic, config.MaxWait = brokers, "orders", 500*time.Millisecond
	return kafka.NewReader(config)
}

func newWriter(topic string) *kafka.Writer {
	return &kafka.Writer{
		Addr: kafka.TCP(brokers...), Topic: topic, Balancer: &kafka.Hash{}, RequiredAcks: kafka.RequireAll, BatchSize: 1,
	}
}

// forward returns once the result of the input is acknowledged.
func forward(writer *kafka.Writer, input kafka.Message) {
	value := encode("order", parse(input.Value).ID, position(input.Partition, input.Offset))
	for {
		err := writer.WriteMessages(background, kafka.Message{Key: input.Key, Value: value})
		if err == nil {
			return
		}
		note("send-retried", err)
		time.Sleep(200 * time.Millisecond)
	}
}

// each handles the inputs that next returns until SIGTERM.
func each(running context.Context, next func(context.Context) (kafka.Message, error), handle func(kafka.Message)) {
	for running.Err() == nil {
		if input, err := next(running); err == nil {
			handle(input)
		} else if wait(running, 200*time.Millisecond) {
			note("read-failed", err)
		}
	}
}

func commit(reader *kafka.Reader, input kafka.Message) {
	if err := reader.CommitMessages(background, input); err != nil {
		// A later commit covers this input, or it is delivered again.
		note("commit-failed", err)
	}
}

func freshAlerts(running context.Context) {
	reader, writer := newReader(kafka.ReaderConfig{GroupID: name, CommitInterval: time.Second}), newWriter("alerts")
	defer reader.Close()
	each(running, reader.FetchMessage, func(input kafka.Message) {
		if time.Since(input.Time) > 3*time.Second {
			note("skip", position(input.Partition, input.Offset))
		} else {
			forward(writer, input)
		}
		commit(reader, input)
	})
}

func fraud(running context.Context) {
	reader, writer := newReader(kafka.ReaderConfig{GroupID: name}), newWriter("suspects")
	defer reader.Close()
	// Defect: ReadMessage commits the input before it returns it.
	each(running, reader.ReadMessage, func(input kafka.Message) {
		if parse(input.Value).Amount >= 60 {
			time.Sleep(80 * time.Millisecond)
			forward(writer, input)
		}
	})
}

func appendRow(rows *os.File, input kafka.Message) {
	must(fmt.Fprintln(rows, parse(input.Value).ID, position(input.Partition, input.Offset)))
}

func charger(running context.Context) {
	reader := newReader(kafka.ReaderConfig{GroupID: name, CommitInterval: time.Second})
	defer reader.Close()
	charges := openForAppend(name + ".rows")
	each(running, reader.FetchMessage, func(input kafka.Message) {
		// Defect: it does not check whether the order has been charged already.
		appendRow(charges, input)
		commit(reader, input)
	})
}

func indexer(running context.Context) {
	index := openForAppend(name + ".rows")
	var next [orderPartitions]int64
	for row := range strings.Lines(string(must(os.ReadFile(index.Name())))) {
		var id string
		var partition, offset int64
		must(fmt.Sscanf(row, "%s %d:%d", &id, &partition, &offset))
		next[partition] = offset + 1
	}
	var readers sync.WaitGroup
	for partition, offset := range next {
		readers.Go(func() {
			reader := newReader(kafka.ReaderConfig{Partition: partition})
			defer reader.Close()
			check(reader.SetOffset(offset))
			each(running, reader.FetchMessage, func(input kafka.Message) { appendRow(index, input) })
		})
	}
	readers.Wait()
}
