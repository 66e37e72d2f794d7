package reports

import (
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// effects say what each kind of fault does. In them WHO is whom it happens to, PATHS what leads there, and HOW the
// clause's number. A kind that is not here is somebody else's, or new: then the clause has to do.
var effects = map[string]string{
	"kill":        "WHO is killed",
	"restart":     "WHO is killed, and starts again at once",
	"powerloss":   "WHO loses power, and what it had not synced",
	"pause":       "WHO stands still",
	"isolate":     "nothing gets PATHS",
	"cut":         "nothing gets PATHS",
	"oneway":      "nothing that WHO sends arrives",
	"halve":       "the servers fall into two halves that hear nothing of each other",
	"bridge":      "the servers fall into two groups that meet in one server only",
	"ring":        "each server hears a majority, and no two hear the same one",
	"scatter":     "one in three ways between two hosts is cut",
	"slowlink":    "what gets PATHS takes HOW longer",
	"throttle":    "no more than HOW gets PATHS",
	"refuse":      "WHO refuses new connections",
	"halfopen":    "the connections of WHO cease, and nobody is told",
	"reset":       "the connections of WHO break",
	"slowdisk":    "each sync of the disk of WHO takes HOW longer",
	"slowcpu":     "each event takes WHO HOW longer",
	"clockrate":   "the clocks of WHO run at HOW of true time",
	"clockfreeze": "the clocks of WHO stand still",
	"clockstep":   "the calendar of WHO is wrong by HOW",
	"clockjump":   "the calendar of WHO jumps by HOW",
	"stall":       "the stage HOW of WHO does nothing",
	"failsync":    "every sync of the disk of WHO fails",
	"failwrite":   "every write to the disk of WHO fails",
	"fill":        "the disk of WHO is full",
	"wipe":        "WHO goes down, and its disk is replaced by an empty one",
	"rot":         "WHO goes down, and synced bytes of its disk change",
}

// faultText says what a fault does to whom, followed by its kind, which zoobreak explain takes.
func faultText(f *history.Fault) string {
	if effects[f.Kind] == "" {
		return f.Short()
	}
	who := victim(f.Who)
	paths := "from and to " + who
	switch {
	case f.OneWay:
		paths = "from " + victim(f.From) + " to " + victim(f.To)
		who = "the link " + paths
	case f.Who.Kind == "link":
		paths = "between " + victim(f.From) + " and " + victim(f.To)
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

func victim(t history.Target) string {
	switch t.Kind {
	case "leader":
		return "the leader"
	case "follower":
		return "a follower"
	case "minority", "majority":
		return "a " + t.Kind + " of the servers"
	case "servers":
		return "every server"
	case "it":
		return "the host that this has waited for"
	}
	return t.String()
}
