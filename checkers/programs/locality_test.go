package programs_test

import (
	"archive/zip"
	"cmp"
	"flag"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/wire"
)

// verdicts returns the signature and class of each finding of a history, and each excuse that was counted.
func (s *script) verdicts() (all []string) {
	log := s.log.Sorted()
	log.End = &history.End{At: s.now}
	check := checkers.Court(log)
	for _, c := range append(programs.All(), checkers.Belief()) {
		result := check(c)
		if result.Verdict == outcome.Unknown {
			all = append(all, "unknown: "+result.Reason)
		}
		for _, f := range result.Findings {
			all = append(all, fmt.Sprintf("%s [%s]", f.Signature, f.Class))
		}
		for _, e := range result.Excused {
			all = append(all, e.Name+": "+e.When)
		}
	}
	slices.Sort(all)
	return all
}

// showsRow reports whether some verdicts come from a row of the table. A row that only limits is counted nowhere.
func showsRow(verdicts []string, row excuses.Row, b baseHistory) bool {
	return slices.Contains(verdicts, cmp.Or(b.limitation, row.Name+": "+row.When))
}

func TestEachExcuseHasABaseHistory(t *testing.T) {
	for _, row := range excuses.Table {
		covers := func(b baseHistory) bool {
			return b.row == row.Name && showsRow(b.write(true).verdicts(), row, b) && !showsRow(b.write(false).verdicts(), row, b)
		}
		require.True(t, slices.ContainsFunc(baseHistories, covers), "no base history has %q with its evidence, and lacks it without", row.Name)
	}
}

// A process, path or lock that has nothing to do with a violation changes neither its verdict nor its class, and does not end
// the wait for it.
func TestEvidenceIsLocal(t *testing.T) {
	if seed := flag.Lookup("rapid.seed"); seed.Value.String() == "0" {
		require.NoError(t, seed.Value.Set("1"))
	}
	for _, b := range baseHistories {
		for _, evidence := range []bool{true, false} {
			t.Run(fmt.Sprintf("%s/evidence=%t", b.row, evidence), func(t *testing.T) {
				base := b.write(evidence)
				_, awaited := base.mixedWith(nil)
				want := base.verdicts()
				rapid.Check(t, func(t *rapid.T) {
					mixed, stillAwaited := base.mixedWith(drawBystanders(t, base))
					require.Equal(t, want, mixed.verdicts())
					require.True(t, stillAwaited || !awaited, "the run stops waiting")
				})
			})
		}
	}
}

// The same holds for the recorded runs of real programs. Their zxids leave no room, so the bystanders change no node.
func TestEvidenceIsLocalInRecordedRuns(t *testing.T) {
	archive, err := zip.OpenReader("../verdicts/testdata/programs.zip")
	require.NoError(t, err)
	defer archive.Close()
	for _, file := range archive.File {
		t.Run(file.Name, func(t *testing.T) {
			lines, err := file.Open()
			require.NoError(t, err)
			log, err := history.ReadLines(lines)
			require.NoError(t, err)
			base := &script{log: *log}
			unmixed, _ := base.mixedWith(nil)
			want := coarse(unmixed.verdicts())
			bystanders := rapid.Custom(func(t *rapid.T) []addition { return drawBystanders(t, base) })
			for seed := range slowtest.Sample(3, 30) {
				mixed, _ := base.mixedWith(bystanders.Example(seed))
				require.Equal(t, want, coarse(mixed.verdicts()), "seed %d", seed)
			}
		})
	}
}

// coarse leaves out the finer parts of signatures. A second lock can reveal where the first has its nodes, and so a cause.
func coarse(verdicts []string) []string {
	for i, v := range verdicts {
		verdicts[i] = finerParts.ReplaceAllString(v, "$1")
	}
	return slices.Compact(verdicts)
}

var finerParts = regexp.MustCompile(outcome.Finer + `.*( \[\w+\])$`)

// isRecorded reports whether a history is that of a real run.
func (s *script) isRecorded() bool { return s.session == nil }

// addition is a step of a bystander. It comes before the event of the base history with the number slot, after a share of the
// time since the event before that.
type addition struct {
	slot  int
	share float64
	do    func(*script)
}

// bystander is a correct process that has nothing to do with the base history.
type bystander struct {
	client    int
	zooKeeper bool
	readOnly  bool // its requests change no node
}

