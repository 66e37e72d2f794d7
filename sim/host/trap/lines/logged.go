package lines

import (
	"regexp"
	"strings"

	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// readLogged applies the declaration that a logger's line has. A mistake in it is counted, and is no failure.
func (r *Reader) readLogged(whole, text string, where placement, from origin, line *Line) {
	switch {
	case where == absent || where == inSource:
		return
	case where == inText:
		r.tally.ignore(outcome.NotAMessage, whole, "a declaration must begin its line, or the message of a logger")
		r.withdrawMentioned(afterMarker(whole), line)
		return
	case r.bareOnly:
		r.tally.ignore(outcome.NotAMessage, whole, "in a plan of an earlier release, a declaration must begin its line")
		return
	case where == prefixed:
		var certain bool
		if text, certain = r.withoutFields(text); !certain {
			r.tally.ignore(outcome.Ambiguous, whole, "its data cannot be told from the logger's fields; print it, or log it as JSON")
		}
	}
	if text == "" || r.repeats(text, from) {
		return
	}
	word, _ := cut(text)
	if word == escaped { // a Go client prints that form itself, so in a logger's message it is a word like any other
		r.tally.ignore(outcome.Unreadable, whole, unknown(word).Error())
		return
	}
	switch err := r.declare(text, line); {
	case err == nil:
	case word == string(outcome.Always) || word == string(outcome.Unreachable):
		r.tally.ignoreAssertion(whole, err.Error())
	default:
		r.tally.ignore(outcome.Unreadable, whole, err.Error())
	}
}

// origin is the way by which a declaration arrived.
type origin struct{ logged, isError bool }

// repeats reports whether a declaration is a copy of the previous one that arrived another way: a logger may have two
// handlers, and a program may print what it logs.
func (r *Reader) repeats(text string, from origin) bool {
	if text == r.last && from != r.lastFrom && (from.logged || r.lastFrom.logged) {
		r.last = ""
		return true
	}
	r.last, r.lastFrom = text, from
	return false
}

var (
	// objectAfterTab is how zap's console format appends fields.
	objectAfterTab = regexp.MustCompile(`\t\{.*\}$`)
	// fields matches what loggers append: key=value pairs, an object, a context in brackets, or a place in the source.
	fields = regexp.MustCompile(`\s+(?:[\w.@-]+=.*|\{.*\}|\[.*\]|\(.*\)|(?:[-|@] |at )?[\w./-]+\.[a-z]+:\d+)\s*$`)
)

// dataStart is the number of words before the data, for the declarations that end in data of any form.
var dataStart = map[string]int{"view": 2, "node": 2, "children": 2, "call": 3, "return": 3}

// withoutFields removes what a logger has appended to a declaration. If it is not certain where the data ends, the result
// is a weaker declaration that is true either way, or empty.
func (r *Reader) withoutFields(text string) (declaration string, certain bool) {
	text = objectAfterTab.ReplaceAllLiteralString(text, "")
	words := strings.Fields(text)
	if len(words) == 0 {
		return "", true
	}
	start, hasData := dataStart[words[0]]
	switch usage := declarations[words[0]].usage; {
	case strings.HasSuffix(usage, "MESSAGE") || strings.HasSuffix(usage, "[DETAILS]"):
		return text, true
	case strings.HasSuffix(usage, "ITEM"): // it loses the same words when it is put and when it is processed
		_, rest := cut(text)
		_, item := cut(rest)
		return trimFields(text, len(text)-len(item)), true
	case !hasData || len(words) <= start:
		return trimFields(text, 0), true
	case words[0] == "call" && words[2] == "put":
		start++
	}
	head := text
	for range start {
		_, head = cut(head)
	}
	data, dataAt := head, len(text)-len(head)
	trimmed := trimFields(text, dataAt) // the first word of the data stays
	startsAsField := data != "" && !strings.ContainsAny(data[:1], "[{") && trimFields(" "+data, 0) == ""
	switch {
	case words[0] == "return" && startsAsField && r.awaitsRead(words[1]):
		return "return " + words[1] + " unknown", false
	case (words[0] == "return" || words[0] == "call" && start == 3 && words[2] != "get") && startsAsField:
		return text[:dataAt], true
	case words[0] == "return" || words[0] == "call" || words[0] == "children" && strings.HasSuffix(trimmed, "]"):
		return trimmed, true // a value loses the same words when it is written and when it is read
	case trimmed == text && (!startsAsField || words[0] != "children" && data[0] != ' '):
		return text, true
	case words[0] == "node":
		return "", false
	}
	return "retract " + words[1], false // or the previous view would seem to be stale
}

// trimFields removes the fields that begin after an offset.
func trimFields(text string, from int) string {
	for {
		at := fields.FindStringIndex(text[from:])
		if at == nil {
			return text
		}
		text = text[:from+at[0]]
	}
}

func (r *Reader) awaitsRead(thread string) bool {
	by := r.callers[thread]
	return by != nil && by.call != nil && by.call.Op.Kind == edn.RegisterRead
}
