package held

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Fault is one fault from its beginning to its end.
type Fault struct {
	history.FaultSpan
	// Felt is until when connections stayed silent after its end, because TCP had backed off. It may be clock.Never.
	Felt clock.Instant
	// Hit are the processes that it selected, numbered as in Op.Client.
	Hit []int
}

// Faults is FaultsOf the history.
func (x *Index) Faults() []Fault { return lazily(&x.faults, func() []Fault { return FaultsOf(x.Log) }) }

// FaultsOf returns the faults of a history in the order in which they began. Each rule that asks when a process was disturbed
// starts from these and from the delays of threads. It adds only its own margins, which decide how long stored plans wait.
func FaultsOf(log *history.Log) (all []Fault) {
	for _, s := range log.FaultSpans() {
		all = append(all, FaultOf(log, s))
	}
	return all
}

// FaultOf completes one span of a history.
func FaultOf(log *history.Log, s history.FaultSpan) Fault {
	f := Fault{FaultSpan: s, Felt: log.AfterBackoff(s.End())}
	if hosts := s.On.Hosts; hosts != nil {
		f.Hit = slices.Clone(hosts.Clients)
		for _, server := range hosts.Servers {
			f.Hit = append(f.Hit, history.ServerAsClient(server))
		}
	}
	return f
}

// Active returns the time from the beginning of the fault to its end.
func (f Fault) Active() Interval { return Interval{f.On.At, f.End()} }

// Noticeable extends Active for as long as connections stayed silent.
func (f Fault) Noticeable() Interval { return Interval{f.On.At, f.Felt} }

// Delaying extends Active until a request that the fault has delayed can have its reply.
func (f Fault) Delaying() Interval {
	return Interval{f.On.At, After(f.End(), 2*time.Duration(f.On.Fault.Extra))}
}

// MayReach reports whether the fault can affect a process at all. One of a link or of a server can affect any.
func (f Fault) MayReach(process int) bool {
	return f.On.Hosts == nil || len(f.On.Hosts.Servers) > 0 || f.Hits(process)
}

// OnlyClients returns the clients that the fault affects, if it affects nothing else.
func (f Fault) OnlyClients() []int {
	if hosts := f.On.Hosts; hosts != nil && len(hosts.Servers) == 0 {
		return hosts.Clients
	}
	for _, end := range []history.Target{f.On.Fault.From, f.On.Fault.To} {
		if end.Kind == "client" {
			return []int{end.Index}
		}
	}
	return nil
}

// Hits reports whether the fault selected a process.
func (f Fault) Hits(client int) bool { return slices.Contains(f.Hit, client) }

// Is reports whether the fault is of one of the kinds.
func (f Fault) Is(kinds ...string) bool { return f.On.Fault.Is(kinds...) }

// FirstFault returns the position at which the first fault began, or Endless.
func (x *Index) FirstFault() uint64 {
	if all := x.Faults(); len(all) > 0 {
		return all[0].On.Seq
	}
	return Endless
}

// losesData reports whether a fact begins a fault after which the ensemble is empty, or has an older backup.
func losesData(f *history.Fact) bool {
	return f.Kind == history.FaultOn && f.Fault.Is("redeploy", "restore")
}

// eras splits the facts at each loss of data, which begins the next part. Zxids order only the changes within one part.
func (x *Index) eras() (all [][]history.Fact) {
	start := 0
	for i := range x.Facts {
		if losesData(&x.Facts[i]) {
			all, start = append(all, x.Facts[start:i]), i
		}
	}
	return append(all, x.Facts[start:])
}
