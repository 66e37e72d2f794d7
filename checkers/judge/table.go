package judge

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
)

// row is one reason why an entry may be no finding.
type row struct {
	name  string
	kinds []recorded.RuleKind
	// find looks for the evidence, which must be about the entry's process and time. Without any it returns no ruling.
	find func(*judge, *entry) decision
	when string // follows "2 violations of lock-granted, each"
}

// decision is a ruling, with what the user is told about it.
type decision struct {
	ruling  recorded.Ruling
	warning history.Warning // of a doubt
	// proven makes a finding of a doubt, whatever the kind of its warning. That kind's name still accepts it.
	proven  bool
	reason  string          // why it is undecided
	verdict outcome.Verdict // of its check then
}

var harmless = decision{ruling: recorded.Harmless}

var (
	safety           = []recorded.RuleKind{recorded.Safety}
	ownCheck         = []recorded.RuleKind{recorded.OwnCheck}
	progress         = []recorded.RuleKind{recorded.Progress}
	checkOrProgress  = []recorded.RuleKind{recorded.OwnCheck, recorded.Progress}
	safetyOrProgress = []recorded.RuleKind{recorded.Safety, recorded.Progress}
	// anyKind is only for rows that excuse nothing: they leave the run without a verdict, or warn of a rule that is not asked for.
	anyKind = []recorded.RuleKind{recorded.Safety, recorded.ProgrammingError, recorded.OwnCheck, recorded.Progress}
)

// table has the rows in the order in which they are tried. docs/reference/verdicts.md lists them too.
var table = []row{
	{"broken-checker", anyKind, (*judge).brokenChecker, "in a run whose checker broke down"},
	{"reused-version", anyKind, (*judge).reusedVersion, "after a knob had brought a version back to 0"},
	{"narrow-window", progress, (*judge).narrowWindow, "on a link that a knob had made too slow"},

	{"broken-servers", safetyOrProgress, (*judge).brokenServers, "after Apache's servers had failed a check of their own"},
	{"unseen-expiry", safetyOrProgress, (*judge).unseenExpiry, "where the traffic of Apache's servers does not show when a session expired"},
	{"transient-server", safetyOrProgress, (*judge).transientServer, "by a server of Apache's that got over it"},

	{"beyond", progress, (*judge).beyond, "after a fault outside the fault model"},
	{"data-loss", safetyOrProgress, (*judge).dataLoss, "after ZooKeeper had lost its data"},
	{"during-fault", ofCalls, (*judge).duringFault, "during a fault, the recovery from it, or a shutdown"},
	{"sigterm", ownCheck, (*judge).toldToStop, "after the program was told to stop"},
	{"graceful-restart", ownCheck, (*judge).redeployed, "between the stop signal and the exit of a graceful restart"},
	{"teardown", safety, (*judge).teardown, "in the teardown of a test that was told to stop"},
	{"disk-error", ownCheck, provokedBy(recorded.DiskFailed), "after an injected disk error"},
	{"refused-call", ownCheck, provokedBy(recorded.CallRefused), "after a system call that is not simulated"},
	{"restart-policy", ownCheck, provokedBy(recorded.Restarting), "by a server whose supervisor took care of it"},
	{"killed-waiter", progress, (*judge).killedWaiter, "after the process that waited for it was killed"},
	{"quiet-end", checkOrProgress, (*judge).quietEnd, "after the other clients were stopped"},
	{"staggered-start", checkOrProgress, (*judge).staggeredStart, "after the clients were started one after the other"},
	{"skipped", progress, (*judge).skipped, "in a run in which a program has skipped the test"},
	{"lost-connection", ownCheck, (*judge).lostConnection, "with the connection that a lost reply had reset"},
	{"library-catches", ownCheck, (*judge).libraryCatches, "in a callback that had lost its connection"},
	{"cut-short", ownCheck, (*judge).cutShort, "in a run that ended early"},

	{"usual-exception", anyKind, (*judge).usualException, "in a thread, also without faults"},
	{"unhandled", anyKind, (*judge).unhandled, "in a part of a program that went on"},
	{"optional-rule", anyKind, (*judge).optionalRule, "of a rule that the test has not asked for"},
	{"computation", anyKind, (*judge).computation, "by a search with a time budget"},
	{"logged-only", safetyOrProgress, (*judge).loggedOnly, "by what a process has only logged"},
	{"stalled-anyway", progress, (*judge).stalledAnyway, "in a run in which another rule reports a stall"},
	{"restarted", ownCheck, (*judge).restarted, "by a client that had lost ZooKeeper, and was restarted"},
	{"not-restarted", checkOrProgress, (*judge).notRestarted, "after a client had lost ZooKeeper, and ended for good"},
	{"gave-up", checkOrProgress, (*judge).gaveUp, "after a program may have given up"},
	{"failed-before", ownCheck, (*judge).failedBefore, "after the same program had failed already"},
	{"habit", progress, (*judge).stoppedHabit, "by a program that may give up a habit"},
	{"unproven", safetyOrProgress, (*judge).unproven, "where a correct program might do the same"},
}

