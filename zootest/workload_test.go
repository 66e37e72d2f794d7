package zootest_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/zootest"
)

// database executes commands of one line.
type database interface {
	do(ctx context.Context, command ...string) (string, error)
}

// store has keys and one list, and writes each command to its log before it applies it.
type store struct {
	mu    sync.Mutex
	log   *os.File // nil: it keeps nothing on disk
	syncs bool
	keys  map[string]string
	list  []string
}

func (s *store) Close() { s.log.Close() }

func (s *store) do(_ context.Context, command ...string) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.log != nil {
		_, err := fmt.Fprintf(s.log, "%-16s", strings.Join(command, " ")) // no record spans two sectors
		if err == nil && s.syncs {
			err = s.log.Sync()
		}
		if err != nil {
			return "", err
		}
	}
	return s.apply(command), nil
}

func (s *store) apply(command []string) (result string) {
	switch command[0] {
	case "put":
		s.keys[command[1]] = command[2]
	case "get":
		return s.keys[command[1]]
	case "cas":
		if s.keys[command[1]] == command[2] {
			s.keys[command[1]], result = command[3], "swapped"
		}
	case "push":
		s.list = append(s.list, command[1])
		return strconv.Itoa(len(s.list) - 1)
	case "list":
		return strings.Join(s.list, " ")
	case "peek":
		return strings.Join(s.list[:min(1, len(s.list))], "")
	case "pop":
		result = s.apply([]string{"peek"})
		s.apply([]string{"remove", result})
	case "remove":
		s.list = slices.DeleteFunc(s.list, func(v string) bool { return v == command[1] })
	}
	return result
}

// openStore opens a store on the process's disk.
func openStore(syncs bool) func(*zootest.Process, string) (database, error) {
	return func(p *zootest.Process, _ string) (database, error) {
		log, err := os.OpenFile(p.Dir()+"/log", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
		if err != nil {
			return nil, err
		}
		s := &store{log: log, syncs: syncs, keys: map[string]string{}}
		records, err := io.ReadAll(log)
		for record := range slices.Chunk(records, 16) {
			s.apply(strings.Fields(string(record)))
		}
		return s, err
	}
}

// serveStore serves a store that outlives its process. A forgetful one loses everything when a connection breaks.
func serveStore(forgetful bool) func(*zootest.Process) {
	return func(p *zootest.Process) {
		s := zootest.Shared[store](p)
		if s.keys == nil {
			s.keys = map[string]string{}
		}
		l, err := p.Listen("tcp", ":7000")
		if err != nil {
			panic(err)
		}
		context.AfterFunc(p.Context(), func() { l.Close() })
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			go func() {
				defer c.Close()
				lines := bufio.NewReader(c) // a Scanner would also return the part of a line that precedes a reset
				line, err := lines.ReadString('\n')
				for ; err == nil; line, err = lines.ReadString('\n') {
					storeMu.Lock()
					result := s.apply(strings.Fields(line))
					storeMu.Unlock()
					fmt.Fprintln(c, result)
				}
				if storeMu.Lock(); forgetful && err != io.EOF {
					s.keys, s.list = map[string]string{}, nil
				}
				storeMu.Unlock()
			}()
		}
	}
}

// storeMu is a package variable, because no fault holds a goroutine at one.
var storeMu sync.Mutex

type remote struct{ net.Conn }

func dialStore(p *zootest.Process, host string) (database, error) {
	c, err := p.Dial("tcp", host+":7000", time.Second)
	return remote{c}, err
}

func (r remote) do(ctx context.Context, command ...string) (string, error) {
	deadline, _ := ctx.Deadline()
	r.SetDeadline(deadline)
	fmt.Fprintln(r, strings.Join(command, " "))
	line, err := bufio.NewReader(r).ReadString('\n')
	return strings.TrimSpace(line), err
}

func run(ctx context.Context, d database, command ...string) error {
	_, err := d.do(ctx, command...)
	return err
}

