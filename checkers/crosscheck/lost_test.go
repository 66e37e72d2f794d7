package crosscheck_test

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// Each of these once raised a false alarm. Unlike a plan that was hunted, a story does not hang on latencies.
func TestStoriesOfLostAnswers(t *testing.T) {
	for name, story := range map[string]string{
		"the root is there from the start":   "java: 1 exists /",
		"so is the configuration":            "java: 1 get /zookeeper/config",
		"a multi makes a node stay":          "java: 1 ephemeral /a; 1 renew /a; 1 get /a",
		"a child that nobody can name":       "java: 1 container /a; 1 create /a/b; 1 number /a/b lost; 1 delete /a/b",
		"a number that is taken":             "java: 1 create /a; 1 create /a/b0000000001; 1 number /a/b",
		"taken within one multi":             "java: 1 +number+create /a,/a0000000000",
		"a name with a space":                "java: 1 create /a; 1 create /a/b_c lost; 2 children /a",
		"a multi sets the root":              "kazoo: 1 get /; 1 +set / lost",
		"who may not read is not told":       "java: 1 create /a; 1 hide /a; 1 watchall /a; 1 set /a",
		"a watch replaces another":           "java: 1 create /a; 1 watch /a; 1 watchall /a; 1 create /a/b",
		"the probe is locked out":            "java: 1 freeze /",
		"a container is one no more":         "java: 1 container /a; 1 renew /a lost; 1 create /a/b; 1 delete /a/b",
		"a multi lets it count anew":         "java: 1 create /a; 1 number /a/b; 1 delete /a/b0000000000; 1 renew /a lost; 1 number /a/b",
		"told of a number in a multi":        "java: 1 create /a; 2 watch /a; 1 +number /a/b lost; 1 set /a; 1 create /a/c",
		"the same, of an ephemeral one":      "java: 1 create /a; 2 watchall /a; 1 +queue+create /a/b,/a/c lost; 1 set /a",
		"the same, at the root":              "java: 2 watch /; 1 number / lost; 1 set /; 1 create /c",
		"told late of a hidden node":         "java: 1 create /a; 2 getw /a; 1 hide /a; 1 delete /a; 2 watch /a crash; 2 sync / blackout",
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
	stories    = flag.Uint64("stories", slowtest.Size[uint64](40, 100), "how many stories are drawn")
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

// drawStory draws some verbs, paths and fates first, and its calls of those: so that rare ones meet.
func drawStory(key rng.Key) string {
	some := func(what string, count uint64, always string, of []string) []string {
		all := strings.Fields(always)
		for i := range count {
			all = append(all, rng.Pick(key.Of(what).Int(i), of...))
		}
		return all
	}
	does := some("verbs", 7, "create create ephemeral set delete get + +", slices.Sorted(maps.Keys(verbs)))
	for range 3 {
		does = append(does, strings.Fields(rng.Pick(key.Of("theme"), "", "+ + + + + children get", "+ + set create delete getw existsw childrenw watch watchall unwatch"))...)
	}
	within := some("parts", 3, "create set delete", slices.Sorted(maps.Keys(parts)))
	paths := some("paths", 2, "/a /a /a /a /a/b /a/b", oddPaths)
	fates := some("fates", 4, "- -", strings.Fields("- lost lost lost untold expired dies crash blackout and and"))
	calls := []string{"1 " + rng.Pick(key.Of("first"), "create", "create", "container", "exists") + " /a"}
	for i := range uint64(16) {
		k := key.Int(i)
		verb, path := rng.Pick(k.Of("verb"), does...), rng.Pick(k.Of("path"), paths...)
		if verb == "+" {
			verb = "+" + rng.Pick(k.Of("part"), within...)
			for j := range k.Of("parts").Below(3) {
				verb += "+" + rng.Pick(k.Of("part").Int(j), within...)
				path += "," + rng.Pick(k.Of("path").Int(j), paths...)
			}
		}
		calls = append(calls, fmt.Sprint(1+k.Of("client").Below(3), " ", verb, " ", path, " ", rng.Pick(k.Of("fate"), fates...)))
	}
	return rng.Pick(key.Of("policy"), "java", "curator", "kazoo") + ": " + strings.Join(calls, "; ")
}

// In a path "_" stands for a space.
var oddPaths = strings.Fields("/a /a /a/b /a/c /a/b/c /a/b0000000000 /a/b0000000001 /a0000000000 / /zookeeper /zookeeper/config /zookeeper/quota /a/ a /a//b /a/. /a/b_c")

// played runs a story: a policy, and calls one after the other, each with its client, verb, path, and perhaps a fate.
// "+delete+create /a,/b" is a multi.
func played(t *testing.T, story string, seed uint64) *outcome.Outcome {
	s := scenarios.Calls()
	s.Service = scenarios.ZooKeeper()
	s.Service.Server = scenarios.Wire().Service.Server // which has nodes with a time to live, and takes idle ones away
	p := s.Draw(seed)
	p.Knobs.ContainerCheck = millis(2000)
	s.Program = &workloads.Program{Run: act, Verbs: []string{"call.story"}}
	policy, calls, _ := strings.Cut(story, ": ")
	p.Policy, p.Faults, p.Ops, p.Duration = policy, nil, nil, millis(3000)
	for i, call := range strings.Split(calls, "; ") {
		words := append(strings.Fields(call), "")
		op := workloads.Op{Client: int(words[0][0] - '0'), At: p.Duration, Do: "call.story", Path: "/", Value: fmt.Sprint("v", i, " ", call), For: millis(12_000)}
		befall(p, &op, words[3])
		p.Ops = append(p.Ops, op)
	}
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true, Second: crossCheck(0)})
	require.NotEmpty(t, out.Checks, out.Reason)
	return out
}

func millis(n int) clock.Span { return clock.Span(time.Duration(n) * time.Millisecond) }

// befall gives a call its time and its fate, which strikes while slow disks keep its answer back.
func befall(p *scenarios.Plan, op *workloads.Op, fate string) {
	if fate == "and" { // the next call does not wait for it, and they share their fate if they are of one client
		p.Duration += millis(1)
		return
	}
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
	case "crash":
		p.Faults = append(p.Faults, fault.Clause{Kind: fault.Kill, Who: fault.Leader(), At: op.At + millis(60), For: millis(500)})
	case "blackout":
		p.Faults = append(p.Faults, fault.Clause{Kind: fault.Kill, Who: fault.Servers(), At: op.At + millis(60), For: millis(300)})
	case "untold": // the client gets the answer, and the program has given up
		op.For = millis(60)
	case "waits": // nothing, until all that is over
		p.Duration += millis(10_000)
	}
}
