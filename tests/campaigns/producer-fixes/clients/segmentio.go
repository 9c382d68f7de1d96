package main

import (
	"context"
	"os"
	"strings"

	"github.com/segmentio/kafka-go"
)

func main() {
	brokers, topic := strings.Split(os.Getenv("BOOTSTRAP"), ","), os.Getenv("TOPIC")
	writer := &kafka.Writer{
		Addr:     kafka.TCP(brokers...),
		Topic:    topic,
		Balancer: &kafka.Hash{},
		Async:    true,
		// SETTINGS
		Completion: func(messages []kafka.Message, err error) {
			for _, message := range messages {
				report(message.Value, err)
			}
		},
	}
	forEachRecord(func(key, value string) {
		if err := writer.WriteMessages(context.Background(), kafka.Message{Key: []byte(key), Value: []byte(value)}); err != nil {
			report(value, err)
		}
	})
	writer.Close()
}
