package warnings

import (
	"github.com/zoobreak/zoobreak/history"
)

// ModeLost returns the warning that a mode, such as "lost-replies", cannot work on a runtime, such as "CPython 3.16".
// Lost is a clause that says what is not tested or checked.
func ModeLost(mode, runtime, lost, remedy string) history.Warning {
	return history.Warning{Kind: ToolchainLimit, Subject: mode, Message: mode + " cannot work on " + runtime + ": " + lost, Remedy: remedy}
}

// DialsOutside is the warning of a run on the stock Go runtime whose clients may have tried the real network.
var DialsOutside = history.Warning{
	Kind: ServersUnreached, Subject: "p.Dial",
	Message: "a client has called p.Servers, and none has dialed through p.Dial; a library that dials by itself reaches no simulated server from one process",
	Remedy:  "give p.Dial to the library, or run the test where it can build its deterministic copy",
}

// LossUnproven is the warning that a system did not start on empty disks, without its texts.
var LossUnproven = history.Warning{Kind: PartlyTested, Subject: "lost writes"}
