package server_test

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/disk/memdisk"
	"github.com/zoobreak/zoobreak/internal/testkit/conformance"
	"github.com/zoobreak/zoobreak/internal/testkit/conformance/overtcp"
	"github.com/zoobreak/zoobreak/net/memnet"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/server/zoocfg"
	"github.com/zoobreak/zoobreak/wire"
)

func recording(t *testing.T, name string) *conformance.Recording {
	t.Helper()
	f, err := os.Open(filepath.Join("..", "testdata", "conformance", name))
	require.NoError(t, err)
	defer f.Close()
	r, err := conformance.Read(f)
	require.NoError(t, err)
	return r
}

// A recording has sessions, TTLs and a syncLimit of a few seconds, which a busy machine would miss. So it is played in
// virtual time, with sockets and files in memory.
type bubbleWorld struct {
	overtcp.World
	sockets *memnet.Network
}

func (w bubbleWorld) Dial() (conformance.Link, error) {
	synctest.Wait() // the servers have seen the end of each connection that was closed before
	c, err := w.sockets.DialContext(context.Background(), w.Addr)
	return overtcp.Link{Conn: c}, err
}

// recorded is the settings that the real server had, on a network and a disk in memory.
func recorded(t *testing.T, r *conformance.Recording, sockets *memnet.Network) server.Config {
	t.Helper()
	settings := []zoocfg.Setting{{Key: "dataDir", Value: t.TempDir()}, {Key: "maxClientCnxns", Value: "0"}}
	for _, o := range r.Options {
		key, value, _ := strings.Cut(o, "=")
		settings = append(settings, zoocfg.Setting{Key: key, Value: value, Where: "the recording"})
	}
	cfg, _, err := zoocfg.Build(settings)
	require.NoError(t, err)
	cfg.Version = cmp.Or(cfg.Version, "3.8.6") // the newest recorded release of its series
	cfg.Client, cfg.Sockets, cfg.Files = "127.0.0.1:2181", sockets, memdisk.New()
	return cfg
}

func differences(t *testing.T, want []conformance.Step, sockets *memnet.Network, s *server.Server) []conformance.Difference {
	played, err := conformance.Play(bubbleWorld{overtcp.World{Addr: s.Addrs().Client}, sockets}, want)
	require.NoError(t, err)
	require.Len(t, played, len(want))
	return conformance.Compare(want, played)
}

func requireAnswers(t *testing.T, want []conformance.Step, sockets *memnet.Network, s *server.Server) {
	for _, d := range differences(t, want, sockets, s) {
		t.Error(d)
	}
}

func TestAServedProcessAnswersAsRecorded(t *testing.T) {
	for _, name := range []string{"3.8.6/hand.jsonl", "fuzz-1.jsonl"} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r, sockets := recording(t, name), memnet.New()
				requireAnswers(t, r.Steps, sockets, start(t, recorded(t, r, sockets)))
			})
		})
	}
}

// The recording is of Debian's 3.8.0, which has the fix of ZOOKEEPER-4799. Apache's own differs from it in the same step.
func TestVersion380SendsEventsOfUnreadableNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, sockets := recording(t, "hand.jsonl"), memnet.New()
		r.Options = append(r.Options, "zookeeperVersion=3.8.0")
		found := differences(t, r.Steps, sockets, start(t, recorded(t, r, sockets)))
		require.Len(t, found, 1)
		require.Equal(t, `setData /acl/wo data="w" v=-1`, found[0].Want.Desc)
	})
}

// serverInMode starts three servers with the settings of a recording, and returns the leader or a follower.
func serverInMode(t *testing.T, r *conformance.Recording, sockets *memnet.Network, mode string) *server.Server {
	var servers []*server.Server
	all := members(t, 3)
	for id := range node.ID(3) {
		cfg := recorded(t, r, sockets)
		cfg.ID, cfg.Ensemble, cfg.Client = id+1, all, fmt.Sprint("127.0.0.1:", 2181+id)
		servers = append(servers, start(t, cfg))
	}
	ready(t, servers...)
	i := slices.IndexFunc(servers, func(s *server.Server) bool {
		c, err := sockets.DialContext(t.Context(), s.Addrs().Client)
		require.NoError(t, err)
		defer c.Close()
		l := overtcp.Link{Conn: c}
		l.Write([]byte("srvr"))
		return strings.Contains(string(l.Rest()), "Mode: "+mode+"\n")
	})
	require.GreaterOrEqual(t, i, 0)
	return servers[i]
}

// The recording is of a follower. A real leader differs from it in one step, in this way.
func TestAnEnsembleAnswersAsRecorded(t *testing.T) {
	for _, mode := range []string{"follower", "leader"} {
		t.Run(mode, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r, sockets := recording(t, "3.8.6/hand-ensemble.jsonl"), memnet.New()
				if mode == "leader" {
					i := slices.IndexFunc(r.Steps, func(s conformance.Step) bool { return s.Desc == "srvr" })
					require.Equal(t, 5, r.Steps[i].N)
					r.Steps[i].Resp += ",Proposal sizes last/min/max"
				}
				requireAnswers(t, r.Steps, sockets, serverInMode(t, r, sockets, mode))
			})
		})
	}
}

// playAs plays a recording of 3.10.0 against new servers of a version.
func playAs(t *testing.T, version wire.Version, name string) (found []conformance.Difference) {
	synctest.Test(t, func(t *testing.T) {
		r, sockets := recording(t, "3.10.0/"+name+".jsonl"), memnet.New()
		r.Options = append(r.Options, "zookeeperVersion="+string(version))
		if name == "members" || name == "hand-ensemble" {
			found = differences(t, r.Steps, sockets, serverInMode(t, r, sockets, "follower"))
		} else {
			found = differences(t, r.Steps, sockets, start(t, recorded(t, r, sockets)))
		}
	})
	return found
}

func TestVersion310AnswersAsRecorded(t *testing.T) {
	for _, name := range []string{"hand", "hand-ensemble", "fuzz-1", "changes", "limits", "containers", "members"} {
		for _, d := range playAs(t, wire.Version310, name) {
			t.Errorf("%s: %v", name, d)
		}
	}
}

func TestVersion39DiffersWhere310HasChanged(t *testing.T) {
	for name, steps := range map[string][]string{
		"changes":    {"multiRead{1001 times", "setWatches zxid", "create /zookeeper/quota/q/zookeeper_limits data=nil"},
		"limits":     {"multiRead{getData /large"},
		"containers": {"the unused container is deleted"},
		"members":    {"reconfig joining server.4=127.0.0.1:22704:22804:observer;22404;22504"},
	} {
		found := playAs(t, "3.9.5", name)
		for _, step := range steps {
			isStep := func(d conformance.Difference) bool { return strings.HasPrefix(d.Want.Desc, step) }
			require.True(t, slices.ContainsFunc(found, isStep), "%s: %s", name, step)
		}
	}
	require.Empty(t, playAs(t, "3.9.5", "fuzz-1"), "elsewhere the two agree")
}
