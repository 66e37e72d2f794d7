package apache

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// LogChecker names the checker of what goes wrong inside a server.
const LogChecker = "server-log"

const (
	exceptionRule = "server-exception"
	exitRule      = "server-exit"
	ackRule       = "server-ack-order"
	faultThreat   = "fault while a server runs"
)

// logRules returns the rules that only Apache's servers have.
func logRules() []checkers.Rule {
	rule := func(id, quote string) checkers.Rule {
		return checkers.Rule{ID: id, Checker: LogChecker, Class: outcome.Bug, Severity: checkers.Progress, Threat: faultThreat, Quote: quote}
	}
	return []checkers.Rule{
		rule(exceptionRule, "No exception ends a thread of a server, and none that it logs is a programming error such as a null pointer."),
		rule(exitRule, "A server starts from any state of its disk that a crash can leave, and exits only if its disk fails."),
		rule(ackRule, "A follower acknowledges NEWLEADER before any proposal."),
	}
}

func checkLogs(e *checkers.Evidence, r *checkers.Result) {
	for _, server := range serversOf(e) {
		if hasLog(e.Ops, server) {
			r.Examined(1) // a log without a failure is evidence, and an empty one is not
		}
		logged := problems(e.Ops, server)
		for i, x := range logged {
			if slices.Contains(programmingErrors, x.exception) || x.uncaught() && !x.lostLeader() && !diskFailed(e, server, x.Call) {
				cause, evidence := causeOfException(e, server, logged[:i+1])
				r.Find(exceptionRule, cause.name(x.site()), outcome.Bug, append(evidence, x.Call, x.thrown.Call), "at %s server %d throws %s", x.CallAt, server, x.thrown.Name)
			}
		}
		checkExits(e, r, server, logged)
	}
	for i := range e.Facts {
		switch f := &e.Facts[i]; {
		case f.Kind == history.FaultOn:
			r.Threat(faultThreat, 1)
		case isStep(f, earlyAck):
			r.Find(ackRule, acksOutOfOrder.name("the leader does not count a follower"), outcome.Bug, []uint64{f.Seq}, "at %s server %d %s", f.At, f.Server, f.Service.Detail)
		}
	}
}

var numbers = regexp.MustCompile(`0x[0-9a-f]+|\b[0-9][0-9a-f]*\b`)

// checkExits names each exit by the last error that the incarnation logged. A failed start is logged again by each caller,
// and the first has the cause.
func checkExits(e *checkers.Evidence, r *checkers.Result, server int, logged []entry) {
	var started uint64
	for i := range e.Facts {
		f := &e.Facts[i]
		if f.Kind == history.Started && f.Server == server {
			started = f.Seq
		}
		if !IsExit(f) || f.Client != history.ServerAsClient(server) {
			continue
		}
		shape, why, evidence := f.Guest.Failure.Exit, f.Guest.Failure.Message, []uint64{f.Seq}
		if strings.HasPrefix(why, "SLF4J") { // its notices about loggers end no program
			why = "its output does not say why"
		}
		for _, x := range logged {
			if x.level != "ERROR" || x.Call < started || x.Call > f.Seq || strings.HasPrefix(x.text, "Exiting JVM") {
				continue
			}
			if shape, why, evidence = numbers.ReplaceAllString(x.text, "#"), x.text, []uint64{x.Call, f.Seq}; x.thrown != nil {
				cause, shown := causeOfExit(e, server, x, started, f.Seq)
				shape, why, evidence = cause.name(x.site()), x.text+": "+x.thrown.Name, slices.Concat(evidence, shown, []uint64{x.thrown.Call})
			}
			if strings.HasPrefix(x.text, "Unable to load database") {
				break
			}
		}
		r.Find(exitRule, shape, outcome.Bug, evidence, "at %s server %d ends with %s: %s", f.At, server, f.Guest.Failure.Exit, why)
	}
}

// cannotLoad reports whether a server has exited at its last start, which checkExits reports.
func cannotLoad(e *checkers.Evidence, server int) bool {
	failed := latestStep(e, server, checkers.Endless, failsToStart)
	since := func(is func(*history.Fact) bool) bool {
		return slices.ContainsFunc(factsOf(e, is), func(f *history.Fact) bool { return f.Seq > failed.Seq })
	}
	return failed != nil && since(func(f *history.Fact) bool { return IsExit(f) && f.Client == history.ServerAsClient(server) }) &&
		!since(func(f *history.Fact) bool {
			return (f.Kind == history.Role || f.Kind == history.Started) && f.Server == server
		})
}

// IsExit reports whether the fact is a server's failure.
func IsExit(f *history.Fact) bool { return f.Kind == history.ProcessFailed && f.Client < 0 }

// diskFailed reports whether a fault has made calls on a server's disk fail before a position.
func diskFailed(e *checkers.Evidence, server int, before uint64) bool {
	return slices.ContainsFunc(e.Facts, func(f history.Fact) bool {
		return f.Seq < before && f.Kind == history.FaultOn && f.Hosts != nil && slices.Contains(f.Hosts.Servers, server) &&
			(f.Fault.Is("failwrite") || f.Fault.Is("failsync") || f.Fault.Is("fill"))
	})
}

func serversOf(e *checkers.Evidence) (all []int) {
	for i := range e.Facts {
		if f := &e.Facts[i]; f.Kind == history.Started && !slices.Contains(all, f.Server) {
			all = append(all, f.Server)
		}
	}
	return all
}
