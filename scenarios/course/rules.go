package course

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// What one would like to count on, and cannot: the documentation says so. Each is judged from what
// the clients of a run asked for and were told.
var (
	freshRule      = weakness("FRESH", "fresh", "A read sees every change that was acknowledged before it.", "read after a change")
	momentRule     = weakness("ONE-MOMENT", "one-moment", "Two consecutive reads see a consistent state.", "change between two reads")
	eachValueRule  = weakness("EACH-VALUE", "each-value", "A watcher sees every value.", "value written to who watches")
	oneWakesRule   = weakness("ONE-WAKES", "one-wakes", "A change wakes only a client that can make use of it.", "change told")
	ownerLivesRule = weakness("OWNER-LIVES", "owner-lives", "The owner of an ephemeral node is alive.", "owner of an ephemeral node died, or said goodbye")
	knowsRule      = weakness("KNOWS", "knows", "A deposed leader knows that it no longer leads.", "session of a leader ended")
	onceRule       = weakness("ONCE", "once", "A request that is retried until it succeeds takes effect once.", "outcome unknown")
	noGapRule      = weakness("NO-GAP", "no-gap", "If a call has taken effect, so have those that its client made before it.", "call failed")
)

func weakness(id, checker, quote, threat string) checkers.Rule {
	return checkers.Rule{ID: id, Checker: checker, Quote: quote, Class: outcome.Limitation, Severity: checkers.Weakness, Threat: threat}
}

// judge is a checker of one rule.
func judge(rule checkers.Rule, examine func(e *checkers.Evidence, f *findings)) checkers.Checker {
	return checkers.New(rule.Checker, []checkers.Rule{rule}, func(e *checkers.Evidence, r *checkers.Result) { examine(e, &findings{r, rule}) })
}

// findings is where the checker of one rule reports to.
type findings struct {
	*checkers.Result
	rule checkers.Rule
}

func (f *findings) threat(n int) { f.Threat(f.rule.Threat, n) }

func (f *findings) find(shape string, evidence []uint64, format string, args ...any) {
	f.Find(f.rule.ID, shape, f.rule.Class, evidence, format, args...)
}

// calls returns the calls with one of the names, in the order in which they were made.
func calls(e *checkers.Evidence, names ...string) (all []*history.Op) {
	for i := range e.Ops {
		if op := &e.Ops[i]; op.Kind == history.Call && slices.Contains(names, op.Name) {
			all = append(all, op)
		}
	}
	return all
}

// done returns those that were answered.
func done(e *checkers.Evidence, names ...string) []*history.Op {
	return slices.DeleteFunc(calls(e, names...), func(op *history.Op) bool { return op.Status != history.OK })
}

func who(op *history.Op) string { return checkers.ClientName(op.Client) }

func fresh() checkers.Checker {
	return judge(freshRule, func(e *checkers.Evidence, f *findings) {
		for _, read := range done(e, "get") {
			f.Examined(1)
			for _, set := range done(e, "set") {
				if set.Path != read.Path || set.Return > read.Call {
					continue
				}
				f.threat(1)
				if read.Detail.Stat.Mzxid < set.Detail.Stat.Mzxid {
					f.find("an older value is read", []uint64{set.Call, read.Call}, "%s read %s from %s at %s, but the value had been %s since %s", who(read), read.Text, read.Path, read.ReturnAt, set.Text, set.ReturnAt)
				}
			}
		}
	})
}

// moment compares each multi with what clients read of its nodes, one call after the other.
func moment() checkers.Checker {
	return judge(momentRule, func(e *checkers.Evidence, f *findings) {
		for _, change := range done(e, "multi") {
			f.Examined(len(done(e, "get", "multiread")))
			before := map[int]*history.Op{} // what each client has read from before the change
			for _, read := range done(e, "get", "multiread") {
				switch old := before[read.Client]; {
				case read.Call < change.Return && read.Name == "multiread", read.Name == "get" && touches(change, read) && read.Detail.Stat.Mzxid < change.Zxid:
					before[read.Client] = read
				case old != nil && read.Call > change.Return:
					f.threat(1)
					if read.Name == "get" && read.Path != old.Path && read.Detail.Stat.Mzxid == change.Zxid {
						f.find("half of a change is read", []uint64{old.Call, change.Call, read.Call}, "%s read %s = %s from before an update of both nodes, and %s = %s from after it", who(read), old.Path, old.Text, read.Path, read.Text)
					}
				}
			}
		}
	})
}

func touches(multi, read *history.Op) bool {
	parts, _ := multi.Parts()
	return slices.ContainsFunc(parts, func(p history.Part) bool { return p.Path == read.Path })
}

// eachValue asks of every value whether somebody who had begun to watch before has read it.
func eachValue() checkers.Checker {
	return judge(eachValueRule, func(e *checkers.Evidence, f *findings) {
		for _, watch := range done(e, "getw", "childrenw")[:min(1, len(done(e, "getw", "childrenw")))] {
			reads := done(e, "get", "getw")
			for _, write := range done(e, "set", "create") {
				if write.Call < watch.Return {
					continue
				}
				f.Examined(1)
				f.threat(1)
				if !slices.ContainsFunc(reads, func(r *history.Op) bool { return r.Client == watch.Client && r.Text == write.Text }) {
					f.find("a value is never seen", []uint64{watch.Call, write.Call, next(reads, write).Call}, "%s watched %s, but never saw that it was %s at %s", who(watch), watch.Path, write.Text, write.ReturnAt)
				}
			}
		}
	})
}

