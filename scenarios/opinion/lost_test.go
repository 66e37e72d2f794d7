package opinion_test

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/rng"
	"github.com/zoobreak/zoobreak/internal/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/opinion"
	"github.com/zoobreak/zoobreak/scenarios/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// Each of these once raised a false alarm. Unlike a plan that was hunted, a story does not hang on latencies.
func TestStoriesOfLostAnswers(t *testing.T) {
	for name, story := range map[string]string{
		"the root is there from the start":   "java: 1 exists /",
		"so is the configuration":            "java: 1 get /zookeeper/config",
		"a multi makes a node stay":          "java: 1 ephemeral /a; 1 renew /a; 1 get /a",
		"a check leaves an ACL in doubt":     "java: 1 create /a; 2 setacl /a lost; 2 check /a lost; 1 get /a",
		"sent again by another session":      "curator: 1 ephemeral /a expired; 2 set /a waits; 2 get /a",
		"the same, and refused":              "curator: 1 ephemeral /a expired; 2 get /a; 2 get /a; 2 get /a; 2 create /a waits",
		"the same, within a multi":           "curator: 1 multi /a expired; 2 set /a waits; 2 get /a",
		"the same, with a number":            "curator: 1 queue /a expired; 2 get /a0000000000 waits; 2 get /a0000000000",
		"a version is newer than the data":   "java: 1 create /a lost; 1 set /a untold; 1 set /a lost; 2 exists /a; 2 get /a",
		"a parent is made anew, and a child": "java: 1 ephemeral /a; 1 close /a; 2 create /a lost; 2 create /a/b; 2 get /a",
	} {
		out := played(t, story, 1)
		assert.Empty(t, out.Findings(), name)
		struck := slices.DeleteFunc(out.History.Ops, func(op history.Op) bool {
			return op.Kind != history.Call || op.Status != history.Unknown && op.Tries < 2
		})
		assert.Len(t, struck, strings.Count(story, " lost")+strings.Count(story, " untold")+strings.Count(story, " expired"), name)
	}
}

var (
	firstStory = flag.Uint64("stories.from", 1, "the seed of the first story that is drawn")
	stories    = flag.Uint64("stories", 100, "how many stories are drawn")
)

// Programs of users do more than those of scenarios, and here most of it goes wrong. No judge may find anything.
func TestDrawnStoriesRaiseNoAlarm(t *testing.T) {
	slowtest.Mark(t)
	for seed := *firstStory; seed < *firstStory+*stories; seed++ {
		story := drawStory(rng.New(seed))
		for _, f := range played(t, story, seed).Findings() {
			t.Errorf("%s, seed %d\n%s\n%s", f.Signature, seed, story, f.Message)
		}
	}
}

func drawStory(key rng.Key) string {
	all := slices.Concat(slices.Sorted(maps.Keys(verbs)), strings.Fields("create create ephemeral set set delete delete get get exists"))
	var calls []string
	for i := range uint64(16) {
		k := key.Int(i)
		calls = append(calls, fmt.Sprint(1+k.Of("client").Below(3), " ", rng.Pick(k.Of("verb"), all...), " ",
			rng.Pick(k.Of("path"), "/a", "/a", "/a", "/a", "/a", "/a/b", "/a/b", "/a/b0000000000"), " ",
			rng.Pick(k.Of("fate"), "", "", "lost", "lost", "lost", "lost", "untold", "untold", "expired", "dies")))
	}
	return rng.Pick(key.Of("policy"), "java", "curator", "kazoo") + ": " + strings.Join(calls, "; ")
}

