package calls

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Misfit is a call that can break the rules of its workload on a correct server.
type Misfit struct {
	Call    string
	Problem string // completes a sentence about the call
	Remedy  string
}

// Misfit returns the first such call, or nil. OnlyRedis says that no program but Redis runs beside the workload.
func (s *Set) Misfit(timeout time.Duration, onlyRedis bool) *Misfit {
	for _, call := range []string{workload.Dequeue, workload.Read} {
		for _, c := range s.commandsOf(call) {
			if wait, blocks := c.blocksFor(s.sample()); blocks && (wait == 0 || wait >= timeout) {
				return &Misfit{call, fmt.Sprintf("outlasts its timeout of %v when %s finds nothing", timeout, c.name),
					"let it wait for less than the workload's timeout; 0 means for ever"}
			}
			if c.is("MULTI") { // nothing blocks in a transaction
				break
			}
		}
	}
	if s.kind == workload.Log {
		return s.misfitOfLog()
	}
	return s.misfitOfQueue(onlyRedis)
}

func (s *Set) misfitOfLog() *Misfit {
	const remedy = "use RPUSH with LRANGE, or XADD with XRANGE"
	switch write, read := s.soleCommand(workload.Append), s.soleCommand(workload.Read); {
	case write.is("LPUSH", "LPUSHX") && read.is("LRANGE"):
		return &Misfit{workload.Append, "moves all earlier entries, because " + write.name + " prepends", remedy}
	case write.is("SADD", "ZADD", "HSET"):
		return &Misfit{workload.Append, "gets no offset from " + write.name, remedy}
	}
	return nil
}

func (s *Set) misfitOfQueue(onlyRedis bool) *Misfit {
	take := s.soleCommand(workload.Dequeue)
	if take.is("LINDEX", "LRANGE", "SRANDMEMBER", "ZRANGE") && s.byName[workload.Ack] == nil {
		return &Misfit{workload.Dequeue, "removes no value with " + take.name, "use a command such as LPOP, or add an ack that removes the value"}
	}
	if !onlyRedis || !take.is("LMOVE", "BLMOVE", "RPOPLPUSH", "BRPOPLPUSH") || !s.soleCommand(workload.Ack).is("LREM") {
		return nil
	}
	if lists := take.arguments(s.sample()); len(lists) < 2 || lists[0] == lists[1] { // a rotation delivers each value again
		return nil
	}
	return &Misfit{workload.Dequeue, "never delivers a value again if the reply to " + take.name + " is lost, although ack requires that",
		"add a role that moves old values back to the queue, or leave out ack"}
}

func (s *Set) commandsOf(call string) []command {
	if c, isRedis := s.byName[call].(*redisCall); isRedis {
		return c.commands
	}
	return nil
}

// soleCommand returns the zero command unless exactly one command of a call works on data. Several may make up for each other.
func (s *Set) soleCommand(call string) command {
	onData := slices.DeleteFunc(slices.Clone(s.commandsOf(call)), func(c command) bool { return c.prepares() || c.waits() || c.is("EXEC") })
	if len(onData) != 1 {
		return command{}
	}
	return onData[0]
}

// blocksFor returns how long a command waits for data. 0 is for ever.
func (c command) blocksFor(v variables) (wait time.Duration, blocks bool) {
	words, at, unit := c.arguments(v), -1, time.Second
	option := slices.IndexFunc(words, func(w string) bool { return strings.EqualFold(w, "BLOCK") })
	switch {
	case c.is("BLPOP", "BRPOP", "BZPOPMIN", "BZPOPMAX", "BLMOVE", "BRPOPLPUSH"):
		at = len(words) - 1
	case c.is("BLMPOP", "BZMPOP"):
		at = 0
	case c.is("XREAD", "XREADGROUP") && option >= 0:
		at, unit = option+1, time.Millisecond
	}
	if at < 0 || at >= len(words) {
		return 0, false
	}
	n, err := strconv.ParseFloat(words[at], 64)
	return time.Duration(n * float64(unit)), err == nil
}
