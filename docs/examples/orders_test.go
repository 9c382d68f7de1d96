// Example for Go with franz-go. The cluster stops when its stdin closes, even if the test binary is killed.
package orders

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

var cluster struct{ Bootstrap string }

func TestMain(m *testing.M) {
	up := exec.Command("highwater", "up", "--json", "--ephemeral", "--port", "0", "--with-stdin", "--topic", "orders:3")
	stdin, _ := up.StdinPipe()
	stdout, _ := up.StdoutPipe()
	if err := up.Start(); err != nil {
		panic(err)
	}
	if err := json.NewDecoder(stdout).Decode(&cluster); err != nil {
		panic(err)
	}
	code := m.Run()
	stdin.Close()
	up.Wait()
	os.Exit(code)
}

func TestOrders(t *testing.T) {
	client, err := kgo.NewClient(kgo.SeedBrokers(strings.Split(cluster.Bootstrap, ",")...), kgo.ConsumeTopics("orders"))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	record := &kgo.Record{Topic: "orders", Value: []byte("first")}
	if err := client.ProduceSync(context.Background(), record).FirstErr(); err != nil {
		t.Fatal(err)
	}
	if records := client.PollFetches(context.Background()).Records(); string(records[0].Value) != "first" {
		t.Fatal("another record")
	}
}
