package reports

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// Scope says in plain words what runs of real processes checked of the user's programs, and what they did not.
type Scope struct {
	Checked   []string `json:"checked"`
	Unchecked []string `json:"unchecked,omitempty"`
	// Covers names the failures that a bound on the failure rate is about: "a crash or a hang".
	Covers string `json:"covers"`

	failures []string // the parts of Covers, as programChecks has them
	ofJobs   bool

	silent silentClients
}

const (
	processChecker  = "processes"
	probeChecker    = "service-recovers"
	finalChecker    = "final-check"
	noCrashes       = "no process crashes, hangs or declares a failure"
	finishes        = " finishes with exit code 0"
	registerChecker = "linear-register"
	valuesKept      = "no acknowledged value is lost, and none appears that was not written"
	writesAcked     = "the workload had writes acknowledged"
	// Every ready workload has this checker, and clients of this role.
	acknowledgedChecker, workloadRole = "acknowledged", "workload"
)

// programChecks are the checkers that look at real processes, in the order in which they are listed.
var programChecks = []struct {
	name    string
	holds   string // if correct.Checker has nothing for a user of real processes
	failure string
	needs   string // the declarations without which it examines nothing, if their absence is worth a word
}{
	{name: processChecker, holds: noCrashes, failure: "a crash"},
	{name: probeChecker, holds: "the service recovers after the faults", failure: "a failed recovery"},
	{name: finalChecker, holds: "the final check succeeds", failure: "a failed final check"},
	{name: "leaks", holds: "clients leak no connections", failure: "a leak"},
	{name: "clients", holds: "clients reconnect, and leak no sessions or connections", failure: "a stuck or leaking client"},
	{name: "belief", failure: "a lock error", needs: "locks"},
	{name: "phantom", failure: "a lock error"},
	{name: "orphan", failure: "a lock error"},
	{name: "lock", failure: "a lock error"},
	{name: "grants", failure: "a lock error"},
	{name: "tokens", holds: "fencing tokens rise", failure: "a lock error"},
	{name: "herd", holds: "no release wakes a herd of waiters", failure: "a herd"},
	{name: "waiters", failure: "a stalled lock or election"},
	{name: "barriers", failure: "a barrier error"},
	{name: "items", failure: "a queue error"},
	{name: "effects", failure: "a lost update", needs: "updates under a lock"},
	{name: "fenced-effects", failure: "a lost update"},
	{name: "declarations", failure: "a wrong view, registration or leader", needs: "views, registrations and leaders"},
	{name: "always", holds: "the test's invariants hold after every transaction", failure: "a broken property"},
	{name: "attempt", holds: "its calls fail only because of faults", failure: "a broken property"},
	{name: "eventually", holds: "its conditions come to hold after the faults", failure: "a broken property"},
	{name: "leaders", holds: "no term has two leaders", failure: "a second leader"},
	{name: "states", holds: "the servers agree at each applied index", failure: "a replica that differs"},
	{name: registerChecker, holds: "the recorded reads and writes are linearizable", failure: "a wrong read"},
	{name: opname.Checker, holds: valuesKept, failure: lostWrite},
	{name: opname.Isolation, holds: "transactions keep their isolation level", failure: "an anomaly of transactions"},
	{name: opname.ReadsLast, holds: "no value that was read is lost", failure: lostWrite},
	{name: opname.LogPrefix, holds: "no read of the log has a hole", failure: "a wrong read"},
	{name: opname.ReplicasAgree, holds: "the servers that answer come to agree", failure: "a wrong read"},
	{name: "cas-works", holds: "some calls of cas succeed", failure: "a wrong read"},
	{name: acknowledgedChecker, holds: writesAcked, failure: lostWrite},
}

// serverChecks are the checkers of ZooKeeper's servers, which say nothing about a client.
var serverChecks = []string{"agreement", "durability", "liveness", "core-liveness", "progress", "invariants", "server-log", "replies", "witness", "calls", "linear-znode"}

