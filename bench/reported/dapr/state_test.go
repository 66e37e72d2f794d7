package dapr_test

import (
	"strings"
	"testing"
	"time"

	"github.com/dapr/components-contrib/metadata"
	"github.com/dapr/components-contrib/state"
	"github.com/dapr/components-contrib/state/zookeeper"
	"github.com/dapr/kit/logger"

	"github.com/zoobreak/zoobreak/zootest"
)

// Each client saves a key of its own, and reads it back.
// The store dials by itself, and its logger comes from a package-level registry.
func TestSaveAndRead(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		store := zookeeper.NewZookeeperStateStore(logger.NewLogger("state"))
		properties := map[string]string{"servers": strings.Join(p.Servers(), ","), "sessionTimeout": "4s", "keyPrefixPath": "/"}
		if err := store.Init(p.Context(), state.Metadata{Base: metadata.Base{Properties: properties}}); err != nil {
			t.Error(err)
			return
		}
		for ; p.Running(); time.Sleep(time.Second) {
			value := time.Now().String()
			save := func() error { return store.Set(p.Context(), &state.SetRequest{Key: p.Host(), Value: []byte(value)}) }
			if p.Attempt("save", save) != nil {
				continue
			}
			if got, err := store.Get(p.Context(), &state.GetRequest{Key: p.Host()}); err == nil && len(got.Data) == 0 {
				t.Error("a saved key is missing")
			}
		}
	}, zootest.Setting("processes", "true"))
}
