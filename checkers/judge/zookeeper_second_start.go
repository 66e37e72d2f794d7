package judge

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/wire"
)

// A test that has not asked for kills may have a load that was written for one start. If its quiet restart fails because the
// second life repeats what the first had completed, that says nothing about the program. What the first life only held, such as
// its session, an ephemeral node, a lock or a file, is not completed work: production meets that at each restart.

// cannotStartTwice is the subject of the warning that leaves such a test without a verdict.
const cannotStartTwice = "this test cannot start twice"

var secondStart = row{name: "second-start", when: "after a restarted client had repeated its completed work"}

// CannotStartTwice reports whether a warning is that one.
func CannotStartTwice(w history.Warning) bool {
	return w.Kind == warnings.FaultUntested && w.Subject == cannotStartTwice
}

// repetition is something that a client has completed in one life, and does again in a later one.
type repetition struct {
	client   int
	position uint64 // of the later request or declaration
	at       clock.Instant
	names    []string // by which a message may refer to it
	what     string   // follows "its second life"
}

var (
	// refusesRepeat has the refusals of a repeated request, as client libraries spell them. "File exists" is none.
	refusesRepeat = map[wire.Code]*regexp.Regexp{
		wire.NodeExists: regexp.MustCompile(`(?i)node[ _]?(already )?exists`),
		wire.NoNode:     regexp.MustCompile(`(?i)no[ _]?node|node does not exist`),
	}
	// refusesDuplicate matches the same from other services, whose requests the history lacks.
	refusesDuplicate = regexp.MustCompile(`(?i)duplicate (key|entry)|unique constraint|\b409\b.*\bconflict|` +
		`\b(table|relation|topic|index|database|bucket)\b.*already exists`)
	sequenceNumber = regexp.MustCompile(`\d{10}$`)
)

// guardSecondStart takes the verdict from a quiet restart that has failed by a repetition, and from what has followed that.
func (j *judge) guardSecondStart(out *outcome.Outcome) {
	if !j.run.QuietRestart {
		return
	}
	items := j.repeatedItems()
	repeated := slices.Concat(items, j.repeatedNodes(), j.repeatedUpdates())
	failing := slices.DeleteFunc(slices.Clone(j.entries), func(e *entry) bool { return !j.mayFollowFromRepetition(e) })
	for _, cause := range failing {
		r := j.repetitionBehind(cause, repeated)
		if r == nil {
			continue
		}
		w := j.cannotStartTwice(*r, cause.quote())
		for _, e := range failing {
			if e.at >= r.at && (j.refusalIn(e) == nil || j.repetitionBehind(e, repeated) != nil) {
				e.decision, e.excuse = decision{ruling: recorded.Doubted, warning: w}, secondStart.excuseOf(e)
				e.excuse.Evidence = []uint64{r.position}
			}
		}
		return
	}
	if broken := runchecks.BrokenAssumptions(j.Log); len(items) > 0 && len(broken) > 0 {
		out.Warn(j.cannotStartTwice(items[0], broken[0].Message))
	}
}

// mayFollowFromRepetition reports whether an entry would fail the test, and is neither expected nor a programming error.
func (j *judge) mayFollowFromRepetition(e *entry) bool {
	fails := e.ruling == recorded.Stands || e.ruling == recorded.Doubted && (e.proven || warnings.Fails(e.warning, j.run.Strict))
	return fails && e.kind != recorded.ProgrammingError && !j.run.Expected.has(e.Finding)
}

func (j *judge) cannotStartTwice(r repetition, failure string) history.Warning {
	failure, _, _ = strings.Cut(failure, "\n")
	return history.Warning{
		Kind: warnings.FaultUntested, Subject: cannotStartTwice,
		Message: fmt.Sprintf("%s: after a restart with no other fault, the second life of %s %s, so the other seeds ran without kills. The failure: %s",
			cannotStartTwice, j.HostName(r.client), r.what, failure),
		Remedy: "put the number of the life into the names (p.Life() in Go, and elsewhere the time of its start), or set without=kills",
	}
}

