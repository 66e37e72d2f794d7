package workload

import (
	"strconv"

	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
)

// State is what the clients of one run share. It survives their restarts. The zero value is ready to use.
type State struct {
	Rules engine.Rules
	Base  int // what is added to each value; they count from 1
	// Cost, if set, returns how much work the run has been so far, in any unit. It must be deterministic.
	Cost func() uint64
	// Source makes the transactions, if the workload has any.
	Source transactions.Source

	values    int // how many were handed out
	processes int // likewise
	acked     []string
	seen      map[string]bool  // the values that a dequeue or the last final read returned
	everRead  map[string]bool  // the values that any read of a set or a log returned
	doubtful  int              // the dequeues that have not ended, or whose outcome is unknown
	keyOf     map[string]int   // by each value that a committed transaction has appended
	appended  map[int64]string // the value whose append was acknowledged last at each offset
	displaced map[string]bool  // the values whose offset a later append has taken
	silent    []refusal        // of the servers that have answered no read of the comparison of replicas

	waiting
}

// NewProcess returns a number for history.Op.Process. A client needs another after a call of unknown outcome, which stays
// concurrent with all later ones.
func (s *State) NewProcess() int {
	s.processes++
	return s.processes
}

// Begin notes that a call begins. If it writes, it gets a value which no other call has.
func (s *State) Begin(c Call) Call {
	switch {
	case c.Name == Txn:
		return s.beginTransaction(c)
	case c.Writes():
		s.values++
		c.Value = strconv.Itoa(s.Base + s.values)
	case c.Name == Dequeue:
		s.doubtful++
	}
	return c
}

// End notes how a call has ended.
func (s *State) End(c Call, r Reply, status history.Status) {
	if c.Name == Dequeue && status != history.Unknown {
		s.doubtful--
	}
	if status != history.OK || c.AtReplica() {
		return
	}
	if c.Name == Txn {
		s.endTransaction(c, r)
		return
	}
	if s.seen == nil {
		s.seen, s.everRead = map[string]bool{}, map[string]bool{}
	}
	if c.Name == Append {
		s.noteOffset(r.Offset, c.Value)
	}
	if c.Final {
		clear(s.seen)
	}
	switch {
	case c.Writes():
		s.acked = append(s.acked, c.Value)
	case c.Name == Dequeue:
		s.seen[r.Value] = true
	}
	for _, v := range r.All() {
		s.everRead[v] = true
		s.seen[v] = s.seen[v] || c.Final
	}
}

func (s *State) noteOffset(offset int64, value string) {
	if s.appended == nil {
		s.appended, s.displaced = map[int64]string{}, map[string]bool{}
	}
	if earlier, taken := s.appended[offset]; taken {
		s.displaced[earlier] = true
	}
	s.appended[offset] = value
}

// missing returns the acknowledged values that have not been seen.
func (s *State) missing() (values []string) {
	for _, v := range s.acked {
		if !s.seen[v] {
			values = append(values, v)
		}
	}
	return values
}

// lacksValueThatWasRead reports whether the last final read lacks a value that an earlier read had.
func (s *State) lacksValueThatWasRead() bool {
	for v := range s.everRead { //tidy:order-free any will do
		if !s.seen[v] {
			return true
		}
	}
	return false
}
