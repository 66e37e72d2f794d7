package actor

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// Kind is the kind of an Actor. Diagrams list the kinds in this order.
type Kind int

// The kinds of Actor.
const (
	None     Kind = iota // an unknown process, or no target
	Faults               // the simulator, whose state is the active faults
	Client               // Number is from 1
	Probe                // the client that checks for progress after the faults
	Resource             // what a lock protects; it has a Name
	Server               // Number is from 1
	Service              // the servers as a whole
	Tree                 // the znodes that server Number has applied
)

// Actor is a process, or something else that acts or has state in a run.
type Actor struct {
	Kind   Kind
	Number int
	Name   string
}

// Process returns the process that history.Op.Client names.
func Process(client int) Actor {
	switch {
	case client < 0:
		return ServerNumber(-client)
	case client == 0:
		return Actor{Kind: Probe}
	}
	return Actor{Kind: Client, Number: client}
}

// ServerNumber returns server n.
func ServerNumber(n int) Actor { return Actor{Kind: Server, Number: n} }

// IsProcess reports whether the actor is a client, the probe or a server.
func (a Actor) IsProcess() bool { return a.Kind == Client || a.Kind == Probe || a.Kind == Server }

func (a Actor) String() string {
	switch a.Kind {
	case Faults:
		return "faults"
	case Client, Probe:
		return history.ClientName(a.Number)
	case Resource:
		return "resource " + a.Name
	case Server:
		return history.ClientName(history.ServerAsClient(a.Number))
	case Service:
		return "servers"
	case Tree:
		return "tree of " + ServerNumber(a.Number).String()
	}
	return ""
}

// Sorted returns the distinct actors, ordered by kind, number and name.
func Sorted(all []Actor) []Actor {
	return slices.Compact(slices.SortedFunc(slices.Values(all), func(a, b Actor) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Number, b.Number), cmp.Compare(a.Name, b.Name))
	}))
}

// NameIn is String with the host names of a history.
func (a Actor) NameIn(log *history.Log) string {
	switch a.Kind {
	case Client:
		return log.HostName(a.Number)
	case Server:
		return log.HostName(history.ServerAsClient(a.Number))
	}
	return a.String()
}

// IsOfProcess reports whether a fact is of a kind that only processes record, so that its Client 0 is the probe.
func IsOfProcess(f *history.Fact) bool {
	return slices.Contains([]history.FactKind{history.StackPrinted, history.ConnectionsListed, history.ProcessFailed, history.AssertionEvaluated, history.FinalCheckEnded}, f.Kind)
}

// TargetName is the name of a fault's target, with the host names of a history.
func TargetName(log *history.Log, t history.Target) string {
	switch {
	case t.Index > 0 && t.Kind == "server":
		return ServerNumber(t.Index).NameIn(log)
	case t.Index != 0 && t.Kind == "client":
		return log.HostName(t.Index)
	}
	return t.String()
}

// NamedFault returns a copy of a fault that prints the host names of a history. It is for display only.
func NamedFault(log *history.Log, f *history.Fault) *history.Fault {
	named := *f
	for _, t := range []*history.Target{&named.Who, &named.From, &named.To, &named.Of} {
		*t = history.Target{Kind: TargetName(log, *t)}
	}
	return &named
}
