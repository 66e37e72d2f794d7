package fault

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// The graceful restarts of a real process: its stop signal, a grace period, SIGKILL if need be, and a new start after For. The kind
// names the version that starts.
//
// Those of a plan are the steps of one deploy, and begin in the plan's order. A step with After waits until the processes of all
// earlier ones are ready again, and then for that long. A step with a trigger then waits a few seconds for that event of its own
// process, and sends the signal Extra after it. A step with Surge starts the next instance before it waits for its trigger.
// From its signal on, all faults mean that instance by the number of the process.
const (
	Graceful Kind = "graceful" // the version that was running
	Upgrade  Kind = "upgrade"  // the role's own version
	Rollback Kind = "rollback" // the role's previous version
)

// The values of Clause.Order. A step exchanges its process with that of a later step of the same kind, so that the process which
// last led or took a lock goes first, or last.
const (
	LeaderFirst = "leader-first"
	LeaderLast  = "leader-last"
)

// IsGraceful reports whether the kind is a graceful restart.
func (k Kind) IsGraceful() bool { return k == Graceful || k == Upgrade || k == Rollback }

// Process returns the number that the history has for the server or client which the selector names.
func (w Who) Process() int {
	if w.Kind == Server(1).Kind {
		return history.ServerAsClient(w.Index)
	}
	return w.Index
}

// Upgraded selects each process that runs its own version after the previous one. Only a trigger takes it, as Of.
func Upgraded() Who { return Who{Kind: "upgraded"} }

func (c Clause) validateGraceful() error {
	switch {
	case !c.Kind.IsGraceful() && (c.Order != "" || c.UntilExit || c.Surge):
		return fmt.Errorf("%s: only a graceful restart has an order, lasts until exit, or is a surge", c.Kind)
	case !c.Kind.IsGraceful():
		return nil
	case c.Who.Index == 0 || c.Of != (Who{}):
		return fmt.Errorf("%s needs one process by its number, and waits only for that one; write: at 2s on sending 1 %[1]s server 2", c.Kind)
	case !slices.Contains([]string{"", LeaderFirst, LeaderLast}, c.Order):
		return fmt.Errorf("%s: order is %q; it must be %s or %s", c.Kind, c.Order, LeaderFirst, LeaderLast)
	case c.After < 0 || c.Scaled || c.Extra != 0 && !c.Waits():
		return fmt.Errorf("%s: its times are positive and not scaled, and by is the time from its trigger to the signal", c.Kind)
	}
	return nil
}
