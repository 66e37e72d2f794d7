package explain

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/contract"
	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/checkers/registers"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
)

// ofRuns are the rules that findings name when a run could not go on, or a program did not.
var ofRuns = append([]Named{
	{"assertion", "The internal assertions of the servers always hold."},
	{"stuck", "A guest blocks only on channels, timers and the simulated network (on the deterministic runtime also on mutexes), and backs off between retries."},
	{"guest-panic", "A program under test does not panic."},
	{"process-crash", "A process neither crashes nor fails before it is told to stop."},
	{"background-crash", "No uncaught exception ends a thread, and no worker process crashes."},
	{"lost-reply", "When the reply to a write is lost, a function either has its usual effect and result, or reports the lost connection."},
	{"busy-thread", "A thread blocks or sleeps between two tries."},
	{"process-hang", "A process ends after SIGTERM, or by itself if it must finish."},
	{"process-fail", "A process never declares a failure."},
	{"assert-always", "The condition of an \"always\" assertion is true each time."},
	{"assert-unreachable", "No process reaches an \"unreachable\" assertion."},
	{"bad-declaration", "A line that begins with \"zoobreak:\" is a declaration."},
	{"server-exception", "No exception ends a thread of a server, and none that it logs is a programming error such as a null pointer."},
	{"server-exit", "A server starts from any state of its disk that a crash can leave, and exits only if its disk fails."},
	{"server-ack-order", "A follower acknowledges NEWLEADER before any proposal."},
	{"program-panic", "A program under test does not panic."},
	{"program-stuck", "A program ends within a bounded time after the last fault."},
	{"service-recovers", "Once all faults are over, the service works again."},
	{"one-leader-per-term", "At most one server of a role leads in a term."},
	{"final-check", "The check of the scenario file succeeds once the system has recovered."},
	{"states-agree", "All servers of a role that have applied an index have the same state at it."},
	{"test-failed", "A test's assertions hold in every run."},
	{"data-race", "A program under test has no data race."},
	{"model-linearizable", "The recorded calls are linearizable under the test's model."},
	{"worker-crashed", "A program under test neither crashes nor hangs its process."},
	{"worker-hung", "A program under test neither crashes nor hangs its process."},
}, ofGuests()...)

// ofGuests are the rules that only guests can break.
func ofGuests() (all []Named) {
	for _, r := range programs.Rules() {
		if r.ID != programs.Stuck {
			all = append(all, Named{r.ID, r.Quote})
		}
	}
	return all
}

// promise is a rule or an invariant, with what it says.
func (b *Book) promise(name string) string {
	if b.said == nil {
		b.said = guarantees()
	}
	if b.said[name] == "" {
		panic("explain: no rule and no invariant is called " + name)
	}
	return fmt.Sprintf("%s: %q", name, b.said[name])
}

// guarantees returns what each rule and each invariant says.
func guarantees() map[string]string {
	said := map[string]string{}
	for _, r := range ofRuns {
		said[r.Name] = r.Summary
	}
	for _, r := range rules() {
		said[r.ID] = r.Quote
	}
	for _, x := range invariants.All() {
		said[x.Name] = x.Meaning
	}
	return said
}

func rules() []checkers.Rule {
	return slices.Concat(checkers.Rules(), progress.Rules(), contract.Rules(), recipes.Rules())
}

// alike is the rule that finds the same mistakes in another way.
var alike = map[string]string{
	"LIN-lock": "lock-linearizable", "LIN-rwlock": "RW-ME", "LIN-semaphore": "SEM", "LIN-election": "ME-live", "LIN-barrier": "BARRIER-gate",
	"LIN-double-barrier": "BARRIER-enter", "LIN-counter": "COUNTER", "LIN-sequencer": "IDS", "LIN-value": "VALUE", "LIN-config": "CONFIG",
	"LIN-group": "GROUP-past", "LIN-rendezvous": "MEET", "LIN-commit": "COMMIT-AGREEMENT", "LIN-queue": "QUEUE-FIFO", "LIN-priority-queue": "PRIO", "LIN-priority-queue-relaxed": "PRIO",
	witness.ReplyOrder: "O6-reply-order", witness.OneImage: "O7-session-monotonic", witness.LegalAnswer: "O16-semantic-model", witness.AllOrNothing: "O12-multi-atomic",
	witness.Persists: "acked-write-durable", witness.AtMostOnce: "O16-asked-once", witness.OverIsOver: "ephemeral-owner", witness.StateOfZxid: "O7-reply-zxid",
	witness.NoEarlyEnd: "O17-session-life", witness.Ephemerals: "O9-ephemeral-contract", witness.SequenceGrows: "IDS",
}