// workloadsOf returns each workload, with the rule that a loss of data violates.
func workloadsOf(open func(*zootest.Process, string) (database, error)) []struct {
	workload zootest.Workload
	rule     string
} {
	push := func(ctx context.Context, d database, value string) error { return run(ctx, d, "push", value) }
	list := func(ctx context.Context, d database) ([]string, error) {
		all, err := d.do(ctx, "list")
		return strings.Fields(all), err
	}
	return []struct {
		workload zootest.Workload
		rule     string
	}{
		{zootest.Register[database]{
			Open:  open,
			Write: func(ctx context.Context, d database, key, value string) error { return run(ctx, d, "put", key, value) },
			Read:  func(ctx context.Context, d database, key string) (string, error) { return d.do(ctx, "get", key) },
			CompareAndSet: func(ctx context.Context, d database, key, old, value string) (bool, error) {
				result, err := d.do(ctx, "cas", key, old, value)
				return result != "", err
			},
		}, "LIN-register"},
		{zootest.Set[database]{Open: open, Add: push, Read: list}, "SET-lost"},
		{zootest.Log[database]{
			Open: open,
			Append: func(ctx context.Context, d database, value string) (int64, error) {
				offset, err := d.do(ctx, "push", value)
				n, _ := strconv.ParseInt(offset, 10, 64)
				return n, err
			},
			Read: func(ctx context.Context, d database) (map[int64]string, error) {
				all, err := list(ctx, d)
				entries := map[int64]string{}
				for i, v := range all {
					entries[int64(i)] = v
				}
				return entries, err
			},
		}, "LOG-lost"},
		{zootest.Queue[database]{
			Open: open, Enqueue: push, FIFO: true,
			Dequeue: func(ctx context.Context, d database) (string, error) { return d.do(ctx, "pop") },
		}, "QUEUE-lost"},
		{zootest.Queue[database]{
			Open: open, Enqueue: push,
			Dequeue: func(ctx context.Context, d database) (string, error) { return d.do(ctx, "peek") },
			Ack:     func(ctx context.Context, d database, value string) error { return run(ctx, d, "remove", value) },
		}, "QUEUE-lost"},
	}
}

func runSeed(t *testing.T, c zootest.Cluster, seed uint64) *outcome.Outcome {
	t.Helper()
	s := c.Scenario()
	p := s.Draw(seed)
	require.NoError(t, s.Admit(p))
	out, _ := scenarios.Run(s, p, scenarios.Options{CrossCheck: 1})
	return out
}

// compareStores requires that the correct cluster passes its first seeds, and that the buggy one violates the rule.
func compareStores(t *testing.T, correct, buggy zootest.Cluster, rule string) {
	t.Helper()
	for seed := range uint64(slowtest.Size(4, 300)) {
		out := runSeed(t, correct, seed+1)
		require.Contains(t, []outcome.Verdict{outcome.Pass, outcome.Vacuous}, out.Verdict, "seed %d: %+v", seed+1, out.Checks)
		require.Positive(t, out.Ops)
	}
	for seed := range uint64(100) {
		if slices.ContainsFunc(runSeed(t, buggy, seed+1).Findings(), func(f outcome.Finding) bool { return f.Rule == rule }) {
			return
		}
	}
	t.Errorf("no seed violates %s", rule)
}

func storeCluster(w zootest.Workload, forgetful bool) zootest.Cluster {
	return zootest.Cluster{Servers: []zootest.Role{{Name: "store", Count: 1, Run: serveStore(forgetful)}}, Workload: w}
}

func TestWorkloadsFindAServerThatForgets(t *testing.T) {
	for _, w := range workloadsOf(dialStore) {
		compareStores(t, storeCluster(w.workload, false), storeCluster(w.workload, true), w.rule)
	}
}

func TestWorkloadsFindAnEngineThatDoesNotSync(t *testing.T) {
	if !guest.Exact {
		t.Skip("needs the simulated disk of tier B")
	}
	buggy := workloadsOf(openStore(false))
	for i, w := range workloadsOf(openStore(true)) {
		compareStores(t, zootest.Cluster{Workload: w.workload}, zootest.Cluster{Workload: buggy[i].workload}, w.rule)
	}
}

func TestAWorkloadWithoutAnAcknowledgedWriteDoesNotPass(t *testing.T) {
	onlyTheProbe := func(p *zootest.Process, host string) (database, error) {
		if p.Index() != 0 {
			return nil, errors.New("refused")
		}
		return dialStore(p, host)
	}
	for _, w := range workloadsOf(onlyTheProbe) {
		require.Equal(t, outcome.Unknown, runSeed(t, storeCluster(w.workload, false), 1).Verdict, w.rule)
	}
	wrongHost := func(p *zootest.Process, _ string) (database, error) { return dialStore(p, "nowhere") }
	f, found := runSeed(t, storeCluster(workloadsOf(wrongHost)[0].workload, false), 1).Find("service-recovers: the probe never succeeds")
	require.True(t, found)
	require.Contains(t, f.Message, "nowhere")
}

// quietRun runs a plan without faults.
func quietRun(s *scenarios.Scenario, o scenarios.Options) *outcome.Outcome {
	p := s.Draw(1)
	p.Faults = nil
	out, _ := scenarios.Run(s, p, o)
	return out
}

