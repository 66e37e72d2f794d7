package guest

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Eventually states whether a condition of this process, such as "I am listed", holds now. After the faults it must come to
// hold, and stay so. State it at the start, and whenever it may have changed. It ends when the program returns or is killed.
//
// Once any process has called Eventually or Within, all keep Running after the faults until those statements are decided.
// Statements never block. A failure has the signature "eventually: NAME". See docs/properties.md.
func (p *Process) Eventually(name string, holds bool) {
	p.requireName("Eventually", name)
	p.record(record.Eventually{Name: name, Holds: holds})
}

// Within states that something is due: some process must call Happened with the same name and id within the limit, even if
// this one is gone by then. The name is the kind of deadline, such as "a task is done". The id is unique among those in a run.
//
// The clock starts again after each fault, once the system has had time to recover. The signature of a failure begins with "within: NAME".
func (p *Process) Within(name, id string, limit time.Duration) {
	p.stateDeadline("Within", record.Within{Name: name, ID: id, Limit: limit})
}

// WithinDuringFaults is Within for a limit that holds whatever the network and the servers do, such as the timeout of a call.
// Its clock stops only while this process is paused or slowed down, or has a wrong clock. The deadline ends with the process.
func (p *Process) WithinDuringFaults(name, id string, limit time.Duration) {
	p.stateDeadline("WithinDuringFaults", record.Within{Name: name, ID: id, Limit: limit, DuringFaults: true})
}

func (p *Process) stateDeadline(method string, d record.Within) {
	p.requireName(method, d.Name)
	if d.Limit <= 0 {
		panic(fmt.Sprintf("guest: %s calls %s with the limit %s for %q; it must be positive", p.spec.Name, method, d.Limit, d.Name))
	}
	p.record(d)
}

// Happened meets the deadline with this name and id. It may be repeated, and may come before the call of Within.
func (p *Process) Happened(name, id string) {
	p.requireName("Happened", name)
	p.record(record.Happened{Name: name, ID: id})
}

// Attempt makes a call that may fail only because of a fault, and returns its error. An error is a finding unless the call
// overlaps a fault or the recovery from it. Let the function return nil for an error that a healthy system gives too.
// A call that never returns, or calls that cease after a failure, are findings.
//
// The name is the kind of call, such as "take the lock". The signature of a failure begins with "attempt: NAME".
// All processes keep Running after the faults until they have had time to recover. See docs/properties.md.
func (p *Process) Attempt(name string, call func() error) error {
	p.requireName("Attempt", name)
	showsEnd, returned := p.own != nil || !p.spec.Log.FewerStarts, false // a further request could change an older plan's schedule
	end := record.AttemptEnded{Attempt: &record.Attempt{Name: name, ShowsEnd: showsEnd}}
	p.record(end.Attempt)
	defer func() {
		if showsEnd && !returned {
			p.offer(record.AttemptLeft{Attempt: end.Attempt})
		}
	}()
	err := call()
	returned = true
	if err != nil {
		end.Failed, end.Error = true, fmt.Sprint(err)
	}
	p.record(end)
	return err
}

func (p *Process) requireName(method, name string) {
	if name == "" {
		panic("guest: " + p.spec.Name + " calls " + method + " with an empty name")
	}
}