// next returns the first read behind a write.
func next(reads []*history.Op, write *history.Op) *history.Op {
	for _, r := range reads {
		if r.Return > write.Return {
			return r
		}
	}
	return write
}

// oneWakes counts who is told of each deletion, until the node is deleted again.
func oneWakes() checkers.Checker {
	return judge(oneWakesRule, func(e *checkers.Evidence, f *findings) {
		told := slices.DeleteFunc(slices.Clone(e.Ops), func(op history.Op) bool { return op.Kind != history.Event || op.Name != "watch deleted" })
		f.Examined(len(told))
		f.threat(len(told))
		for i, d := range done(e, "delete") {
			until := checkers.Endless
			if again := done(e, "delete")[i+1:]; len(again) > 0 {
				until = again[0].Call
			}
			evidence := []uint64{d.Call}
			for _, op := range told {
				if op.Path == d.Path && d.Call < op.Call && op.Call < until {
					evidence = append(evidence, op.Call)
				}
			}
			if awake := len(evidence) - 1; awake > 1 {
				f.find("many are woken for one", evidence, "%d clients were notified that %s is free, but only one can acquire it", awake, d.Path)
			}
		}
	})
}

func ownerLives() checkers.Checker {
	return judge(ownerLivesRule, func(e *checkers.Evidence, f *findings) {
		for _, made := range done(e, "create") {
			end, died := e.Died.After(made.Client, made.Return)
			if !made.Detail.Mode.Ephemeral() || !died {
				continue
			}
			f.threat(1)
			for _, look := range done(e, "exists") {
				f.Examined(1)
				if look.Path == made.Path && look.Call > end && look.Text == "true" {
					f.find("the node of a dead process is there", []uint64{made.Call, end, look.Call}, "%s found %s at %s, although %s had crashed", who(look), look.Path, look.ReturnAt, who(made))
				}
			}
		}
	})
}

// knows looks for somebody who is elected while another, whose session has ended, still leads.
func knows() checkers.Checker {
	return judge(knowsRule, func(e *checkers.Evidence, f *findings) {
		holds := e.Holds()
		f.Examined(len(holds))
		for _, old := range holds {
			ended := e.Lost(old.Acquire.Client, old.Acquire.Return, checkers.Endless)
			f.threat(min(1, len(ended)))
			for _, new := range holds {
				if len(ended) > 0 && new.Acquire.Return > ended[0].Seq && new.Acquire.Return < old.Until && new.Acquire.Client != old.Acquire.Client {
					f.find("two lead", []uint64{old.Acquire.Call, ended[0].Seq, new.Acquire.Call}, "%s has led since %s, but %s, whose session ended at %s, still considers itself leader", who(new.Acquire), new.Acquire.ReturnAt, who(old.Acquire), ended[0].At)
				}
			}
		}
	})
}

// once compares how many nodes there are of one name with how many were wanted: one.
func once() checkers.Checker {
	return judge(onceRule, func(e *checkers.Evidence, f *findings) {
		asked := slices.DeleteFunc(calls(e, "create"), func(op *history.Op) bool { return !op.Detail.Mode.Sequential() })
		lists := done(e, "children")
		for i, list := range lists {
			f.Examined(1)
			f.threat(len(slices.DeleteFunc(slices.Clone(asked), func(op *history.Op) bool { return op.Status != history.Unknown })))
			there := list.Names()
			if len(there) == 0 && i == len(lists)-1 { // before that, somebody may look whether it has to be done
				f.find("never done", []uint64{list.Call}, "%s found no node; expected one", who(list))
			}
			if len(there) > 1 {
				f.find("done twice", append(places(asked), list.Call), "%s found %d nodes, but %s wanted one: %s", who(list), len(there), who(asked[0]), list.Text)
			}
		}
	})
}

func places(ops []*history.Op) (all []uint64) {
	for _, op := range ops {
		all = append(all, op.Call)
	}
	return all
}

func noGap() checkers.Checker {
	return judge(noGapRule, func(e *checkers.Evidence, f *findings) {
		made := done(e, "create")
		for _, list := range done(e, "children") {
			f.Examined(1)
			there := list.Names()
			for _, lost := range calls(e, "create") {
				if lost.Status == history.OK {
					continue
				}
				f.threat(1)
				later := slices.IndexFunc(made, func(op *history.Op) bool { return op.Client == lost.Client && op.Call > lost.Return })
				if later >= 0 && !slices.Contains(there, lost.Path.Base()) {
					f.find("a call is missing between others", []uint64{lost.Call, made[later].Call, list.Call}, "%s found %s but not %s, which %s had requested earlier", who(list), made[later].Path, lost.Path, who(lost))
				}
			}
		}
	})
}