// played runs a story: a policy, and calls one after the other, each with its client, verb, path, and perhaps a fate.
func played(t *testing.T, story string, seed uint64) *outcome.Outcome {
	s := scenarios.Calls()
	p := s.Draw(seed)
	s.Program = &workloads.Program{Run: act}
	policy, calls, _ := strings.Cut(story, ": ")
	p.Policy, p.Faults, p.Ops, p.Duration = policy, nil, nil, millis(3000)
	for i, call := range strings.Split(calls, "; ") {
		words := append(strings.Fields(call), "")
		op := workloads.Op{Client: int(words[0][0] - '0'), At: p.Duration, Do: "call." + words[1], Path: wire.Path(words[2]), Value: fmt.Sprint("v", i), For: millis(12_000)}
		befall(p, &op, words[3])
		p.Ops, s.Program.Verbs = append(p.Ops, op), append(s.Program.Verbs, op.Do)
	}
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true, Second: opinion.Judge{}.Second})
	require.NotEmpty(t, out.Checks, out.Reason)
	return out
}

func millis(n int) clock.Span { return clock.Span(time.Duration(n) * time.Millisecond) }

// befall gives a call its time and its fate, which strikes while slow disks keep its answer back.
func befall(p *scenarios.Plan, op *workloads.Op, fate string) {
	p.Duration += millis(1500)
	p.Faults = append(p.Faults, fault.Clause{Kind: fault.SlowDisk, Who: fault.Servers(), At: op.At - millis(50), For: millis(200), Extra: millis(150)})
	strike := func(kind fault.Kind, lasts int) {
		p.Faults = append(p.Faults, fault.Clause{Kind: kind, Who: fault.Client(op.Client), At: op.At + millis(60), For: millis(lasts)})
	}
	switch fate {
	case "lost": // the connection breaks
		strike(fault.Reset, 0)
	case "expired": // the client is cut off until its session is over
		strike(fault.Cut, 8000)
	case "dies":
		strike(fault.Kill, 1000)
	case "untold": // the client gets the answer, and the program has given up
		op.For = millis(60)
	case "waits": // nothing, until all that is over
		p.Duration += millis(10_000)
	}
}

// call is what a verb needs.
type call struct {
	client.Client
	ctx  context.Context
	path wire.Path
	data []byte
}

// verbs do not look at their answers: the judges do.
var verbs = map[string]func(call){
	"create":    func(c call) { c.Create(c.ctx, c.path, c.data, client.Persistent) },
	"ephemeral": func(c call) { c.Create(c.ctx, c.path, c.data, client.Ephemeral) },
	"container": func(c call) { c.Create(c.ctx, c.path, c.data, client.Container) },
	"number":    func(c call) { c.Create(c.ctx, c.path, c.data, client.PersistentSequential) },
	"queue":     func(c call) { c.Create(c.ctx, c.path, c.data, client.EphemeralSequential) },
	"set":       func(c call) { c.Set(c.ctx, c.path, c.data, -1) },
	"first":     func(c call) { c.Set(c.ctx, c.path, c.data, 0) },
	"delete":    func(c call) { c.Delete(c.ctx, c.path, -1) },
	"setacl":    func(c call) { c.SetACL(c.ctx, c.path, []client.ACL{{Perms: 31, Scheme: "world", ID: "anyone"}}, -1) },
	"multi":     func(c call) { c.Multi(c.ctx, client.Create(c.path, c.data, client.Ephemeral)) },
	"check":     func(c call) { c.Multi(c.ctx, client.Check(c.path, -1)) },
	"renew": func(c call) {
		c.Multi(c.ctx, client.Delete(c.path, -1), client.Create(c.path, c.data, client.Persistent))
	},
	"get":      func(c call) { c.Get(c.ctx, c.path) },
	"exists":   func(c call) { c.Exists(c.ctx, c.path) },
	"children": func(c call) { c.Children(c.ctx, c.path) },
	"close":    func(c call) { c.Close(c.ctx) },
}

func act(p *workloads.Process) {
	for op, ok := p.Next(context.Background()); ok; op, ok = p.Next(context.Background()) {
		ctx, cancel := p.WithTimeout(context.Background(), time.Duration(op.For))
		verbs[strings.TrimPrefix(op.Do, "call.")](call{p.Client, ctx, op.Path, []byte(op.Value)})
		cancel()
	}
}