// ScopeOf returns the scope of runs, given how much each checker examined in them. It is nil without real processes.
func ScopeOf(endings outcome.Endings, declared outcome.Declared, examined map[string]int) *Scope {
	if len(endings) == 0 {
		return nil
	}
	s := &Scope{ofJobs: declaresJobs(declared)}
	ofZooKeeper := slices.ContainsFunc(serverChecks, func(name string) bool { return examined[name] > 0 })
	s.addChecks(examined, declared, ofZooKeeper && slices.ContainsFunc(endings, func(r outcome.RoleEnding) bool { return r.Server }))
	var servers []string
	clientsDeclare := false
	for _, r := range endings {
		switch {
		case r.Server:
			servers = append(servers, r.Role)
		case r.Role == workloadRole && examined[acknowledgedChecker]+examined[opname.Isolation] > 0:
		case slices.ContainsFunc(declared, func(d outcome.RoleDeclared) bool { return d.Role == r.Role && len(d.Kinds) > 0 }):
			clientsDeclare = true
		default:
			s.addSilentClient(r, examined)
		}
	}
	if len(servers) > 0 && !ofZooKeeper {
		s.addServers(strings.Join(servers, ", "), examined, len(declared.Assertions()) > 0 || clientsDeclare || examined[finalChecker] > 0)
	}
	if clientsDeclare {
		s.addUndeclared(examined, declared, ofZooKeeper)
	}
	s.addUnread(endings)
	s.addDeaths(endings)
	s.addAssertions(declared)
	s.addIgnored(declared)
	return s
}

// ScopeOfRun is ScopeOf for one run. It is nil if the run failed or is undecided.
func ScopeOfRun(o *outcome.Outcome) *Scope {
	if o.Verdict == outcome.Fail || o.Verdict == outcome.Unknown {
		return nil
	}
	examined, threats := map[string]int{}, map[string]int{}
	for _, c := range o.Checks {
		examined[c.Name] += c.Examined
		for name, n := range c.Threats { //tidy:order-free sums
			threats[name] += n
		}
	}
	return ScopeOf(o.Endings, o.Declared, examined).WithTransactions(threats)
}

// Lines returns the scope for a terminal or a log. A nil Scope has none.
func (s *Scope) Lines() (lines []string) {
	if s == nil {
		return nil
	}
	for _, part := range []struct {
		title string
		items []string
	}{{"Checked:", s.Checked}, {"Not checked:", s.Unchecked}} {
		if len(part.items) > 0 {
			lines = append(lines, part.title)
		}
		for _, item := range part.items {
			lines = append(lines, "  "+oneLine(item))
		}
	}
	return lines
}

func (s *Scope) addChecks(examined map[string]int, declared outcome.Declared, realZooKeeper bool) {
	var failures []string
	add := func(holds, failure string) {
		s.Checked = append(s.Checked, s.Worded(holds))
		if !slices.Contains(failures, failure) {
			failures = append(failures, failure)
		}
	}
	others := maps.Clone(examined)
	for _, c := range programChecks {
		if delete(others, c.name); examined[c.name] > 0 {
			add(cmp.Or(c.holds, correct.Checker(c.name)), c.failure)
			if c.name == processChecker {
				failures = append(failures, "a hang", "a declared failure")
			}
		}
	}
	for _, name := range sorting.Keys(others) {
		if examined[name] > 0 && !slices.Contains(serverChecks, name) {
			add(cmp.Or(correct.Checker(name), "the checker "+name), "a failure of another check")
		}
	}
	if realZooKeeper {
		add("the servers keep ZooKeeper's guarantees", "a broken guarantee of ZooKeeper")
	}
	s.cover(failures)
}

