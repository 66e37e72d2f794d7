package witness_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// How old reads were is no mistake, and is measured.
func TestHowOldReadsWere(t *testing.T) {
	read := func(seconds int, text string, version int64) outcome.Check {
		l := tell(
			told{client: 1, op: "create", path: "/a", text: "x", zxid: 1}, told{client: 1, op: "set", path: "/a", text: "y", zxid: 2, version: 1}, told{client: 1, op: "set", path: "/a", text: "z", zxid: 3, version: 2},
			told{client: 2, op: "get", path: "/a", text: text, zxid: 1 + wire.Zxid(version), version: version})
		for i := range 3 {
			applied(l, history.Fact{Zxid: wire.Zxid(int64(i + 1)), Session: 1, Xid: int32(i + 1), Note: l.Ops[i].Name, At: at(i + 1)})
		}
		l.Ops[3].CallAt = at(seconds)
		return witness.New(witness.Config{Behind: time.Minute}).Check(l)
	}
	for name, c := range map[string]struct {
		check         outcome.Check
		behind, since int
	}{
		"the newest":                  {read(5, "z", 2), 0, 0},
		"one behind, for two seconds": {read(5, "y", 1), 1, 2000},
		"two behind":                  {read(5, "x", 0), 2, 3000},
		"asked for before the last":   {read(2, "x", 0), 1, 0},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, outcome.Pass, c.check.Verdict, "%v", c.check.Findings)
			for what, value := range map[string]int{witness.ChangesBehind: c.behind, witness.MillisBehind: c.since} {
				want := outcome.Spread{}
				want.Add(value)
				require.Equal(t, want, c.check.Measured[what], what)
			}
		})
	}
}
