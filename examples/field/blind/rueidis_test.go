//go:build zoobreak_exact

package blind

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rueian/rueidis"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/zootest"
)

var returns = zootest.Promise{ID: "returns", Quote: "Each call returns, with a reply or an error.", Class: outcome.Bug}

func TestRueidis(t *testing.T) {
	zootest.HuntCluster(t, zootest.Cluster{
		Servers: []zootest.Role{{Name: "redis", Count: 1, Command: &zootest.Command{Args: []string{"redis-server", "--protected-mode", "no", "--save", ""}}}},
		Clients: []zootest.Role{{Name: "cache", Count: 1, Run: useCache}},
		Settle:  2 * time.Minute,
	}, zootest.Judge(returns.Checker()), zootest.Expect("returns"))
}

// useCache shares one connection, with the smallest recommended buffer of 256 commands, among 400 goroutines.
func useCache(p *zootest.Process) {
	client, err := rueidis.NewClient(rueidis.ClientOption{InitAddress: []string{"redis1:6379"}, RingScaleEachConn: 8, PipelineMultiplex: -1})
	if err != nil {
		return
	}
	var callers atomic.Int32
	for i := range 400 {
		callers.Add(1)
		go func() {
			defer callers.Add(-1)
			for key := fmt.Sprint("key", i); p.Running(); time.Sleep(time.Second) {
				client.Do(context.Background(), client.B().Set().Key(key).Value("value").Build())
				client.DoCache(context.Background(), client.B().Get().Key(key).Cache(), time.Minute)
			}
		}()
	}
	<-p.Context().Done()
	for start := time.Now(); callers.Load() > 0; time.Sleep(time.Second) {
		if time.Since(start) > time.Minute {
			returns.Looked(p, fmt.Sprintf("%d calls have not returned a minute after the faults", callers.Load()))
			return
		}
	}
	returns.Looked(p, "")
	client.Close()
}
