package zootest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// pipeline is a drawn service, in which client A submits tasks and client B does them. Its test is true of the correct form
// only with the whole duration, or with both clients.
type pipeline struct {
	duration, load time.Duration
	premise        int
	needsFault     bool // otherwise the wrong worker stops by itself
	fixed          bool
}

// What the test of a pipeline says.
const (
	drains        = iota // no task is left in the end
	drainsBesides        // that too, but the bug breaks an invariant
	staysShort           // the queue is never long
	makesProgress        // the worker asserts at the end that it has done enough
	kindsOfPremise
)

func drawPipeline(seed uint64) pipeline {
	r := rand.New(rand.NewPCG(seed, 2))
	duration := time.Duration(90+r.IntN(30)) * time.Second
	return pipeline{duration: duration, load: duration - time.Duration(2+r.IntN(4))*time.Second, premise: int(seed % kindsOfPremise), needsFault: r.IntN(3) > 0}
}

func (x pipeline) submit(p *Process, c *zk.Conn) {
	for i := 0; p.Running(); i++ {
		c.Create("/open", nil, 0, anybody)
		if p.Elapsed() < x.load {
			c.Create(fmt.Sprint("/open/t", i), nil, 0, anybody)
		}
		time.Sleep(time.Second)
	}
}

func (x pipeline) work(t *testing.T, p *Process, c *zk.Conn) {
	done, stopped := 0, false
	for ; p.Running(); time.Sleep(3 * time.Second) {
		tasks, _, _ := c.Children("/open")
		for i := 0; i < len(tasks) && !stopped; i++ {
			failed := c.Delete("/open/"+tasks[i], -1) != nil
			done++
			stopped = !x.fixed && (failed || !x.needsFault && done == 5)
		}
		if stopped && x.premise == drainsBesides {
			c.Create("/stopped", nil, 0, anybody)
		}
	}
	if x.premise == makesProgress && stopped {
		t.Error("the worker has stopped")
	} else if x.premise == makesProgress && done < 5 {
		t.Error("too little was done")
	}
}

func (x pipeline) options() []Option {
	atMost := func(n int) func(*Tree) error {
		return func(t *Tree) error {
			if len(t.Children("/open")) > n {
				return errors.New("too many tasks are open")
			}
			return nil
		}
	}
	running := Always("the worker runs", func(t *Tree) error {
		if t.Get("/stopped").Exists() {
			return errors.New("it has stopped")
		}
		return nil
	})
	return [][]Option{{Eventually("drained", atMost(0))}, {Eventually("drained", atMost(0)), running}, {Always("short", atMost(60))}, nil}[x.premise]
}

func init() {
	victims = append(victims, testing.InternalTest{Name: "Pipeline", F: func(t *testing.T) {
		seed, _ := strconv.ParseUint(os.Getenv("ZOOTEST_PIPELINE"), 10, 64)
		x := drawPipeline(seed)
		x.fixed = os.Getenv("ZOOTEST_FIXED") != ""
		Hunt(t, World{Clients: 2, Duration: x.duration}, func(p *Process) {
			withSession(p, func(c *zk.Conn) {
				if p.Index() == 1 {
					x.submit(p, c)
				} else {
					x.work(t, p, c)
				}
			})
		}, x.options()...)
	}})
}

// Shrinking keeps the premises: the correct program passes each shrunk plan.
func TestTheFixedProgramPassesItsShrunkPlans(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	for seed := range uint64(8) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			dir := t.TempDir()
			t.Setenv("ZOOTEST_PIPELINE", fmt.Sprint(seed))
			passed, report := victim(t, dir, "^Pipeline$", "-zoobreak.seeds=1..20")
			require.False(t, passed, report)
			plans := files(t, filepath.Join(dir, kept, "*.json"))
			require.NotEmpty(t, plans, report)
			t.Setenv("ZOOTEST_FIXED", "1")
			for _, plan := range plans {
				passed, output := victim(t, dir, "^Pipeline$", "-zoobreak.plan="+plan)
				require.True(t, passed, "%+v\n%s\n%s", drawPipeline(seed), report, output)
			}
		})
	}
}