// addOfRecorded adds the rules that are there for recorded histories: those of one model each, and the witness's.
func (b *Book) addOfRecorded() {
	for _, r := range slices.Concat(linear.Rules(), []checkers.Rule{registers.Rule}, witness.Rules()) {
		e := b.entryOf(r)
		e.Text = []string{"The checker " + r.Checker + " sees only the clients' results, and searches for an order of all operations that explains them. If there is none, the rule is violated."}
		if r.Checker == witness.Name {
			e.Text = []string{"The checker witness sorts the clients' results by the zxids of the replies, and compares each with the reply of a sequential service."}
		}
		e.Commands = []Command{{"zoobreak check FILE --model " + r.Checker, "checks a recorded history with it"}}
		if alike[r.ID] == "" {
			b.add(e)
		} else {
			b.add(e, b.Find(alike[r.ID])...)
		}
	}
}

// breakers returns the mistakes and bugs that break a rule or an invariant.
func (b *Book) breakers(name string) (all []*Entry) {
	for _, e := range b.entries {
		if slices.ContainsFunc(e.Details, func(d Detail) bool { return d.Label == breaks && strings.HasPrefix(d.Text, name+": ") }) {
			all = append(all, e)
		}
	}
	return all
}

func names(entries []*Entry) (all []string) {
	for _, e := range entries {
		all = append(all, e.Name)
	}
	return all
}

// severities say what a broken rule costs.
var severities = map[checkers.Severity]string{
	checkers.Safety:   "safety",
	checkers.Progress: "progress",
	checkers.Weakness: "a documented limitation",
	checkers.Metadata: "metadata of a reply, which few programs read",
}

// entryOf tells what stands in the tables of a rule, whoever judges it.
func (b *Book) entryOf(r checkers.Rule) *Entry {
	e := &Entry{Kind: rule, Name: r.ID, Summary: r.Quote, aliases: []string{r.Checker}}
	for _, p := range rulebook.BehindRule(r.ID) {
		e.detail("Source", fmt.Sprintf("%q (%s)", p.Said, p.Where))
	}
	e.detail("Severity", severities[r.Severity])
	e.detail("Precondition", correct.Precondition(r.Threat))
	e.detail(right, correct.Answer(r.ID))
	e.detail(lesson, b.lessonOf(r.ID))
	e.detail("Tested by", rulebook.Test(r.ID))
	return e
}

func (b *Book) addRules() {
	for _, r := range rules() {
		e := b.entryOf(r)
		e.Text = about[key("checker", r.Checker)]
		by := b.breakers(r.ID)
		e.detail(brokenBy, names(by)...)
		if len(by) == 0 {
			e.Commands = b.judged(r.Checker)
		}
		b.add(e, by...)
	}
	for _, r := range ofRuns {
		e := &Entry{Kind: rule, Name: r.Name, Summary: r.Summary}
		e.detail(right, correct.Answer(r.Name))
		by := b.breakers(r.Name)
		e.detail(brokenBy, names(by)...)
		if len(by) == 0 {
			e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that names it"}}
		}
		b.add(e, by...)
	}
}

// checkersOf returns the checkers of a scenario, and of each of its workloads.
func checkersOf(s *scenarios.Scenario) []checkers.Checker {
	all := slices.Clone(s.Checkers)
	for _, w := range s.Workloads {
		adapted := *s
		adapted.Checkers = nil
		w.Use(&adapted, &scenarios.Plan{Workload: w.Name, Party: w.Parties})
		all = append(all, adapted.Checkers...)
	}
	return all
}

