// The services on franz-go and kafka-go, the traffic, and the reader for the audit. The first argument selects one.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"
)

var (
	name    = os.Args[1]
	brokers = strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	logFile = openForAppend(name + ".log")
	// Work that has begun uses this context, so that SIGTERM does not interrupt it.
	background = context.Background()
)

type order struct {
	ID       string `json:"id"`
	Customer string `json:"customer"`
	Amount   int    `json:"amount"`
}

func main() {
	programs := map[string]func(context.Context){
		"traffic":      traffic,
		"dump":         dump,
		"large-orders": largeOrders,
		"pricing":      pricing,
		"ticker":       ticker,
		"points":       points,
		"outbox":       func(running context.Context) { outbox(running, "signups", true) },
		"hasty-outbox": func(running context.Context) { outbox(running, "bookings", false) },
		"fresh-alerts": freshAlerts,
		"indexer":      indexer,
		"charger":      charger,
		"fraud":        fraud,
	}
	running, stop := signal.NotifyContext(background, syscall.SIGTERM)
	defer stop()
	note("start", os.Getpid())
	programs[name](running)
	note("stop", "")
}

func note(event string, detail any) {
	must(fmt.Fprintln(logFile, time.Now().UnixMilli(), event, detail))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func openForAppend(path string) *os.File {
	return must(os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644))
}

func parse(value []byte) (parsed order) {
	check(json.Unmarshal(value, &parsed))
	return parsed
}

func position[P int | int32](partition P, offset int64) string {
	return fmt.Sprintf("%d:%d", partition, offset)
}

// encode returns a result. Its field "from" has the positions of its inputs, which only the audit uses.
func encode(field string, value any, sources ...string) []byte {
	return must(json.Marshal(map[string]any{field: value, "from": sources}))
}

// wait pauses for the duration, and reports whether the program is still running afterwards.
func wait(running context.Context, duration time.Duration) bool {
	select {
	case <-running.Done():
		return false
	case <-time.After(duration):
		return true
	}
}
