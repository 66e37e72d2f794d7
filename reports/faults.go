package reports

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// effects say what each kind of fault does. In them WHO is whom it happens to, PATHS what leads there, and HOW the
// clause's number. A kind that is not here is somebody else's, or new: then the clause has to do.
var effects = map[string]string{
	"kill":        "WHO is killed",
	"restart":     "WHO is killed and restarts at once",
	"graceful":    "WHO is told to stop, and restarts",
	"upgrade":     "WHO is told to stop, and restarts as the new version",
	"rollback":    "WHO is told to stop, and restarts as the previous version",
	"powerloss":   "WHO loses power and its unsynced data",
	"pause":       "WHO is paused",
	"isolate":     "traffic PATHS is blocked",
	"cut":         "traffic PATHS is blocked",
	"oneway":      "outgoing traffic of WHO is blocked",
	"halve":       "the servers are partitioned into two halves",
	"bridge":      "the servers are partitioned into two groups that share one server",
	"ring":        "each server reaches a different majority",
	"scatter":     "some of the one-way links between hosts are blocked",
	"slowlink":    "traffic PATHS is delayed by HOW",
	"throttle":    "traffic PATHS is limited to HOW",
	"refuse":      "WHO refuses new connections",
	"halfopen":    "the connections of WHO are silently dropped",
	"reset":       "the connections of WHO are reset",
	"slowdisk":    "each fsync on WHO takes HOW longer",
	"slowcpu":     "WHO takes HOW longer for each event",
	"clockrate":   "the clocks of WHO run at HOW of normal speed",
	"clockfreeze": "the clocks of WHO are frozen",
	"clockstep":   "the wall clock of WHO is off by HOW",
	"clockjump":   "the wall clock of WHO jumps by HOW",
	"stall":       "the HOW stage of WHO is stalled",
	"failsync":    "every fsync on WHO fails",
	"failwrite":   "every disk write on WHO fails",
	"fill":        "the disk of WHO is full",
	"wipe":        "WHO crashes and its disk is wiped",
	"rot":         "WHO crashes and synced data on its disk is corrupted",
	"move":        "WHO is killed, and will restart at a new address",
	"redeploy":    "WHO is killed, and will restart with an empty disk",
	"restore":     "WHO is killed, and will restart from a backup that is HOW old",
	"expire":      "the sessions of WHO are expired on purpose",
	"dnsfail":     "the DNS lookups of WHO fail",
	"dnsslow":     "the DNS lookups of WHO take HOW longer",
	"hold":        "a request of WHO is delayed",
	"slowthread":  "threads of WHO are late",
	"lostreply":   "the reply to a write of WHO is lost",
	"quietend":    "a request of WHO is delayed, and the other clients are stopped",
}

// surges replace the effects of the graceful restarts that start the next instance first.
var surges = map[string]string{
	"graceful": "a new instance starts beside WHO, which is then told to stop",
	"upgrade":  "an instance of the new version starts beside WHO, which is then told to stop",
	"rollback": "an instance of the previous version starts beside WHO, which is then told to stop",
}

// faultText says what a fault does to whom, followed by its kind, which zoobreak explain takes. Hit may be nil.
func (w wording) faultText(f *history.Fault, hit *history.Hosts) string {
	if action, ok := strings.CutPrefix(f.Kind, history.ActionPrefix); ok {
		return strings.TrimSuffix("an operator performs the action "+action+" on "+w.victim(f.Who), " on every server")
	}
	if effects[f.Kind] == "" {
		return actor.NamedFault(w.log, f).Short()
	}
	who := w.victim(f.Who)
	if hosts := processesOf(hit); w.custom && len(hosts) > 0 && (f.Who.Kind != "servers" || len(hosts) < len(w.serverRoles) || w.processes && len(hosts) == 1) {
		if who = w.hostList(hosts); len(hosts) > 1 && f.Is("isolate") {
			return who + " are cut off from the rest (isolate)"
		} else if len(hosts) > 1 {
			who = "each of " + who
		}
	}
	if f.Surge {
		return strings.ReplaceAll(surges[f.Kind], "WHO", who) + " (" + f.Kind + " with surge)"
	}
	if f.Is("stall") && f.Stage == "goroutine" {
		if w.processes {
			return "one thread of " + who + " is held back (stall)"
		}
		return "one goroutine of " + who + " is held back (stall)"
	}
	if f.Is("reset") && f.Side == "acceptor" {
		return "the connections of " + who + " are reset at the end that accepted; the other end learns it when it writes (reset)"
	}
	if f.Is("reset") && (f.For > 0 || f.Side != "") {
		return "the connections of " + who + " are reset at the end that dialed; the other end learns it when it writes (reset)"
	}
	if f.Is("slowlink") && time.Duration(f.For) == time.Microsecond { // a part of a stop
		return "what " + who + " sends or is sent at that instant is delayed by " + f.Extra.String() + " (slowlink)"
	}
	paths := "to and from " + who
	switch {
	case f.OneWay:
		paths = "from " + w.victim(f.From) + " to " + w.victim(f.To)
		who = "the link " + paths
	case f.Who.Kind == "link":
		paths = "between " + w.victim(f.From) + " and " + w.victim(f.To)
		who = "the link " + paths
	case f.Kind == "cut":
		paths = "between " + who + " and the servers"
	}
	how := ""
	for _, p := range f.Params() {
		how = p.Value
	}
	return strings.NewReplacer("WHO", who, "PATHS", paths, "HOW", how).Replace(effects[f.Kind]) + " (" + f.Kind + ")"
}

func (w wording) victim(t history.Target) string {
	switch t.Kind {
	case "leader":
		return "the leader"
	case "follower":
		return "a follower"
	case "minority", "majority":
		return "a " + t.Kind + " of the servers"
	case "leader+clients":
		return "the leader and some clients"
	case "servers":
		return "every server"
	case "it":
		return "the host that triggered the fault"
	}
	return actor.TargetName(w.log, t)
}

// blockedLinks lists the links that a partition has chosen, with a line for each sender.
func (w wording) blockedLinks(f *history.Fact) string {
	if f.Hosts == nil || !w.custom || !w.processes {
		return ""
	}
	var senders []int
	receivers := map[int][]int{}
	for _, l := range f.Hosts.Blocked {
		receivers[l.From] = append(receivers[l.From], l.To)
		if !slices.Contains(senders, l.From) {
			senders = append(senders, l.From)
		}
	}
	var lines []string
	for _, from := range senders {
		lines = append(lines, "from "+w.log.HostName(from)+" to "+w.hostList(receivers[from]))
	}
	return strings.Join(lines, "\n")
}