// LocateSecondStart names the line of the repetition in that warning. A history gets its call sites only after it is judged.
func LocateSecondStart(out *outcome.Outcome, log *history.Log) {
	i := slices.IndexFunc(out.Warnings, CannotStartTwice)
	if i < 0 {
		return
	}
	var position uint64
	if k := slices.IndexFunc(out.Ledger, func(e recorded.Entry) bool { return e.Excuse.Name == secondStart.name }); k >= 0 {
		position = out.Ledger[k].Excuse.Evidence[0]
	} else if items := (&judge{Index: held.Of(log)}).repeatedItems(); len(items) > 0 {
		position = items[0].position
	}
	if stack := log.Annotations.Stack(log.Annotations.SiteOf(position)); len(stack) > 0 {
		out.Warnings[i].Message = fmt.Sprintf("%s:%d: %s", stack[0].File, stack[0].Number, out.Warnings[i].Message)
	}
}

// textOf returns all that an entry says about its failure.
func textOf(e *entry) string {
	lines := []string{e.Message, e.Detail}
	if e.attempt != nil {
		lines = append(lines, e.attempt.Guest.Error)
	}
	if e.failure != nil {
		for _, err := range e.failure.chain {
			lines = append(lines, err.Text)
		}
		lines = append(lines, e.failure.logged...)
	}
	return strings.Join(lines, "\n")
}

// repetitionBehind returns the one that explains an entry, or nil. If the entry quotes a refusal, only that request counts.
func (j *judge) repetitionBehind(e *entry, repeated []repetition) *repetition {
	text := textOf(e)
	if op := j.refusalIn(e); op != nil {
		if j.repeatsCompleted(op) {
			what := strings.TrimSpace("repeated its "+op.Name+" "+string(op.Path)) + ", which ZooKeeper refused"
			return &repetition{client: op.Client, position: op.Call, at: op.CallAt, what: what}
		}
		if j.isHeld(op) {
			return nil
		}
		text = string(op.Path)
	}
	isOwnFailure := e.failure != nil || e.attempt != nil
	if isOwnFailure && j.KilledAfter(e.process, 0) && refusesDuplicate.MatchString(text) {
		return &repetition{client: e.process, at: e.at, what: "repeated a write"}
	}
	// These name a rule or an assertion, and need not name the data.
	isAboutAny := strings.HasPrefix(e.Rule, "item-") || e.failure != nil && e.failure.invariant
	isAboutLoad := e.kind == recorded.OwnCheck || e.Property != nil
	for _, r := range repeated {
		isNamed := slices.ContainsFunc(r.names, func(name string) bool { return strings.Contains(text, name) })
		if r.at <= e.at && (isAboutAny || isAboutLoad && isNamed) {
			return &r
		}
	}
	return nil
}

// refusalIn returns the last request of a failing process whose refusal its error quotes, or nil.
func (j *judge) refusalIn(e *entry) *history.Op {
	if e.failure == nil && e.attempt == nil {
		return nil
	}
	text := textOf(e)
	return held.Last(j.Requests(e.process, 0, held.Endless), func(op *history.Op) bool {
		spelling := refusesRepeat[op.Code]
		return spelling != nil && op.Status == history.Fail && op.ReturnAt <= e.at && spelling.MatchString(text)
	})
}

// repeatsCompleted reports whether an earlier life has made the same write with success, and did not only hold its node.
func (j *judge) repeatsCompleted(refused *history.Op) bool {
	if refused.Code == wire.NoNode && !held.IsDelete(refused) || j.isHeld(refused) {
		return false
	}
	return slices.ContainsFunc(j.Requests(refused.Client, 0, refused.Call), func(op *history.Op) bool {
		isSame := op.Name == refused.Name && op.Path == refused.Path && op.Status == history.OK
		madeEphemeral := func(n *held.Node) bool {
			return n.Client == op.Client && op.Call <= n.Created && n.Created <= op.Return
		}
		return isSame && j.Died.Between(op.Client, op.Call, refused.Call) && !(held.IsMulti(op) && slices.ContainsFunc(j.Nodes(), madeEphemeral))
	})
}