// setWith returns the set of the store, with a change.
func setWith(change func(*zootest.Set[database])) zootest.Set[database] {
	set := workloadsOf(dialStore)[1].workload.(zootest.Set[database])
	change(&set)
	return set
}

func TestCallsOfAWorkloadThatCannotBeRight(t *testing.T) {
	for kind, change := range map[history.SetupKind]func(*zootest.Set[database]){
		history.CallsDoNotFit: func(set *zootest.Set[database]) {
			set.Add = func(ctx context.Context, d database, value string) error { return run(ctx, d, "psuh", value) }
		},
		history.ImpossibleAck: func(set *zootest.Set[database]) {
			add := set.Add
			set.Add = func(ctx context.Context, d database, value string) error {
				if value == "7" {
					return nil
				}
				return add(ctx, d, value)
			}
		},
	} {
		out := quietRun(storeCluster(setWith(change), false).Scenario(), scenarios.Options{})
		require.NotNil(t, out.Setup, kind)
		require.Equal(t, kind, out.Setup.Kind)
		require.Empty(t, out.Findings())
	}
}

// laggingAt opens clients whose reads at a host of the store lack the first value, until a time.
func laggingAt(instances []int, until time.Duration) zootest.Set[database] {
	return setWith(func(set *zootest.Set[database]) {
		set.Open = func(p *zootest.Process, host string) (database, error) {
			d, err := dialStore(p, host)
			lags := slices.Contains(instances, slices.Index(p.HostsOf("store"), host)+1)
			return laggard{d, func() bool { return lags && p.Elapsed() < until }}, err
		}
	})
}

type laggard struct {
	database
	lags func() bool
}

func (l laggard) do(ctx context.Context, command ...string) (string, error) {
	result, err := l.database.do(ctx, command...)
	if command[0] == "list" && l.lags() {
		_, result, _ = strings.Cut(result, " ")
	}
	return result, err
}

func TestAValueThatComesAfterTheSettleTimeIsLate(t *testing.T) {
	out := quietRun(storeCluster(laggingAt([]int{1}, time.Minute), false).Scenario(), scenarios.Options{})
	require.Equal(t, outcome.Pass, out.Verdict, "%+v", out.Checks)
	require.Len(t, out.Warnings, 1)
	require.Equal(t, history.ValuesLate, out.Warnings[0].Kind)
}

func TestAServerThatDeclaresAsAClientGetsAWarning(t *testing.T) {
	c := storeCluster(laggingAt(nil, 0), false)
	require.Empty(t, quietRun(c.Scenario(), scenarios.Options{}).Warnings)
	serve := c.Servers[0].Run
	c.Servers[0].Run = func(p *zootest.Process) {
		p.Leading("/master")
		serve(p)
	}
	out := quietRun(c.Scenario(), scenarios.Options{})
	require.Len(t, out.Warnings, 1)
	require.Contains(t, out.Warnings[0].Message, "is a server, so its declarations of leadership")
}

func TestACompareAndSetThatNeverSucceedsGetsAWarning(t *testing.T) {
	register := workloadsOf(dialStore)[0].workload.(zootest.Register[database])
	require.Empty(t, quietRun(storeCluster(register, false).Scenario(), scenarios.Options{}).Warnings)
	register.CompareAndSet = func(context.Context, database, string, string, string) (bool, error) { return false, nil }
	out := quietRun(storeCluster(register, false).Scenario(), scenarios.Options{})
	require.Equal(t, outcome.Pass, out.Verdict)
	require.Len(t, out.Warnings, 1)
	require.Equal(t, "CompareAndSet", out.Warnings[0].Subject)
}

func TestAReplicaThatDiffersIsAFinding(t *testing.T) {
	c := storeCluster(laggingAt([]int{3}, time.Hour), false)
	c.Servers[0].Count = 3
	s := c.Scenario()
	_, found := quietRun(s, scenarios.Options{}).Find("replicas-agree: they differ after the faults")
	require.True(t, found)
}

func TestAStoreOutsideItsServerCannotShowALostWrite(t *testing.T) {
	if !guest.Exact {
		t.Skip("needs the kills of tier B")
	}
	for _, w := range workloadsOf(dialStore) {
		out := quietRun(storeCluster(w.workload, false).Scenario(), scenarios.Options{EraseData: true})
		require.Len(t, out.Warnings, 1, w.rule)
		require.Equal(t, history.CannotShowLoss, out.Warnings[0].Kind)
	}
	for _, w := range workloadsOf(openStore(true)) {
		require.Empty(t, quietRun(zootest.Cluster{Workload: w.workload}.Scenario(), scenarios.Options{EraseData: true}).Warnings, w.rule)
	}
}
