package lines

import (
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// assertion is one evaluation of an assertion, or its entry in a catalog.
type assertion struct {
	assertionKey
	evaluated, holds bool
	optional         bool // it need not be reached
	details, place   string
}

// The lengths at which a name and its details are cut.
const maxName, maxDetails = 300, 2000

// parseAssertion returns the parser of one kind. It leaves its result in the arguments.
func parseAssertion(kind outcome.AssertionKind) func(*arguments) record.Request {
	return func(a *arguments) record.Request {
		x := assertion{assertionKey: assertionKey{kind, a.name()}, evaluated: true, holds: kind == outcome.Reachable}
		a.check(x.name != "", "the name is missing")
		for kind == outcome.Always || kind == outcome.Sometimes {
			word := a.word()
			a.check(word != "", "true or false is missing")
			if x.holds = strings.EqualFold(word, "true"); x.holds || word == "" || strings.EqualFold(word, "false") {
				break
			}
			x.name += " " + word // the condition ends a name of several words
		}
		x.details, a.assertion = strings.TrimSpace(a.all()), &x
		return nil
	}
}

// name returns a word, or a text between double quotes.
func (a *arguments) name() string {
	a.rest = strings.TrimLeft(a.rest, " \t")
	quoted, err := strconv.QuotedPrefix(a.rest)
	if err != nil || quoted[0] != '"' || a.escaped {
		return a.word()
	}
	a.rest = a.rest[len(quoted):]
	name, _ := strconv.Unquote(quoted) // QuotedPrefix has checked it
	return name
}

// assert counts an assertion. Of each incarnation the history gets only the first time that it holds, and the first that it fails.
func (r *Reader) assert(a assertion, line *Line) {
	a.name = shorten(a.name, maxName)
	counted := r.tally.count(a)
	if !a.evaluated {
		return
	}
	r.tally.kinds[string(a.kind)]++
	key := evaluation{a.assertionKey, a.holds}
	isFailure := !a.holds && a.kind != outcome.Sometimes
	if r.recorded[key] || !counted && !isFailure {
		return
	}
	if counted {
		r.recorded[key] = true
	}
	failure := &history.ProcessFailure{Assertion: a.name, Message: shorten(a.details, maxDetails), Place: a.place}
	switch {
	case !isFailure:
		line.Requests = append(line.Requests, record.Fact{Kind: history.AssertionEvaluated, Guest: &history.Guest{Data: a.name, Missing: !a.holds}})
	case a.kind == outcome.Always:
		failure.Kind, line.Failure = history.AlwaysFailed, failure
	default:
		failure.Kind, line.Failure = history.UnreachableReached, failure
	}
}

type evaluation struct {
	assertionKey
	holds bool
}

// catalog makes known the assertions that patterns declare under a fixed name.
func (r *Reader) catalog() {
	for _, p := range r.patterns {
		word, rest := cut(p.declare)
		name, _, _ := strings.Cut(rest, " $")
		if kind := outcome.AssertionKind(word); kind == outcome.Reachable || kind == outcome.Sometimes || kind == outcome.Always {
			a := &arguments{reader: r, rest: name}
			if parseAssertion(kind)(a); a.assertion.name != "" && !strings.Contains(a.assertion.name, "$") {
				r.tally.count(assertion{assertionKey: a.assertion.assertionKey})
			}
		}
	}
}
