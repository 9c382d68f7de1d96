package main

import (
	"os"
	"strings"
	"sync"

	"github.com/IBM/sarama"
)

func main() {
	brokers, topic := strings.Split(os.Getenv("BOOTSTRAP"), ","), os.Getenv("TOPIC")
	config := sarama.NewConfig()
	config.Producer.Return.Successes = true
	// SETTINGS
	producer, err := sarama.NewAsyncProducer(brokers, config)
	if err != nil {
		panic(err)
	}
	var readers sync.WaitGroup
	readers.Go(func() {
		for failure := range producer.Errors() {
			report(failure.Msg.Value, failure.Err)
		}
	})
	readers.Go(func() {
		for message := range producer.Successes() {
			report(message.Value, nil)
		}
	})
	forEachRecord(func(key, value string) {
		producer.Input() <- &sarama.ProducerMessage{Topic: topic, Key: sarama.StringEncoder(key), Value: sarama.StringEncoder(value)}
	})
	producer.AsyncClose()
	readers.Wait()
}
