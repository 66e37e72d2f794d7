package held

import (
	"slices"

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

// Faults returns them in the order in which they began.
func (x *Index) Faults() []Fault {
	return lazily(&x.faults, func() (all []Fault) {
		for _, s := range x.FaultSpans() {
			f := Fault{FaultSpan: s, Felt: x.AfterBackoff(s.End())}
			if hosts := s.On.Hosts; hosts != nil {
				f.Hit = slices.Clone(hosts.Clients)
				for _, server := range hosts.Servers {
					f.Hit = append(f.Hit, history.ServerAsClient(server))
				}
			}
			all = append(all, f)
		}
		return all
	})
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
