package scenarios_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

func signatures(s *scenarios.Scenario, p *scenarios.Plan, log *history.Log) (all []string) {
	for _, c := range s.CheckersFor(p).All() {
		for _, f := range c.Check(log).Findings {
			all = append(all, f.Signature)
		}
	}
	return all
}

// The raw clients' seeds draw only the watcher types of 3.8, so the test adds the others.
func drawFor39(s *scenarios.Scenario, seed uint64) *scenarios.Plan {
	p := s.Draw(seed)
	for i, op := range p.Ops {
		for j := range op.Send {
			if send := &op.Send[j]; strings.HasSuffix(send.Op, "Watches") && i%2 == 0 {
				send.Type = 4 + int32(i/2%2)
			}
		}
	}
	return p
}

func TestZooKeeper39RaisesNoFalsePositive(t *testing.T) {
	t.Parallel()
	for _, s := range []*scenarios.Scenario{scenarios.Wire(), scenarios.Calls()} {
		s.UseZooKeeper(wire.Version39)
		for seed := uint64(1); seed <= howMany(20); seed++ {
			p := drawFor39(s, seed)
			require.Empty(t, signatures(s, p, mustRun(t, s, p, scenarios.Options{History: true}).History), "%s, seed %d", s.Name, seed)
		}
	}
}

func TestZooKeeper310RaisesNoFalsePositive(t *testing.T) {
	t.Parallel()
	for _, s := range []*scenarios.Scenario{scenarios.Wire(), scenarios.Calls()} {
		s.UseZooKeeper(wire.Version310)
		for seed := uint64(1); seed <= howMany(20); seed++ {
			p := drawFor39(s, seed)
			require.Empty(t, signatures(s, p, mustRun(t, s, p, scenarios.Options{History: true}).History), "%s, seed %d", s.Name, seed)
		}
	}
}

func TestEarlyReleasesRaiseNoFalsePositive(t *testing.T) {
	t.Parallel()
	for _, version := range []wire.Version{"3.8.0", "3.9.0"} {
		for _, s := range []*scenarios.Scenario{scenarios.Wire(), scenarios.Calls()} {
			s.UseZooKeeper(version)
			for seed := uint64(1); seed <= howMany(20); seed++ {
				p := s.Draw(seed)
				require.Empty(t, signatures(s, p, mustRun(t, s, p, scenarios.Options{History: true}).History), "%s on %s, seed %d", s.Name, version, seed)
			}
		}
	}
}

func TestNewPlansStateOneRelease(t *testing.T) {
	for asked, want := range map[wire.Version]wire.Version{"": "3.8.8", "3.8": "3.8.8", "3.8.0": "3.8.0-apache", "3.9": "3.9.7"} {
		s := scenarios.Calls()
		s.UseZooKeeper(asked)
		stored, err := scenarios.ParsePlan(s.Draw(1).JSON())
		require.NoError(t, err)
		require.Equal(t, want, stored.Modes.ZooKeeper)
	}
}

func TestTheSettingChoosesTheVersionOfBuiltInServersOnly(t *testing.T) {
	for onApache, want := range map[bool]wire.Version{false: "3.10.0", true: wire.DefaultVersion} {
		s := scenarios.Calls()
		asked := settings.Settings{ZooKeeperVersion: wire.Version310, Apache: onApache}
		require.NoError(t, scenarios.Apply(s, settings.Resolved{Settings: asked}))
		require.Equal(t, want, s.Draw(1).Modes.ZooKeeper)
	}
}

func TestEachVersionFailsTheModelOfTheOther(t *testing.T) {
	t.Parallel()
	s := scenarios.Wire().WithoutFaults()
	p := s.Draw(1)
	p.Modes, p.Ops = scenarios.Modes{}, []workloads.Op{{Client: 1, Do: "send", Send: []workloads.Send{
		{Op: "exists", Path: "/a", Watch: true}, {Op: "create", Path: "/a"}, {Op: "exists", Path: "/a"},
	}}}
	for ran, want := range map[wire.Version]string{wire.Version38: "O10-watch-contract: zxid", wire.Version39: "O10-watch-contract: form"} {
		p.Modes.ZooKeeper = ran
		parsed, err := scenarios.ParsePlan(p.JSON())
		require.NoError(t, err)
		log := mustRun(t, s, parsed, scenarios.Options{History: true}).History
		require.Empty(t, signatures(s, p, log))
		log.Initial.Version = map[bool]wire.Version{true: wire.Version38, false: wire.Version39}[ran == wire.Version39]
		require.Equal(t, []string{want}, signatures(s, p, log))
	}
}

// production has nodes at the paths that the scenario calls uses, and bulk nodes that it never names.
func production(bulk int) (nodes []tree.Stored) {
	paths := []wire.Path{"/", "/bulk", "/call-0", "/call-1", "/call-1/child", "/call-2", "/zookeeper", "/zookeeper/quota"}
	for i := range bulk {
		paths = append(paths, wire.Path(fmt.Sprint("/bulk/", i)))
	}
	slices.Sort(paths)
	for i, p := range paths {
		n := tree.Stored{Path: p, Data: []byte(strings.Repeat("x", 100)), ACL: wire.WorldACL(wire.PermAll), Czxid: 9 << 32, Mzxid: 9 << 32, Version: int32(i + 3), Created: 1 << 20}
		if p == "/call-2" {
			n.ACL = wire.WorldACL(wire.PermAll &^ wire.PermRead)
		}
		nodes = append(nodes, n)
	}
	return nodes
}

func TestRunsFromImportedZnodes(t *testing.T) {
	t.Parallel()
	s := scenarios.Calls()
	require.NoError(t, s.StartFrom(production(50)))
	blind := 0
	for seed := uint64(1); seed <= howMany(20); seed++ {
		p := s.Draw(seed)
		out := mustRun(t, s, p, scenarios.Options{History: true})
		require.NotEqual(t, outcome.Fail, out.Verdict, "seed %d: %v", seed, out.Findings())
		require.Empty(t, signatures(s, p, out.History), "seed %d", seed)
		readBack(t, out.History)
		require.False(t, slices.ContainsFunc(out.History.InitialZnodes(), func(z history.Znode) bool { return z.Path == "/bulk/1" }))
		out.History.Initial = nil
		blind += len(signatures(s, p, out.History))
	}
	require.Positive(t, blind, "the clients saw the nodes: checkers that assume an empty tree object")
}

func TestAPlanNeedsTheZnodesThatItRanOn(t *testing.T) {
	t.Parallel()
	s, same, other := scenarios.Calls(), scenarios.Calls(), scenarios.Calls()
	require.NoError(t, s.StartFrom(production(1)))
	require.NoError(t, same.StartFrom(production(1)))
	require.NoError(t, other.StartFrom(production(2)))
	p := s.Draw(1)
	require.Equal(t, mustRun(t, s, p, scenarios.Options{}).Digest, mustRun(t, same, p, scenarios.Options{}).Digest)
	require.ErrorContains(t, other.Admit(p), "restore that data")
	require.ErrorContains(t, scenarios.Calls().Admit(p), "imports none")
	require.ErrorContains(t, scenarios.Wire().StartFrom(production(1)), "not with raw clients")
}
