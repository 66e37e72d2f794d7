package processes

import (
	"os"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/golang"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
)

// A Go program has no stack for each thread, and its client libraries take requests through channels. So its goroutines go
// to the tracker that follows those of guests in a bubble.

// IsUsersGo reports whether the real file of an executable is a Go test, or a Go program whose source is on this machine or in
// the module of a directory. The lines of any other Go program, such as a downloaded server, are not the user's.
func IsUsersGo(file, dir string) bool {
	b, err := golang.Open(file)
	if err != nil {
		return false
	}
	if b.IsTest || goroutines.ModuleAt(b.Module, dir).IsThere() {
		return true
	}
	_, err = os.Stat(b.Main)
	return err == nil && !strings.Contains(b.Main, "@v")
}

// goProgram is what a Process of Go has in place of a runtime and its libraries.
type goProgram struct {
	file    *golang.Binary
	binary  golang.Process // from the first visit on
	tracker *goroutines.Tracker
	looks   int
	// wroteAt is the length of the history before the first write whose request the tracker has not seen, if hasWritten.
	wroteAt    int
	hasWritten bool
}

// GoProcess begins a process whose executable IsUsersGo.
func (g *Guest) GoProcess(file, dir string) *Process {
	b, _ := golang.Open(file) // IsUsersGo has opened it
	tracker := goroutines.NewSharing(g.log, goroutines.ModuleAt(b.Module, dir), g.store)
	g.trackers = append(g.trackers, tracker)
	return &Process{Guest: g, golang: &goProgram{file: b, tracker: tracker}}
}

// maxLooks bounds the cost of a program that stays busy. Its later requests have no call sites.
const maxLooks = 50_000

// visitGo calls read unless the process has cost too much.
func (p *Process) visitGo(t Thread, read func(*goProgram)) {
	p.golang.looks++
	if p.golang.looks > maxLooks {
		return
	}
	err := p.memory.Visit(t.Memory, func() {
		if x := p.golang; x.binary.Binary == nil {
			x.binary = x.file.Loaded(t.Auxv)
		}
		read(p.golang)
	})
	if err != nil && p.problem == "" {
		p.problem = err.Error()
	}
}

func (p *Process) look(x *goProgram) {
	var all []goroutines.Goroutine
	for _, g := range x.binary.Goroutines(&p.memory) {
		if !slices.ContainsFunc(g.Stack, runsTest) {
			all = append(all, goroutines.Goroutine{ID: g.ID, Client: p.number, State: g.State, Stack: x.tracker.Stack(g.Stack)})
		}
	}
	x.tracker.Observe(p.now(), all)
}

// runsTest reports whether a call only waits for a subtest or for a test's program.
func runsTest(s history.Site) bool {
	return s.Function == "testing.(*T).Run" || s.Function == "testing.runTests" || strings.HasSuffix(s.Function, "/zootest.(*hunt).beClient")
}

// Polls takes a thread that blocks until a descriptor is ready. In Go, no goroutine can run then.
func (p *Process) Polls(t Thread) {
	if p.golang != nil {
		p.matchRequests()
		p.visitGo(t, p.look)
	}
}

// Ends ends the sleeps of a process that is killed or has exited.
func (p *Process) Ends() {
	if p.golang != nil {
		p.golang.tracker.Observe(p.now(), nil)
	}
}

func (p *Process) goSends(t Thread, b []byte) {
	if requestsIn(b) == nil {
		return
	}
	p.visitGo(t, func(x *goProgram) {
		p.matchRequests()
		p.look(x)
		x.tracker.SentToZooKeeper(p.number, x.tracker.Stack(x.binary.StackOf(&p.memory, t.ID)))
		if !x.hasWritten {
			x.wroteAt, x.hasWritten = len(p.log.Ops), true
		}
	})
}

// matchRequests finds the callers of what was written, once the history has it.
func (p *Process) matchRequests() {
	x := p.golang
	isOwn := func(op history.Op) bool { return op.Kind == history.Wire && op.Client == p.number }
	if x.hasWritten && slices.ContainsFunc(p.log.Ops[x.wroteAt:], isOwn) {
		x.tracker.Requested()
		x.hasWritten = false
	}
}

func (p *Process) goStep(t Thread) (s *Step) {
	p.visitGo(t, func(x *goProgram) {
		stack := x.tracker.Stack(x.binary.StackOf(&p.memory, t.ID))
		if lines, logs := stack.Printing(); lines != nil {
			s, p.hasLines = &Step{guest: p.Guest, lines: lines, logged: logs}, true
		}
	})
	return s
}