// DisclaimLosses is for a test that cannot show a lost write. It withdraws what the scope says about those. A nil Scope stays nil.
func (s *Scope) DisclaimLosses() {
	if s == nil || slices.Contains(s.Unchecked, s.Worded(lossesUnchecked)) {
		return
	}
	for _, c := range programChecks {
		if c.failure == lostWrite {
			s.Checked = slices.DeleteFunc(s.Checked, func(holds string) bool { return holds == s.Worded(c.holds) })
		}
	}
	s.Unchecked = append(s.Unchecked, s.Worded(lossesUnchecked))
	s.cover(slices.DeleteFunc(s.failures, func(failure string) bool { return failure == lostWrite }))
}

const lostWrite, lossesUnchecked = "a lost write", "whether writes are lost: this test cannot show that"

func (s *Scope) cover(failures []string) {
	s.failures, failures = failures, slices.Clone(failures)
	for i := range failures {
		failures[i] = s.Worded(failures[i])
	}
	if last := len(failures) - 1; last > 0 {
		failures = []string{strings.Join(failures[:last], ", "), failures[last]}
	}
	s.Covers = strings.Join(failures, " or ")
}

func (s *Scope) addSilentClient(r outcome.RoleEnding, examined map[string]int) {
	if examined["always"]+examined["eventually"]+examined[finalChecker] > 0 { // these check a client that declares nothing
		return
	}
	text := r.Role + " declared nothing, so only crashes and hangs were checked"
	if r.MustFinish {
		s.Checked = append(s.Checked, r.Role+finishes)
		text = r.Role + " declared nothing, so only its exit code, crashes and hangs were checked"
	}
	if examined["clients"]+examined["leaks"] > 0 {
		text += ", and what its traffic shows"
	}
	s.Unchecked = append(s.Unchecked, text)
	silent := &s.silent
	silent.roles, silent.lines = append(silent.roles, r.Role), append(silent.lines, text)
	if r.Terminated > 0 {
		s.Unchecked = append(s.Unchecked, stillRunning(r.Role, flagOrField))
	}
}

func (s *Scope) addServers(names string, examined map[string]int, declares bool) {
	only := "only crashes were checked"
	switch {
	case examined[probeChecker] > 0:
		only = "only recovery and crashes were checked"
	case examined["eventually"] > 0:
		s.Unchecked = append(s.Unchecked, "whether "+names+" recovers in other ways than the conditions state, because no probe ran")
	default:
		s.Unchecked = append(s.Unchecked, "whether "+names+" recovers, because no probe ran")
	}
	switch {
	case examined[registerChecker]+examined[opname.Checker]+examined[opname.Isolation] > 0:
	case declares:
		s.Unchecked = append(s.Unchecked, beyondPrograms(names))
	case examined["always"]+examined["eventually"]+examined["declarations"] > 0:
		s.Unchecked = append(s.Unchecked, "the data that "+names+" keeps outside ZooKeeper: no client recorded reads or writes")
	default:
		s.Unchecked = append(s.Unchecked, "the data in "+names+": no client recorded reads or writes, so "+only)
		s.silent.servers, s.silent.serversLine = names, s.Unchecked[len(s.Unchecked)-1]
	}
}

func beyondPrograms(servers string) string {
	return "the data in " + servers + ", beyond what the programs check themselves: no client recorded reads or writes"
}

// addUndeclared names the checks that the programs' declarations gave nothing to examine.
func (s *Scope) addUndeclared(examined map[string]int, declared outcome.Declared, ofZooKeeper bool) {
	acquires := slices.ContainsFunc(declared, func(d outcome.RoleDeclared) bool { return d.Kinds["acquired"] > 0 })
	if acquires && examined["belief"] == 0 { // the rules of locks were off, so a count of zero says nothing about the programs
		s.Unchecked = append(s.Unchecked, "the locks that were declared")
		return
	}
	var topics []string
	for _, c := range programChecks {
		if c.needs != "" && examined[c.name] == 0 && (ofZooKeeper || c.name != "declarations") {
			topics = append(topics, c.needs)
		}
	}
	if len(topics) > 0 {
		s.silent.undeclared = "what no program declared: " + strings.Join(topics, "; ")
		s.Unchecked = append(s.Unchecked, s.silent.undeclared)
	}
}

