package defects

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// This file recognizes libraries that do not get back to a server.

// kazoo logs these. A history has no other record of a lookup.
var kazooCannotResolve = regexp.MustCompile(`Cannot resolve (\S+): \[Errno`)

const kazooOutOfRetries = "within the connection retry policy"

// failedLookup recognizes a client that has closed itself after one round of failed lookups: by its exception, by a view that it
// was still watching, or by a process that waits or has fallen silent.
func failedLookup(s *symptom) *history.Op {
	switch {
	case s.throws("ConnectionClosedError"):
		return s.finalLookup(s.failure.Client, s.failure.Seq)
	case s.view != nil && s.watchedToTheEnd(s.view):
		return s.finalLookup(s.view.Client, held.Endless)
	case s.waiter != 0:
		return s.finalLookup(s.waiter, s.by)
	}
	for _, client := range s.silent {
		if lookup := s.finalLookup(client, s.by); lookup != nil {
			return lookup
		}
	}
	return nil
}

// watchedToTheEnd reports whether a process had ignored no event of a view, and no new session, when it last heard of a server.
func (s *symptom) watchedToTheEnd(view *history.Fact) bool {
	read := s.lastSent(view.Client, func(op *history.Op) bool { return op.Watches && op.Path == view.Path })
	hello := s.lastSent(view.Client, func(op *history.Op) bool { return held.IsHandshake(op) && op.Status == history.OK })
	if read == nil || hello == nil {
		return false
	}
	heard, _ := s.Session(hello.Session).LastHeard()
	if read.Call < hello.Call && heard.Sub(hello.ReturnAt) > atOnce { // kazoo drops its watches at a reconnect
		return false
	}
	w := s.watchOf(read)
	return w == nil || w.Fired == nil || heard.Sub(w.Fired.At) <= atOnce
}

// finalLookup returns the last failed lookup of a process that has not dialed since, and has had at most two whole rounds of them:
// that of its client, and that of a new one in its place. A kazoo without the defect tries again, until its user stops it or its user's
// retry policy ends.
func (s *symptom) finalLookup(client int, by uint64) (last *history.Op) {
	var dialed uint64
	for i := range s.Facts {
		if f := &s.Facts[i]; f.Kind == history.Dialed && f.Client == client && f.Seq < by && f.Guest.ZooKeeper {
			dialed = f.Seq
		}
	}
	const mostRounds = 2
	lookups := map[string]int{} // by host
	for i := range s.Ops {
		op := &s.Ops[i]
		if op.Kind != history.Note || op.Client != client || op.Call < dialed || op.Call > by || s.Died.Between(client, op.Call, by) {
			continue
		}
		match := kazooCannotResolve.FindStringSubmatch(op.Name)
		if strings.Contains(op.Name, kazooOutOfRetries) || match != nil && lookups[match[1]] == mostRounds {
			return nil
		}
		if match != nil {
			lookups[match[1]]++
			last = op
		}
	}
	if rounds := slices.Collect(maps.Values(lookups)); len(slices.Compact(rounds)) > 1 { //tidy:order-free all are equal or not
		return nil // the last round was cut short
	}
	injected := func(f held.Fault) bool { return f.Is("dnsfail") && f.Hits(client) && f.On.Seq < last.Call }
	if last == nil || !slices.ContainsFunc(s.Faults(), injected) { // otherwise the name is wrong
		return nil
	}
	return last
}

// OfSlowFailover returns the defect for which a process waits too long for a handshake, if its library has one.
func OfSlowFailover(x *held.Index, client int) (Defect, bool) {
	if s := (symptom{Index: x}); !s.usesLibrary(client, currentZK) {
		return Defect{}, false
	}
	return Find(GoSlowHandshake)
}
