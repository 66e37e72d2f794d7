package outcome

import (
	"encoding/json"
	"fmt"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Verdict is what a check says. The zero value is Unknown, so a check that forgets to
// decide has not passed.
type Verdict uint8

// The verdicts, from best to worst in the order Pass, Vacuous, Unknown, Fail.
const (
	Unknown Verdict = iota // could not be decided
	Pass                   // looked, and found nothing
	Vacuous                // had nothing to look at
	Fail                   // found a violation
)

var verdictNames = [...]string{Unknown: "unknown", Pass: "pass", Vacuous: "vacuous", Fail: "fail"}
var badness = [...]int{Pass: 0, Vacuous: 1, Unknown: 2, Fail: 3}

func (v Verdict) String() string { return verdictNames[v] }

// Worse returns the worse of two verdicts.
func (v Verdict) Worse(w Verdict) Verdict {
	if badness[w] > badness[v] {
		return w
	}
	return v
}

// Compare returns a number above 0 if v is worse than w, and below if it is better.
func (v Verdict) Compare(w Verdict) int { return badness[v] - badness[w] }

// MarshalText and UnmarshalText give the JSON form.
func (v Verdict) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalText reads the JSON form.
func (v *Verdict) UnmarshalText(b []byte) error {
	for i, s := range verdictNames {
		if s == string(b) {
			*v = Verdict(i)
			return nil
		}
	}
	return fmt.Errorf("outcome: %q is not a verdict", b)
}

// Class says whose problem a finding is.
type Class string

// The classes.
const (
	Bug        Class = "bug"        // something does not do what it documents
	Misuse     Class = "misuse"     // the program asks for what was never promised
	Limitation Class = "limitation" // documented, or true of every lease lock without fencing
)

// Visibility says who can notice a finding.
type Visibility string

// The visibilities. A finding without one was not looked at in this way, or it could not be decided.
const (
	// UserVisible: nothing that one correct service could have done explains what the programs were
	// told, whatever order one supposes.
	UserVisible Visibility = "user-visible"
	// MetadataOnly: something does, so programs cannot tell. What is broken is in zxids, versions or
	// times that come with the answers, or within the servers.
	MetadataOnly Visibility = "metadata only"
)

// Finding is one broken rule in one run.
type Finding struct {
	// Repeats are later occurrences. The judge needs them, because an excuse for the first need not cover the others.
	// One without a Rule has only its own class, message, detail, evidence and assertion.
	Repeats []Finding `json:"-"`

	Checker string `json:"checker"`
	Rule    string `json:"rule"` // short name, e.g. ME-effect
	Class   Class  `json:"class"`
	// Signature is the rule and the shape of what happened, without names of clients,
	// times or counts: equal signatures are the same finding.
	Signature string `json:"signature"`
	Message   string `json:"message"` // one sentence: what contradicts what, with instants
	Quote     string `json:"quote"`   // the guarantee that is broken, in a sentence
	// Formerly is the signature that an earlier release gave this finding, if that differs. Stored plans and patterns match either.
	Formerly string `json:"formerly,omitempty"`
	// Aliases is set if masking a secret changes the signature. Stored plans and patterns match it with or without the mask.
	Aliases recorded.Aliases `json:"aliases,omitempty"`
	// Headline, if set, names the anomaly better than the title of the rule does: "3 acknowledged writes are lost".
	Headline string `json:"headline,omitempty"`
	// Detail has the lines that another tool wrote about it, such as an assertion's diff or the race detector's stacks.
	Detail string `json:"detail,omitempty"`
	// Evidence are the positions (Op.Call or Fact.Seq) of the events that contradict
	// each other, in order.
	Evidence []uint64 `json:"evidence,omitempty"`
	// Calls describes operations in the words of the user's model, by their Op.Call.
	Calls map[uint64]string `json:"calls,omitempty"`
	// NoticedAt is when the race detector first objected. The history has no event for that.
	NoticedAt *clock.Instant `json:"noticed_at,omitempty"`
	// Cause is the position of the event from which the violation follows, if the checker knows it. It need not be evidence.
	Cause uint64 `json:"cause,omitempty"`
	// NeededFault is the position of the fault that lost the request which is likeliest to be the cause. It is set only if the plan was
	// run without that fault, and did not show the finding.
	NeededFault uint64 `json:"needed_fault,omitempty"`
	// Follows is set if another finding explains this one. A hunt then reports only the other, and accepting that accepts both.
	Follows recorded.Origin `json:"follows,omitzero"`
	// Dependency is set if the finding is the failure of a server that other roles use.
	Dependency *recorded.UsedRole `json:"dependency,omitempty"`
	// Property is set if a user's property of the tree has failed. Detail has the same, for people.
	Property *recorded.Violation `json:"property,omitempty"`
	// Assertion is the line of a Go test that has failed it, if no other line has logged anything. Its file has no directory.
	Assertion *recorded.Line `json:"assertion,omitempty"`
	// Stack is that of a panic, innermost call first.
	Stack []history.Site `json:"stack,omitempty"`
	// Visible is what a second opinion says of the run.
	Visible Visibility `json:"visible,omitempty"`
	// Mismatches are the fields in which a reply differs from the one that the reference model expects.
	Mismatches []Mismatch `json:"mismatches,omitempty"`
	// Known is set if the finding has the symptom of a known bug of the software under test.
	Known *KnownBug `json:"known,omitempty"`
	// Defect names the known defect of a client library that explains the finding, such as kazoo/double-create.
	Defect string `json:"defect,omitempty"`
	// Warning is the kind of warning whose name also accepts this finding, if there is one.
	Warning history.WarningKind `json:"warning,omitempty"`
	// Transactions are those that an anomaly of isolation is about. The sentences call them T1, T2 and so on.
	Transactions []Transaction `json:"transactions,omitempty"`
}

// KnownBug identifies a known bug.
type KnownBug struct {
	ID string `json:"id"` // such as ZOOKEEPER-4643
	// Fixed says that the tested release has the fix. The finding is then a regression, or another bug with that symptom.
	Fixed bool `json:"fixed,omitempty"`
}

// Mismatch is a field of a reply that has the wrong value.
type Mismatch struct {
	Field string `json:"field"`
	Got   string `json:"got"`
	Want  string `json:"want"`
}

// Check is one checker's result. A check that examined nothing is not a pass.
type Check struct {
	Name     string    `json:"name"`
	Verdict  Verdict   `json:"verdict"`
	Examined int       `json:"examined"`
	Findings []Finding `json:"findings"`
	// Threats counts how often what endangers the check's rules really occurred.
	Threats map[string]int `json:"threats,omitempty"`
	// Measured is what has no right or wrong by itself, by what it counts: how old reads were, in milliseconds.
	Measured map[string]Spread `json:"measured,omitempty"`
	Reason   string            `json:"reason,omitempty"` // why Unknown or Vacuous
	// NeverWorked is set if the check fails at a call of the workload that has not succeeded in the whole run. It says which.
	NeverWorked string `json:"never_worked,omitempty"`
	// Properties are the user's that the checker has judged. They are stored in Outcome.Recipes.
	Properties []recorded.Property `json:"-"`
	// Excused counts the contradictions that are no findings, with an example of each kind.
	Excused []recorded.Excused `json:"excused,omitempty"`
	// Namesake marks a custom checker that has the name of a built-in one. Nothing that is known of that name applies to it.
	Namesake bool `json:"namesake,omitempty"`
}

const nothingToExamine = "nothing to examine"

// Settle sets the verdict from what was found and examined, unless it is Unknown for a
// stated reason. Settling again changes nothing.
func (c *Check) Settle() {
	switch {
	case len(c.Findings) > 0:
		c.Verdict = Fail
	case c.Reason != "" && c.Reason != nothingToExamine:
		c.Verdict = Unknown
	case c.Examined == 0:
		c.Verdict, c.Reason = Vacuous, nothingToExamine
	default:
		c.Verdict = Pass
	}
}

// FaultCount is one line of the fault ledger.
type FaultCount struct {
	Clause   string `json:"clause"`
	Kind     string `json:"kind"`
	Armed    int    `json:"armed"`
	Fired    int    `json:"fired"`
	Mattered int    `json:"mattered"` // pending events or writes that it delayed, dropped or changed
	Refused  int    `json:"refused"`  // it would have been more than the service promises to survive
	// Seen is how often the trigger of a fault happened, if that was too seldom for the fault to begin.
	Seen int `json:"seen,omitempty"`
	// Overdue says that a graceful restart has needed SIGKILL.
	Overdue bool `json:"overdue,omitempty"`
	// Pattern is that of the fault in the plan.
	Pattern string `json:"pattern,omitempty"`
	// Request is the class of requests that the fault waited for: by its name, if one has triggered it.
	Request string `json:"request,omitempty"`
}

// Totals sums lines of ledgers.
type Totals struct {
	Armed    int `json:"armed"`
	Fired    int `json:"fired"`
	Mattered int `json:"mattered"` // clauses that mattered at all
	Refused  int `json:"refused"`
}

// Add adds a line.
func (t *Totals) Add(f FaultCount) {
	t.Armed += f.Armed
	t.Fired += f.Fired
	t.Refused += f.Refused
	if f.Mattered > 0 {
		t.Mattered++
	}
}

// Outcome is the result of one run.
type Outcome struct {
	Scenario string  `json:"scenario"`
	Seed     string  `json:"seed"`
	Exact    bool    `json:"exact"`
	Tier     string  `json:"tier"` // "exact"; for guests "A", the stock toolchain, or "B", an exact runtime
	Verdict  Verdict `json:"verdict"`
	Reason   string  `json:"reason,omitempty"` // why the run is vacuous or unknown
	Digest   string  `json:"digest"`
	Events   uint64  `json:"events"`
	Ops      int     `json:"ops"` // checked client operations
	// Calls counts the trapped system calls of real processes. It is a deterministic measure of what the run costs.
	Calls uint64 `json:"calls,omitempty"`
	// Settings has those of a user's test that the verdict depends on, by name. It is nil if they are not known.
	Settings map[string]string `json:"settings,omitzero"`
	// Beyond says that the plan's faults were allowed to be more than the service promises
	// to survive. Liveness was not judged then.
	Beyond    bool         `json:"beyond,omitempty"`
	VirtualNS int64        `json:"virtual_ns"`
	WallNS    int64        `json:"wall_ns"`
	Checks    []Check      `json:"checks"`
	Faults    []FaultCount `json:"faults"`
	// Ledger has all that has gone wrong in the run, each with the judge's ruling.
	Ledger []recorded.Entry `json:"ledger,omitempty"`
	// Unchecked are the checks that lack their evidence in this run. They have no part in the verdict.
	Unchecked []Unchecked `json:"unchecked,omitempty"`
	// Marks counts how often the run reached each rare branch that a campaign must reach.
	Marks map[string]int `json:"marks,omitempty"`
	// Aimed counts, for each step of a ZooKeeper recipe and each caveat that it has, the faults that fired there.
	Aimed map[string]map[string]int `json:"aimed,omitempty"`
	// Orders counts the races between ZooKeeper requests, in a run with holds.
	Orders recorded.Orders `json:"orders,omitempty"`
	// ThreadPoints says how much of the user's code had delays, in a run with slow threads.
	ThreadPoints recorded.Points `json:"thread_points,omitempty"`
	// Writes has the call sites that wrote to ZooKeeper, in a run of the mode lost-replies.
	Writes recorded.WriteSites `json:"writes,omitzero"`
	// Processes names the roles of the servers and clients, if they have any.
	Processes *Processes `json:"processes,omitempty"`
	// Declared is what the real processes of each role declared, with the tallies of their assertions.
	Declared Declared `json:"declared,omitempty"`
	Start    Start    `json:"start,omitzero"`
	// Recipes is nil unless the run tests a user's recipes.
	Recipes *recorded.Recipes `json:"recipes,omitempty"`
	// Masked says where the arguments of real processes have secrets, some of which only a run reveals.
	Masked recorded.MaskedArguments `json:"masked,omitempty"`
	// Endings says how the real processes ended.
	Endings Endings `json:"endings,omitempty"`
	// Limits are where guests depended on something that is not simulated. Doubts are the failures that they can explain.
	Limits []history.Limit `json:"limits,omitempty"`
	Doubts []Doubt         `json:"doubts,omitempty"`
	// Memory is what Go guests have changed outside their own goroutines, if the test watches that.
	Memory Memory `json:"memory,omitzero"`
	// EndedBy is the limit that kept the run from reaching its end, if one did.
	EndedBy *history.Limit `json:"ended_by,omitempty"`
	// Setup, DiedAtStart and NothingReadBack are those of history.End.
	Setup           *history.SetupError `json:"setup,omitempty"`
	DiedAtStart     bool                `json:"died_at_start,omitempty"`
	NothingReadBack bool                `json:"nothing_read_back,omitempty"`
	// FailedLoad is that of history.End, unless the run has failed or is undecided.
	FailedLoad *history.SetupError `json:"failed_load,omitempty"`
	// Warnings have no part in the verdict of the run. Some leave its test without a verdict.
	Warnings []history.Warning `json:"warnings,omitempty"`

	// Plan is what was run, and History what was seen; both only when asked for.
	Plan    json.RawMessage `json:"plan,omitempty"`
	History *history.Log    `json:"history,omitempty"`
	Trace   []string        `json:"trace,omitempty"` // Records, printed
	Records []TraceEvent    `json:"records,omitempty"`
	Samples []Sample        `json:"samples,omitempty"`

	CrashPoints []CrashPoints `json:"crash_points,omitempty"` // only when asked for
}

// CrashPoints is how often a guest server reached one kind of crash point before the faults were over.
type CrashPoints struct {
	Server int    `json:"server"`
	Event  string `json:"event"` // diskcall, netwrite or syncpoint
	Count  int    `json:"count"`
}

// Processes says what the servers and clients of a run are.
type Processes struct {
	Service string   `json:"service"`
	Servers []string `json:"servers,omitempty"` // the role of server i at i-1
	Clients []string `json:"clients,omitempty"`
}

// Sample is an event of a run that another run is compared with.
type Sample struct {
	Event  uint64 `json:"event"`  // its number
	Digest string `json:"digest"` // of the run up to and with it, but not what it did
	Self   string `json:"self"`   // of the event alone
	Line   string `json:"line"`   // for people
}

// Findings returns the findings of all checks, in order.
func (o *Outcome) Findings() []Finding {
	var all []Finding
	for _, c := range o.Checks {
		all = append(all, c.Findings...)
	}
	return all
}

// Find returns the finding with the signature, or else one whose signature is finer: see Finer.
func (o *Outcome) Find(signature string) (finer Finding, found bool) {
	for _, f := range o.Findings() {
		if f.Signature == signature {
			return f, true
		}
		if !found && (inFamily(f.Signature, signature) || f.Formerly != "" && inFamily(f.Formerly, signature) || f.Aliases.InFamily(signature)) {
			finer, found = f, true
		}
	}
	return finer, found
}

// Settle sets the verdict of the run: the worst of its checks, and vacuous if faults
// were armed but none fired, or fewer than minOps operations succeeded.
func (o *Outcome) Settle(minOps int) {
	o.Verdict = Pass
	if len(o.Checks) == 0 {
		o.Verdict, o.Reason = Vacuous, "no checks"
	}
	for _, c := range o.Checks {
		if w := o.Verdict.Worse(c.Verdict); w != o.Verdict {
			o.Verdict, o.Reason = w, c.Name+": "+c.Reason
		}
	}
	armed, fired := 0, 0
	for _, f := range o.Faults {
		armed, fired = armed+f.Armed, fired+f.Fired
	}
	if armed > 0 && fired == 0 {
		o.worsen(Vacuous, "faults were planned and none fired")
	}
	if o.Ops < minOps {
		o.worsen(Vacuous, fmt.Sprintf("%d operations succeeded, the scenario requires %d", o.Ops, minOps))
	}
	if o.Verdict == Fail || o.Verdict == Pass {
		o.Reason = ""
	}
}

func (o *Outcome) worsen(v Verdict, reason string) {
	if w := o.Verdict.Worse(v); w != o.Verdict {
		o.Verdict, o.Reason = w, reason
	}
}

// Unchecked is a checker or a rule that was left out.
type Unchecked struct {
	Name   string `json:"name"`
	Reason string `json:"reason"`
}