func (s *Scope) addUnread(endings outcome.Endings) {
	for _, r := range endings {
		if r.Unread {
			s.Unchecked = append(s.Unchecked, "the data in "+r.Role+": the workload does not call it; if it is a replica, put it into one role with its primary")
		}
	}
}

const noOtherCrashes = "apart from the workload's drivers, nothing crashes, hangs or declares a failure"

// addDeaths withdraws the claim that nothing crashed if drivers have died.
func (s *Scope) addDeaths(endings outcome.Endings) {
	for _, r := range endings {
		if i := slices.Index(s.Checked, noCrashes); i >= 0 && r.Died > 0 {
			s.Checked[i] = noOtherCrashes
			s.Unchecked = append(s.Unchecked, "whether the workload's drivers survive: they had "+printable.Count(r.Died, "death"))
		}
	}
}

// maxAssertions is how many a scope lists. The JSON output has all.
const maxAssertions = 20

// addAssertions lists the assertions that held.
func (s *Scope) addAssertions(declared outcome.Declared) {
	var held []string
	for _, a := range declared.Assertions() {
		switch {
		case a.Kind == outcome.Unreachable && a.False == 0:
			held = append(held, fmt.Sprintf("%s %q was never reached", a.Kind, a.Name))
		case a.True > 0 && (a.False == 0 || a.Kind == outcome.Sometimes):
			held = append(held, heldText(a))
		}
	}
	if more := len(held) - maxAssertions; more > 1 {
		held = append(held[:maxAssertions], fmt.Sprintf("%d more assertions held, which --json shows", more))
	}
	s.Checked = append(s.Checked, held...)
}

var ignoredBecause = map[outcome.IgnoreReason]string{
	outcome.Unreadable:  "it cannot be read",
	outcome.NotAMessage: "it is in the middle of other text",
	outcome.Ambiguous:   "its data cannot be told from a logger's fields",
	outcome.TooMany:     "its role has too many names of assertions",
}

func (s *Scope) addIgnored(declared outcome.Declared) {
	for _, r := range declared {
		for _, x := range r.Ignored {
			s.Unchecked = append(s.Unchecked, fmt.Sprintf("ignored: %s of %s that looked like a declaration, such as %q: %s",
				printable.Count(x.Count, "line"), r.Role, x.Example, cmp.Or(x.Problem, ignoredBecause[x.Reason], string(x.Reason))))
		}
	}
}

// silentClients has the roles that declared nothing, each with the line that says so.
type silentClients struct {
	roles, lines []string
	servers      string // the names of those whose data no client has checked
	serversLine  string
	undeclared   string // the line about the kinds of recipe that nobody declared
	failed       bool   // a failure of a process was accepted, or only warned of
}

func stillRunning(role, remedy string) string {
	return role + " was still running at the end, and SIGTERM ended it; if it must finish, as a test must, use " + remedy
}

const flagOrField = "--finish or finish: true"

// InFramework returns the scope for a user of JUnit or pytest, who gives no flags. Test is the role that runs the test's own
// code, if one does: its assertions are checked although it declares nothing.
func (s Scope) InFramework(test string) *Scope {
	s.Unchecked = slices.Clone(s.Unchecked)
	for i, role := range s.silent.roles {
		if role == test {
			s.Unchecked = slices.DeleteFunc(s.Unchecked, func(line string) bool { return line == s.silent.lines[i] || line == stillRunning(role, flagOrField) })
		} else if at := slices.Index(s.Unchecked, stillRunning(role, flagOrField)); at >= 0 {
			s.Unchecked[at] = stillRunning(role, "finish: true")
		}
	}
	if at := slices.Index(s.Unchecked, s.silent.serversLine); at >= 0 && test != "" {
		s.Unchecked[at] = beyondPrograms(s.silent.servers)
	}
	if test != "" && !s.silent.failed {
		s.Checked = append(slices.Clip(s.Checked), "no assertion of the test fails")
	}
	return &s
}
