package reports

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// isWorkloadCall reports whether an operation is told by returnText.
func (w wording) isWorkloadCall(op *history.Op) bool {
	return opname.IsCall(op) && (w.topic == aboutWorkload || w.processes || op.Server != 0 || opname.Is(op, opname.FinalRead, opname.ReplicaRead))
}

// returnText describes a call of a workload as of its return. A timeline has it there, after the requests that it made.
func (w wording) returnText(op *history.Op) string {
	call, result := callText(op), resultText(op)
	if op.Server != 0 && !opname.Is(op, opname.ReplicaRead) {
		call += " at " + w.log.HostName(history.ServerAsClient(op.Server))
	}
	switch {
	case opname.Is(op, opname.Done):
		return "declares the job " + name(string(op.Args)) + " done"
	case op.Return == 0:
		return ended(op, "begins "+call, "")
	case op.Status != history.OK:
		return ended(op, "gets no result from "+call, "learns that "+call+" has failed")
	case opname.IsWrite(op) && result != "":
		return "gets the acknowledgment of " + call + ", with " + result
	case opname.IsWrite(op):
		return "gets the acknowledgment of " + call
	case result != "":
		return "gets " + result + " from " + call
	}
	return "completes " + call
}

// callText names a call of a workload, as a noun.
func callText(op *history.Op) string {
	switch {
	case op.Kind != history.Operation:
		return name(string(op.Kind)) + " " + operation(op)
	case op.Name == opname.FinalRead:
		return "the final read"
	case op.Name == opname.ReplicaRead:
		var at opname.Replica
		op.Args.Decode(&at) // without it the text only lacks the names
		return "a read of " + cmp.Or(name(at.Key), "everything") + " at " + name(at.Host)
	}
	return invocation(op)
}

// resultText only counts the values of a read after the faults. What matters is those that it lacks, which the finding names.
func resultText(op *history.Op) string {
	var set []string
	var log map[int64]string
	if opname.Is(op, opname.FinalRead, opname.ReplicaRead) && (op.Result.Decode(&set) == nil || op.Result.Decode(&log) == nil) {
		return printable.Count(len(set)+len(log), "value")
	}
	return name(string(op.Result))
}

// workloadContext returns the first write that each other server acknowledges after the first of the evidence: it shows
// that two servers took writes, or that another has taken over. The hundreds of other calls explain nothing.
func (n *narrator) workloadContext() (events []event) {
	shown := map[int]bool{0: true}
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		if op.Status != history.OK || !opname.IsWrite(op) || op.Return < n.from || op.Return > n.to {
			continue
		}
		if !shown[op.Server] && !n.evidence[op.Call] {
			events = append(events, n.logLine(op))
		}
		shown[op.Server] = true
	}
	return events
}

// explainingCalls returns the write whose value a wrong read returned, and the first dequeue that may have taken a lost value.
func (n *narrator) explainingCalls() (ops []*history.Op) {
	for i := range n.log.Ops {
		if op := n.explanationOf(&n.log.Ops[i]); op != nil {
			ops = append(ops, op)
		}
	}
	return ops
}

func (n *narrator) explanationOf(cited *history.Op) *history.Op {
	if !n.evidence[cited.Call] {
		return nil
	}
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		wrote := cited.Kind == edn.RegisterRead && opname.IsWrite(op) && op.Name == cited.Name && opname.Written(op) == cited.Text
		took := opname.Is(cited, opname.Enqueue) && opname.Is(op, opname.Dequeue) && op.Status == history.Unknown && op.Return > cited.Call
		if (wrote || took) && op.Call < n.to {
			return op
		}
	}
	return nil
}

// withDataFaultsFirst ranks the faults that can lose a value before all others, if they began between the first and the last of
// the evidence. The earliest that takes data from a disk comes first, and a mere crash last.
func (n *narrator) withDataFaultsFirst(events []event) []event {
	if n.topic != aboutWorkload || len(n.places) == 0 {
		return events
	}
	ranks, next := map[uint64]rank{}, decisive
	for _, f := range n.index.Faults() {
		switch {
		case f.On.Seq < n.places[0] || !slices.ContainsFunc(processesOf(f.On.Hosts), func(p int) bool { return p < 0 }):
		case f.Is("powerloss", "wipe", "rot", "redeploy", "restore"):
			ranks[f.On.Seq], next = next, direct
		case f.Is("kill", "restart"), f.On.Fault.IsGraceful():
			ranks[f.On.Seq] = major
		}
	}
	for i, e := range events {
		if r, loses := ranks[e.pos]; loses && e.Fault {
			events[i].rank = min(e.rank, r)
		}
	}
	return events
}
