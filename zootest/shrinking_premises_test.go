package zootest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
)

var premiseVictims = []testing.InternalTest{
	{Name: "NeedsItsOperation", F: needsItsOperation},
	{Name: "PanicsWithoutItsPeer", F: panicsWithoutItsPeer},
	{Name: "AwaitsALateParty", F: awaitsALateParty},
	{Name: "AssertsForTwoReasons", F: assertsForTwoReasons},
	{Name: "BreaksAnInvariantForTwoReasons", F: breaksAnInvariantForTwoReasons},
	{Name: "NeedsItsFixedKnob", F: needsItsFixedKnob},
}

func init() { victims = append(victims, premiseVictims...) }

func TestShrinkingKeepsWhatOnlyTheFixedProgramNeeds(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	for _, v := range premiseVictims {
		t.Run(v.Name, func(t *testing.T) {
			dir := t.TempDir()
			flags := []string{"-zoobreak.seeds=1..50"}
			if v.Name == "NeedsItsFixedKnob" { // the usual budget resets no setting
				flags = append(flags, "-zoobreak.shrink=100")
			}
			_, report := victim(t, dir, "^"+v.Name+"$", flags...)
			plans := files(t, filepath.Join(dir, kept, "*.json"))
			require.NotEmpty(t, plans, report)
			t.Setenv("ZOOTEST_FIXED", "1")
			passed, output := victim(t, dir, "^"+v.Name+"$", "-zoobreak.plan="+plans[0])
			require.True(t, passed, "%s\n%s", report, output)
		})
	}
}

func isFixed() bool { return os.Getenv("ZOOTEST_FIXED") != "" }

// createConfig retries only in the fixed form.
func createConfig(p *Process, c *zk.Conn) {
	for ; p.Running(); time.Sleep(time.Second / 4) {
		if _, err := c.Create("/config", nil, 0, anybody); err == nil || errors.Is(err, zk.ErrNodeExists) || !isFixed() {
			return
		}
	}
}

// appears reports whether a node is created before the end.
func appears(p *Process, c *zk.Conn, path string) bool {
	for ; p.Running(); time.Sleep(time.Second / 4) {
		if exists, _, err := c.Exists(path); exists && err == nil {
			return true
		}
	}
	return false
}

func needsItsOperation(t *testing.T) {
	onePut := Operations(func(*rand.Rand, int) []workloads.Op { return []workloads.Op{{Do: "put"}} })
	configured := Eventually("configured", func(t *Tree) error {
		if !t.Get("/config").Exists() {
			return errors.New("no config")
		}
		return nil
	})
	Hunt(t, World{Clients: 1}, func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			c.Exists("/")
			for range Planned(p) {
				createConfig(p, c)
			}
			<-p.Context().Done()
		})
	}, onePut, configured)
}

func panicsWithoutItsPeer(t *testing.T) {
	Hunt(t, World{Clients: 2}, func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			if p.Index() == 1 {
				createConfig(p, c)
			} else if !appears(p, c, "/config") {
				panic("no config")
			}
		})
	}, Eventually("the programs outlast the faults", func(*Tree) error { return nil }))
}

func awaitsALateParty(t *testing.T) {
	last := "/2"
	if isFixed() {
		last = "/3"
	}
	Hunt(t, World{Clients: 3}, func(p *Process) {
		if p.Index() == 3 {
			time.Sleep(3 * time.Second)
		}
		p.Arrived("b", 3)
		withSession(p, func(c *zk.Conn) {
			c.Create(fmt.Sprint("/", p.Index()), nil, 0, anybody)
			if appears(p, c, last) {
				p.Passed("b")
			} else if p.Index() == 1 {
				t.Error("the barrier never opens")
			}
		})
	})
}

// createLateConfig takes three seconds, and only the fixed form creates anything.
func createLateConfig(p *Process, c *zk.Conn) {
	c.Exists("/")
	time.Sleep(3 * time.Second)
	if isFixed() {
		createConfig(p, c)
	}
}

func assertsForTwoReasons(t *testing.T) {
	Hunt(t, World{Clients: 2}, func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			if p.Index() == 1 {
				createLateConfig(p, c)
			} else if !appears(p, c, "/config") {
				t.Error("no config")
			}
		})
	})
}

func breaksAnInvariantForTwoReasons(t *testing.T) {
	configured := Always("configured at the end", func(t *Tree) error {
		if t.Get("/end").Exists() && !t.Get("/config").Exists() {
			return errors.New("no config")
		}
		return nil
	})
	Hunt(t, World{Clients: 1}, func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			createLateConfig(p, c)
			c.Create("/end", nil, 0, anybody)
		})
	}, configured)
}

func needsItsFixedKnob(t *testing.T) {
	s := scenarios.Guests(t.Name(), 3, 1, 4*time.Second, 2*time.Second, func(p *Process, _ []workloads.Op) {
		withSession(p, func(c *zk.Conn) {
			if _, _, err := c.Exists("/"); err != nil {
				return
			}
			if _, err := c.Create("/large", make([]byte, 8192), 0, anybody); err == nil || !isFixed() {
				t.Error("a large node is not refused properly")
			}
		})
	})
	s.Fix = func(p *scenarios.Plan) { p.Knobs.MaxFrame = 4096 }
	HuntScenario(t, s)
}
