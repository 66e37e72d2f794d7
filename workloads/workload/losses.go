package workload

import (
	"math"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/opname"
)

// Losses compares the acknowledged writes of a history with what was read. The checkers decide whether a loss breaks a rule.
type Losses struct {
	Acknowledged []Written
	Missing      []Written // those that a read which should have had them lacks
	ReadBack     bool      // some read has returned a value that a client wrote
}

// Kept returns the acknowledged writes that are not missing.
func (l Losses) Kept() []Written {
	missing := map[Written]bool{}
	for _, x := range l.Missing {
		missing[x] = true
	}
	return slices.DeleteFunc(slices.Clone(l.Acknowledged), func(x Written) bool { return missing[x] })
}

// Written is a write with its value.
type Written struct {
	*history.Op
	Value string
}

// Losses reads them from the operations of a history.
func (w Workload) Losses(ops []history.Op) (l Losses) {
	if w.Kind == Transactions {
		return lossesOfTransactions(ops)
	}
	writes := map[string]*history.Op{}
	var reads []*history.Op
	for i := range ops {
		op := &ops[i]
		switch isWrite := opname.IsWrite(op); {
		case isWrite && op.Status == history.OK:
			l.Acknowledged = append(l.Acknowledged, Written{op, valueOf(op)})
			fallthrough
		case isWrite:
			writes[valueOf(op)] = op
		case returnsValues(op):
			reads = append(reads, op)
		}
	}
	l.ReadBack = slices.ContainsFunc(reads, func(read *history.Op) bool {
		return slices.ContainsFunc(valuesOf(read), func(v string) bool { return writes[v] != nil })
	})
	isKept := w.keptInCollection(reads)
	if w.Kind == Register {
		isKept = keptInRegister(reads, writes)
	}
	l.Missing = slices.DeleteFunc(slices.Clone(l.Acknowledged), isKept)
	return l
}

// keptInCollection returns a function that says whether the last read leaves no doubt about a write.
func (w Workload) keptInCollection(reads []*history.Op) func(Written) bool {
	var last *history.Op
	found := map[string]bool{}
	for _, read := range reads {
		if opname.Is(read, opname.FinalRead, Dequeue) {
			last = read
		}
	}
	for _, read := range reads {
		if read == last || w.Kind == Queue {
			for _, v := range valuesOf(read) {
				found[v] = true
			}
		}
	}
	return func(x Written) bool { return last == nil || x.Return > last.Call || found[x.Value] }
}

// keptInRegister returns a function that says whether no read after a write returns what its key held before.
func keptInRegister(reads []*history.Op, writes map[string]*history.Op) func(Written) bool {
	// oldest is the earliest end of a write whose value this read or a later one of its key returns. It is 0 for no value.
	type sighting struct{ call, oldest uint64 }
	byKey := map[string][]sighting{} // the latest first
	for _, read := range slices.Backward(reads) {
		s, later := sighting{read.Call, math.MaxUint64}, byKey[read.Name]
		if w := writes[read.Text]; w == nil {
			s.oldest = 0
		} else if w.Status == history.OK {
			s.oldest = w.Return
		}
		if len(later) > 0 {
			s.oldest = min(s.oldest, later[len(later)-1].oldest)
		}
		byKey[read.Name] = append(later, s)
	}
	return func(x Written) bool {
		all := byKey[x.Name]
		after := sort.Search(len(all), func(i int) bool { return all[i].call < x.Return })
		return after == 0 || all[after-1].oldest > x.Call
	}
}

// valueOf returns the value that an operation writes.
func valueOf(write *history.Op) (value string) {
	switch write.Kind {
	case edn.RegisterWrite:
		return write.Text
	case edn.CompareAndSet:
		_, value = edn.Change(write.Text)
		return value
	}
	write.Args.Decode(&value) // the workload has encoded it
	return value
}

// returnsValues reports whether valuesOf applies to an operation.
func returnsValues(op *history.Op) bool {
	return op.Status == history.OK && (op.Kind == edn.RegisterRead || opname.Is(op, Read, opname.FinalRead, Dequeue, opname.Done))
}

// valuesOf returns the values that a read has returned, or the job that a worker has done.
func valuesOf(read *history.Op) []string {
	var r Reply
	switch {
	case read.Kind == edn.RegisterRead:
		return []string{read.Text}
	case read.Name == opname.Done:
		return []string{valueOf(read)}
	case read.Result.Decode(&r.Value) == nil:
		return []string{r.Value}
	case read.Result.Decode(&r.Values) != nil:
		read.Result.Decode(&r.Entries) // the only form that is left
	}
	return r.All()
}