// drawBystanders returns the steps of up to three processes. Each takes up an occupation, and then meets a fate.
func drawBystanders(t *rapid.T, base *script) (all []addition) {
	for i := range rapid.IntRange(1, 3).Draw(t, "bystanders") {
		b := bystander{client: 7 + i, zooKeeper: held.Of(base.log.Sorted()).ZooKeeper, readOnly: base.isRecorded()}
		pick := func(label string, choices map[string][]func(*script)) []func(*script) {
			return choices[rapid.SampledFrom(slices.Sorted(maps.Keys(choices))).Draw(t, label)]
		}
		steps := slices.Concat(pick("occupation", b.occupations()), pick("fate", b.fates()))
		slots := rapid.SliceOfN(rapid.IntRange(0, len(base.slots())-1), len(steps), len(steps)).Draw(t, "slots")
		slices.Sort(slots)
		for k, step := range steps {
			all = append(all, addition{slots[k], rapid.SampledFrom([]float64{0, 0.5, 0.9, 1}).Draw(t, "share"), step})
		}
	}
	slices.SortStableFunc(all, func(a, b addition) int { return cmp.Compare(a.slot, b.slot) })
	return all
}

func (b bystander) path(kind string) wire.Path {
	return wire.Path(fmt.Sprintf("/%s%d", kind, b.client))
}

// request sends one, if the service is ZooKeeper.
func (b bystander) request(s *script, name string, path wire.Path) {
	if b.zooKeeper {
		if s.session[b.client] == 0 {
			s.connect(b.client, wire.SessionID(b.client))
		}
		s.send(b.client, history.Op{Name: name, Path: path}, history.OK)
	}
}

// commit sends a request that creates an ephemeral node, or deletes it.
func (b bystander) commit(s *script, name string, node wire.Path) {
	if !b.zooKeeper {
		return
	}
	path, data := node, []string{""}
	switch name {
	case "multi":
		path = ""
	case "delete":
		data = nil
	}
	b.request(s, name, path)
	if !b.readOnly {
		s.change(node, s.session[b.client], data...)
		s.authoredBy(b.client)
	}
}

// authoredBy says who asked for the latest change.
func (s *script) authoredBy(client int) {
	for i, f := range slices.Backward(s.log.Facts) {
		if f.Kind == history.Applied {
			s.log.Facts[i].Session = s.session[client]
			return
		}
	}
}

func (b bystander) lockStep(kind history.Kind, request string) func(*script) {
	return func(s *script) {
		h := s.log.Call(s.now, history.Op{Client: b.client, Kind: kind, Name: string(b.path("other"))})
		if request != "" {
			b.commit(s, request, b.path("other")+"/n-0000000001")
		}
		s.log.Return(h, s.now, history.OK, nil)
	}
}

func (b bystander) occupations() map[string][]func(*script) {
	writes := func(s *script) { b.request(s, "setData", b.path("data")) }
	member := wire.Path(fmt.Sprintf("/members/m-%010d", b.client))
	all := map[string][]func(*script){
		"takes a turn at another lock": {b.lockStep(history.Acquire, "create"), writes, b.lockStep(history.Release, "delete")},
		"consumes another queue": {func(s *script) {
			b.request(s, "getChildren", b.path("queue"))
			for _, kind := range []history.FactKind{factkind.DeclaredEnqueued, factkind.DeclaredProcessed} {
				s.tell(b.client, kind, b.path("queue"), &history.Guest{Data: "item"})
			}
		}},
	}
	if b.zooKeeper {
		maps.Copy(all, map[string][]func(*script){
			"keeps another lock":                {b.lockStep(history.Acquire, "create"), writes},
			"takes a lock that has no node":     {b.lockStep(history.Acquire, ""), writes, b.lockStep(history.Release, "")},
			"joins a group":                     {func(s *script) { b.commit(s, "create", member) }},
			"sends a transaction":               {writes, func(s *script) { b.commit(s, "multi", member) }},
			"sends credentials":                 {writes, func(s *script) { b.request(s, "auth", "") }},
			"sends a transaction with no reply": {writes, func(s *script) { s.send(b.client, history.Op{Name: "multi"}, history.Pending) }},
			"leads another election": {func(s *script) {
				b.commit(s, "create", b.path("election")+"/n-0000000001")
				s.tell(b.client, history.DeclaredLeader, b.path("election"), nil)
			}},
		})
	}
	return all
}