func (r row) excuseOf(e *entry) recorded.Excused {
	x := recorded.Excused{Name: r.name, Count: 1, One: "violation of " + e.Rule, Many: "violations of " + e.Rule, When: r.when}
	if e.failure != nil && e.failure.exit != "" && e.failure.chain[0].Type == "" {
		x.One, x.Many = "end with "+e.failure.exit, "ends with "+e.failure.exit
	}
	switch {
	case e.attempt != nil && e.refusal != nil:
		x.One, x.Many, x.Error = "refused call", "refused calls", e.attempt.Guest.Error
	case e.attempt != nil:
		x.One, x.Many, x.Error = "failed call", "failed calls", e.attempt.Guest.Error
	case e.failure != nil:
		x.Error = e.failure.chain[0].Text
	}
	return x
}

// byChecker is the decision on a contradiction for which its checker has found an excuse among the holds and waits.
func byChecker(x recorded.Excused) decision {
	if d, named := defects.Find(x.Defect); named {
		return decision{ruling: recorded.Doubted, warning: d.Warning(x.Rule, x.Message)}
	}
	if x.Remedy == "" {
		return harmless
	}
	w := history.Warning{Kind: warnings.Excused, Rule: x.Rule, Subject: x.Name, Message: x.Message, Remedy: x.Remedy}
	return decision{ruling: recorded.Doubted, warning: w, proven: slices.Contains(harmfulCauses, x.Name)}
}

// harmfulCauses explain a contradiction without excusing it.
var harmfulCauses = []string{"same-token", "event-lost"}

// doubt is the decision where the history cannot tell a bug from a consequence of what the simulator did.
// A programming error is a bug whatever has provoked it.
func doubt(e *entry, cause string) decision {
	return decision{ruling: recorded.Doubted, proven: e.kind == recorded.ProgrammingError, warning: history.Warning{
		Kind: warnings.FailureInDoubt, Rule: e.Rule, Subject: e.subject(),
		Message: fmt.Sprintf("this may be a bug, or may only follow from %s: %s", cause, e.quote()),
		Remedy:  "check whether the program is wrong; the setting strict makes this a finding, with a plan",
	}}
}

// unlikely is the decision where only an unusual program is correct. It is a finding, which such a program accepts by its name.
func unlikely(e *entry, innocent string) decision {
	d := doubt(e, innocent)
	d.proven = true
	e.Detail += fmt.Sprintf("If this only follows from %s, accept %q.\n", innocent, d.warning.Subject)
	return d
}

// subject tells the warnings about different entries apart, since only the first with each subject is shown. Signatures do not
// suffice: all assertions of a Go test have the same, and so can crashes with different errors. Connection errors count as one.
func (e *entry) subject() string {
	var own string
	switch e.Rule {
	case testFailed:
		own = runchecks.Shape(e.quote())
	case string(history.Crashed), string(history.GuestPanicked), runchecks.BackgroundCrash:
		if x := e.failure; x != nil && !x.raisesConnectionError() {
			own = logline.Shape(x.chain[0].Text)
		}
	}
	if strings.Contains(e.Signature, own) {
		return e.Signature
	}
	return fmt.Sprintf("%s%s%.300s", e.Signature, outcome.Finer, own)
}

// quote returns the message. That of a Go test's first assertion has all that the test has logged, so its own line replaces it.
func (e *entry) quote() string {
	if e.Rule == testFailed && e.failure != nil && e.failure.chain[0].Text != "" {
		own, _, _ := strings.Cut(e.failure.chain[0].Text, "\n")
		return own
	}
	return e.Message
}