// plainestScenarios returns, for each checker, the first of its scenarios with the shortest name: variants have longer ones.
func plainestScenarios(all []*scenarios.Scenario) map[string]string {
	plainest := map[string]string{}
	for _, s := range all {
		for _, c := range checkersOf(s) {
			if known, found := plainest[c.Name()]; !found || len(s.Name) < len(known) {
				plainest[c.Name()] = s.Name
			}
		}
	}
	return plainest
}

// judged names a scenario that a checker judges.
func (b *Book) judged(checker string) []Command {
	if checker == progress.Name { // no scenario lists it: it comes with the built-in servers
		return []Command{{"zoobreak hunt servers", "checks it"}}
	}
	if b.plainest == nil {
		b.plainest = plainestScenarios(slices.Concat(b.library, catalogue.Recipes()))
	}
	if b.plainest[checker] == "" {
		return nil
	}
	return []Command{{"zoobreak hunt " + b.plainest[checker], "checks it"}}
}

// point is the number of a point in the project's documents, which says nothing by itself.
var point = regexp.MustCompile(`(, )?\b[AO]\d+(\.\d+)?\b|\bI-\d+ `)

func (b *Book) addInvariants() {
	for _, x := range invariants.All() {
		e := &Entry{Kind: invariant, Name: x.Name, Summary: x.Meaning, aliases: []string{"invariants"}}
		e.Text = []string{"It is checked across all built-in servers, at every event of every run."}
		e.detail(right, correct.Answer(x.Name))
		e.detail("Known as", strings.Trim(point.ReplaceAllString(x.Source, ""), "; "))
		by := b.breakers(x.Name)
		e.detail(brokenBy, names(by)...)
		if len(by) == 0 {
			e.Commands = []Command{{"zoobreak hunt " + where(x.Name), "checks it"}}
		}
		b.add(e, by...)
	}
}

// where is a scenario in which an invariant is in danger.
func where(name string) string {
	if name == "config-agreement" {
		return "reconfig" // elsewhere the members stay who they are
	}
	return "servers"
}

// typeOf is the type of a recipe whose scenario has another name.
var typeOf = map[string]string{"evictablelock": "revocablelock"}

// addRecipes takes the types by the names of their scenarios.
func (b *Book) addRecipes() {
	types := map[string]string{}
	for k := range about { //tidy:order-free another map
		if name, ok := strings.CutPrefix(k, recipe+" "); ok {
			types[strings.ToLower(name)] = name
		}
	}
	for _, s := range catalogue.Recipes() {
		short := strings.TrimPrefix(s.Name, "recipe-")
		name := letters(short)
		if typeOf[name] != "" {
			name = typeOf[name]
		}
		b.addRecipe(s, short, types[name])
	}
	lock := &Entry{Kind: recipe, Name: "go-zookeeper-lock", Summary: "the stock Lock of github.com/go-zookeeper/zk v1.0.4, as published"}
	lock.Commands = []Command{{"zoobreak hunt lock", "shows its failures"}}
	b.add(lock, b.Find("U7-orphan-node")...)
}

func (b *Book) addRecipe(s *scenarios.Scenario, short, typ string) {
	e := &Entry{Kind: recipe, Name: s.Name, Summary: s.Summary, aliases: []string{short}}
	var instead []*Entry // of these mistakes
	if typ != "" {
		told := about[key(recipe, typ)]
		e.Summary, e.Text, e.aliases = told[0], told[1:], append(e.aliases, typ, "recipes."+typ)
		e.detail("In code", "recipes."+typ)
		is := regexp.MustCompile(`\brecipes\.` + typ + `\b`)
		for _, m := range b.Of(mistake) {
			if slices.ContainsFunc(m.Details, func(d Detail) bool {
				return d.Label == "Fix" && strings.Contains(d.Text, typ) && is.MatchString(d.Text)
			}) {
				instead = append(instead, m)
			}
		}
	}
	e.detail("Avoids", names(instead)...)
	var kept []string
	var first []*Entry
	all := rules()
	for _, c := range s.Checkers {
		for _, r := range all {
			if r.Checker == c.Name() {
				kept, first = append(kept, r.ID), append(first, b.Find(r.ID)...)
			}
		}
	}
	e.detail("Checked rules", kept...)
	e.Commands = []Command{{"zoobreak hunt " + s.Name, "tests it under every fault"}}
	b.add(e, append(instead, first...)...)
}
