//go:build linux

package main_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
)

func TestWhatAPythonServiceDeclaresIsCheckedUntilTheEnd(t *testing.T) {
	t.Parallel()
	const (
		cut  = `{"kind":"cut","who":"client 1","at":"4s","for":"3s"}`
		plan = `{"version":1,"scenario":"program","seed":"1","servers":3,"clients":2,"duration":"10s","session_timeout":"4s",` +
			`"follow_sessions":true,"await_progress":true,"faults":[%s],"ops":[],"engine":%d}`
	)
	for _, c := range []struct{ mistake, fault, says string }{
		{"ceases", cut, "no such call has followed"},
		{"hangs", cut, "has not returned by"},
		{"returns", cut, "gave up its view of /a"},
		{"starves", "", "undisturbed turns took at most"},
		{"nests", "", "its inner release was at"},
		{"is_refused", cut, "ZooKeeper answered its create with node exists"},
		{"recovers", cut, ""},
	} {
		t.Run(c.mistake, func(t *testing.T) {
			t.Parallel()
			l := enterLibrary(t, []string{"/usr/lib/python3/dist-packages/kazoo"}, "python3", "-c", contents(t, "testdata/silent_service.py"), c.mistake)
			if l == nil {
				return
			}
			require.NoError(t, os.WriteFile(filepath.Join(l.dir, "p.json"), fmt.Appendf(nil, plan, c.fault, engine.Latest), 0o666))
			r := l.zoobreak("replay", "p.json")
			if c.says == "" {
				assert.Zero(t, r.code, r.out+r.err)
			} else {
				assert.Equal(t, 1, r.code)
				assert.Contains(t, r.out+r.err, c.says)
			}
		})
	}
}