func (b bystander) fates() map[string][]func(*script) {
	all := map[string][]func(*script){
		"goes on":          nil,
		"returns":          {func(s *script) { s.tell(b.client, history.Returned, "", nil) }},
		"is killed":        {func(s *script) { s.tell(b.client, history.ClientStopped, "", nil) }},
		"declares a lease": {func(s *script) { s.tell(b.client, history.LeaseGranted, "", &history.Guest{TTL: time.Hour}) }},
	}
	for _, kind := range []string{"pause", "isolate", "cut", "clockrate", "clockjump", "expire"} {
		fault := &history.Fault{Kind: kind, Who: history.Target{Kind: "client", Index: b.client}}
		hosts := &history.Hosts{Clients: []int{b.client}}
		all["suffers "+kind] = []func(*script){
			func(s *script) {
				s.fact(history.Fact{Kind: history.FaultOn, Fault: fault, Hosts: hosts})
			},
			func(s *script) {
				s.fact(history.Fact{Kind: history.FaultOff, Fault: fault, Hosts: hosts})
			},
		}
	}
	return all
}

// event is a fact, or the call or the return of an operation.
type event struct {
	position uint64
	at       clock.Instant
	fact     *history.Fact
	op       *history.Op
}

func (s *script) events() (all []event) {
	for i := range s.log.Facts {
		f := &s.log.Facts[i]
		all = append(all, event{position: f.Seq, at: f.At, fact: f})
	}
	for i := range s.log.Ops {
		op := &s.log.Ops[i]
		all = append(all, event{position: op.Call, at: op.CallAt, op: op})
		if op.Return != 0 {
			all = append(all, event{position: op.Return, at: op.ReturnAt, op: op})
		}
	}
	slices.SortFunc(all, func(a, b event) int { return cmp.Compare(a.position, b.position) })
	return all
}

// slots returns the positions before which something can happen: not within a server's report of a transaction, or after the census.
func (s *script) slots() (positions []uint64) {
	reports := []history.FactKind{history.Established, history.NodeCreated, history.NodeDeleted, history.NodeChanged, history.SessionClosed}
	for _, e := range s.events() {
		if e.fact == nil || !slices.Contains(reports, e.fact.Kind) {
			positions = append(positions, e.position)
		}
		if e.fact != nil && e.fact.Kind == history.Census {
			break
		}
	}
	return positions
}

// zxidGap leaves room for the transactions of bystanders.
const zxidGap = 100

// mixedWith returns a copy of a history with additions, and whether the run would still be waiting where the history gave up.
func (s *script) mixedWith(additions []addition) (mixed *script, awaited bool) {
	mixed = &script{session: map[int]wire.SessionID{}}
	mixed.log.HoldRules = s.log.HoldRules
	mixed.log.Initial = s.log.Initial
	slots, calls, gap := s.slots(), map[*history.Op]history.Handle{}, either[wire.Zxid](s.isRecorded(), 1, zxidGap)
	for _, e := range s.events() {
		for len(additions) > 0 && slots[additions[0].slot] == e.position {
			mixed.now = mixed.now.Add(time.Duration(additions[0].share * float64(e.at.Sub(mixed.now))))
			additions[0].do(mixed)
			additions = additions[1:]
		}
		mixed.now = e.at
		switch {
		case e.fact != nil:
			if e.fact.Kind == history.ProgressAwaited {
				awaited = mixed.awaitsLocks()
			}
			mixed.copyFact(*e.fact, gap)
		case e.position == e.op.Call:
			calls[e.op] = mixed.copyCall(*e.op, gap)
		default:
			mixed.log.Return(calls[e.op], e.at, e.op.Status, nil)
		}
	}
	return mixed, awaited
}

// awaitsLocks is undecided for a patient run that has finished waiting for its queues.
func (s *script) awaitsLocks() bool {
	log := s.log.Sorted()
	log.Fact(history.Fact{Kind: factkind.FlowsAwaited, At: s.now})
	return programs.Undecided(log, s.now, time.Hour)
}

func (s *script) copyFact(f history.Fact, gap wire.Zxid) {
	f.Zxid, f.Hash = f.Zxid*gap, f.Hash*uint64(gap)
	s.zxid = max(s.zxid, f.Zxid)
	s.fact(f)
}

func (s *script) copyCall(op history.Op, gap wire.Zxid) history.Handle {
	op.Zxid, op.Status, op.Return, op.ReturnAt = op.Zxid*gap, history.Pending, 0, 0
	if op.Detail != nil {
		detail := *op.Detail
		detail.Since *= gap
		op.Detail = &detail
	}
	return s.log.Call(s.now, op)
}
