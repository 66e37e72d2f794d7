package history

import (
	"errors"
	"fmt"
)

// Validate rejects a log that no run could have produced, so that no checker reasons
// about nonsense: returns before calls, returns without a status or the reverse, returns
// in another life than the call, two operations of one process that overlap (wire requests
// may be pipelined; a process is sequential), or a process that goes on after a call of which
// nobody knows whether it is over. What is pending when the client dies stays pending, and its
// next life begins anew.
func (l *Log) Validate() error {
	v := validator{deaths: l.Deaths(), clients: map[int]*latest{}}
	for i := range l.Ops {
		if err := v.see(&l.Ops[i]); err != nil {
			return fmt.Errorf("history: operation %d (%s) %w", i, who(&l.Ops[i]), err)
		}
	}
	return nil
}

type validator struct {
	deaths  Deaths
	clients map[int]*latest
}

// latest has the latest operation of each process of a client, which does one thing after the other.
type latest struct {
	own    *Op // the client itself
	others map[int]*Op
}

// follow returns the operation before this one of the same process, or nil.
func (l *latest) follow(op *Op) (before *Op) {
	if op.Process == 0 {
		before, l.own = l.own, op
		return before
	}
	if l.others == nil {
		l.others = map[int]*Op{}
	}
	before, l.others[op.Process] = l.others[op.Process], op
	return before
}

// who is the operation, for people.
func who(op *Op) string {
	if op.Process == 0 {
		return fmt.Sprintf("%s of client %d", op.Kind, op.Client)
	}
	return fmt.Sprintf("%s of client %d, process %d", op.Kind, op.Client, op.Process)
}

func (v *validator) see(op *Op) error {
	switch {
	case op.Call == 0 || op.Return != 0 && op.Return < op.Call:
		return fmt.Errorf("returns at %d before its call at %d", op.Return, op.Call)
	case op.Return != 0 && op.Status == Pending:
		return errors.New("returned without a status")
	case op.Return == 0 && op.Status != Pending:
		return fmt.Errorf("is %s but never returned", op.Status)
	case v.deaths.Between(op.Client, op.Call, op.Return):
		return fmt.Errorf("is called at %d and returns at %d, but the client died between", op.Call, op.Return)
	case op.Kind == Wire || op.Kind == Note || op.Kind == Event || op.Kind == Lost || op.Kind == Observation:
		return nil
	}
	return v.sequential(op)
}

// sequential compares an operation with the one before it of the same process.
func (v *validator) sequential(op *Op) error {
	client := v.clients[op.Client]
	if client == nil {
		client = &latest{}
		v.clients[op.Client] = client
	}
	p := client.follow(op)
	if p == nil {
		return nil
	}
	if op.Process > 0 && (p.Status == Unknown || p.Status == Pending) {
		return fmt.Errorf("is called at %d by a process that does not know whether its call at %d is over", op.Call, p.Call)
	}
	if (p.Return == 0 || p.Return > op.Call) && !v.deaths.Between(op.Client, p.Call, op.Call) {
		return fmt.Errorf("is called at %d and overlaps that client's %s (call %d, return %d)", op.Call, p.Kind, p.Call, p.Return)
	}
	return nil
}