// isHeld reports whether the node of a request is ephemeral, or serves as a lock: by a declaration, or because the client both
// creates and deletes it.
func (j *judge) isHeld(op *history.Op) bool {
	isEphemeral := func(n *held.Node) bool { return n.Path == op.Path }
	isLock := func(h *held.Hold) bool { return op.Path != "" && held.Within(op.Path, wire.Path(h.Name)) }
	undoes := func(other *history.Op) bool {
		isWrite := held.IsDelete(other) || strings.HasPrefix(other.Name, "create")
		return isWrite && other.Path == op.Path && other.Status == history.OK && held.IsDelete(other) != held.IsDelete(op)
	}
	return slices.ContainsFunc(j.Nodes(), isEphemeral) || slices.ContainsFunc(j.Holds(), isLock) ||
		slices.ContainsFunc(j.Requests(op.Client, 0, held.Endless), undoes)
}

// repeatedItems returns the puts of items that an earlier life of their producer has put with success.
func (j *judge) repeatedItems() (all []repetition) {
	done := map[[2]string]*history.Fact{}
	for i := range j.Facts {
		f := &j.Facts[i]
		if f.Kind != factkind.DeclaredEnqueuing && f.Kind != factkind.DeclaredEnqueued || f.Guest == nil {
			continue
		}
		item := [2]string{string(f.Path), f.Guest.Data}
		if first := done[item]; first != nil && first.Client == f.Client && j.Died.Between(f.Client, first.Seq, f.Seq) {
			all = append(all, repetition{f.Client, f.Seq, f.At, []string{f.Guest.Data}, fmt.Sprintf("put the item %q again", f.Guest.Data)})
		} else if f.Kind == factkind.DeclaredEnqueued {
			done[item] = f
		}
	}
	return all
}

// repeatedNodes returns the creations of persistent nodes whose name, or for a sequential one whose data, was used only once
// before, by an earlier life of the same client.
func (j *judge) repeatedNodes() (all []repetition) {
	earlier := map[[2]string][]*held.Transaction{}
	for _, t := range j.Transactions() {
		for _, c := range t.Changes {
			if c.Guest.Event != wire.NodeCreated || j.OwnerOf(c) != 0 {
				continue
			}
			identity, name := [2]string{string(c.Path)}, path.Base(string(c.Path))
			if sequenceNumber.MatchString(name) && c.Guest.Data != "" {
				identity, name = [2]string{string(c.Path.Parent()), c.Guest.Data}, c.Guest.Data
			}
			if first := earlier[identity]; len(first) == 1 && first[0].Author == t.Author && j.Died.Between(t.Author, first[0].Seq, t.Seq) {
				all = append(all, j.recreation(t, c, name))
			}
			earlier[identity] = append(earlier[identity], t)
		}
	}
	return all
}

func (j *judge) recreation(t *held.Transaction, change *history.Fact, name string) repetition {
	r := repetition{client: t.Author, at: t.At, names: []string{name}, what: fmt.Sprintf("created %q in %s again", name, change.Path.Parent())}
	if parent := change.Path.Parent(); parent != "/" {
		r.names = append(r.names, string(parent))
	}
	r.position = j.positionOfRequest(t)
	return r
}

// positionOfRequest returns that of the request behind a transaction, or 0.
func (j *judge) positionOfRequest(t *held.Transaction) uint64 {
	if op := held.Last(j.Requests(t.Author, 0, t.Seq), func(op *history.Op) bool { return op.Session == t.Session && op.Xid == t.Xid }); op != nil {
		return op.Call
	}
	return 0
}
