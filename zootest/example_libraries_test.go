package zootest_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/zootest"
	"github.com/zoobreak/zoobreak/zootest/zoorapid"
)

// A Porcupine model of a counter finds that two clients get the same result: Set does not check the version that Get returned.
func ExampleLinearizable() {
	type add struct{ n int }
	counter := porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, input, output any) (bool, any) {
			sum := state.(int) + input.(add).n
			return output == nil || output == sum, sum // nil: the outcome is unknown
		},
	}
	goTest(func(t *testing.T) {
		zootest.Hunt(t, zootest.World{Clients: 2}, func(p *zootest.Process) {
			conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
			if err != nil {
				return
			}
			defer conn.Close()
			conn.Create("/tally", nil, 0, zk.WorldACL(zk.PermAll))
			for range 5 {
				zootest.Record(p, add{1}, func() (int, error) {
					tally, _, err := conn.Get("/tally")
					if err == nil {
						_, err = conn.Set("/tally", append(tally, '|'), -1)
					}
					return len(tally) + 1, err
				})
			}
		}, zootest.Linearizable[add, int](counter))
	})
	// Output: fails: model-linearizable [bug]
}

// A generator of rapid gives each client its operations. The failure shrinks to the two that claim one seat.
func Example_rapid() {
	type claim struct{ row, seat int }
	claims := rapid.Custom(func(t *rapid.T) claim {
		return claim{rapid.IntRange(1, 2).Draw(t, "row"), rapid.IntRange(1, 3).Draw(t, "seat")}
	})
	goTest(func(t *testing.T) {
		zootest.Hunt(t, zootest.World{Clients: 2}, func(p *zootest.Process) {
			conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
			if err != nil {
				return
			}
			defer conn.Close()
			for c := range zoorapid.Planned[claim](p) {
				_, err := conn.Create(fmt.Sprintf("/seat-%d-%d", c.row, c.seat), nil, 0, zk.WorldACL(zk.PermAll))
				if err == zk.ErrNodeExists {
					t.Errorf("%+v is taken", c)
				}
			}
		}, zoorapid.Operations(rapid.SliceOfN(claims, 4, 8)))
	})
	// Output: fails: test-failed [bug]
}

// The assertions of testify work inside a program. The finding has the line, the message and the diff.
func Example_testify() {
	goTest(func(t *testing.T) {
		zootest.Hunt(t, zootest.World{Clients: 2}, func(p *zootest.Process) {
			conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
			if err != nil {
				return
			}
			t.Cleanup(conn.Close)
			conn.Create("/owner", []byte(p.Name()), 0, zk.WorldACL(zk.PermAll))
			if owner, _, err := conn.Get("/owner"); err == nil { // under faults, any call may fail
				require.Equal(t, p.Name(), string(owner), "a client reads its own name")
			}
		})
	})
	// Output: fails: test-failed [bug]
}
