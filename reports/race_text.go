package reports

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// rivalDeeds has the verbs of the operations that change a node.
var rivalDeeds = map[string]string{
	"create": "created", "create2": "created", "createContainer": "created", "createTTL": "created",
	"delete": "deleted", "setData": "changed", "setACL": "changed the ACL of",
}

func describesRace(f *history.Fact) bool { return f.Hosts != nil && f.Hosts.Race != nil }

// raceText describes the beginning of a hold by what happened during it.
func raceText(log *history.Log, f *history.Fact) string {
	if f.Kind == factkind.RivalsStopped || f.Fault == nil {
		return "runs on alone: the other clients are told to stop"
	}
	r := f.Hosts.Race
	client, held := log.HostName(r.Held.Client), racingOp(r.Held)+" "+name(r.Held.Path)
	if r.Rival.Op == "" {
		return delayText(log, f)
	}
	text := fmt.Sprintf("before %s's %s", client, held)
	if r.Previous.Op != "" {
		text = fmt.Sprintf("between %s's %s and its %s", client, racingOp(r.Previous), held)
	}
	return fmt.Sprintf("begins: %s, %s (%s)", text, rivalDeed(log, r), f.Fault.Kind)
}

// delayText describes the beginning of a hold by its request alone.
func delayText(log *history.Log, f *history.Fact) string {
	r := f.Hosts.Race.Held
	return fmt.Sprintf("begins: %s's %s %s is delayed (%s)", log.HostName(r.Client), racingOp(r), name(r.Path), f.Fault.Kind)
}

// racingOp names an operation as programs do, whichever variant their library sends.
func racingOp(r recorded.Request) string {
	if r.Watch {
		return strings.TrimSuffix(r.Op, "2") + "+watch"
	}
	return strings.TrimSuffix(r.Op, "2")
}

func rivalDeed(log *history.Log, r *recorded.Race) string {
	rival, node := "the writer", "that node"
	if r.Rival.Client != 0 {
		rival = log.HostName(r.Rival.Client)
	}
	if r.Rival.Path != r.Held.Path {
		node = name(r.Rival.Path)
	}
	return rival + " " + cmp.Or(rivalDeeds[r.Rival.Op], "read") + " " + node
}
