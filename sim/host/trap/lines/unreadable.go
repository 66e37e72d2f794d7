package lines

import (
	"path"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// A declaration that cannot be read may have replaced an earlier one. If that stayed in force, it could pass a wrong program,
// or fail a correct one.

var unreadableStatements = map[string]history.FactKind{
	"eventually": factkind.UnreadableEventually,
	"within":     factkind.UnreadableWithin,
	"happened":   factkind.UnreadableHappened,
}

// KeepOlderValues makes a declaration that cannot be read change nothing.
func (r *Reader) KeepOlderValues() { r.keepsOlder = true }

// aboutPath reports whether a declaration replaces the previous one about its first argument.
func aboutPath(word string) bool {
	d := declarations[word]
	return !d.ofServer && strings.HasPrefix(d.usage, "PATH")
}

// notePath keeps the path of a declaration that was read.
func (r *Reader) notePath(word, rest string) {
	if !aboutPath(word) {
		return
	}
	if r.declaredPaths == nil {
		r.declaredPaths = map[string]bool{}
	}
	at, _ := cut(rest)
	r.declaredPaths[path.Clean("/"+at)] = true
}

// withdraw ends whatever a declaration that cannot be read may have replaced.
func (r *Reader) withdraw(text string, line *Line) {
	word, rest := cut(text)
	subject, _ := cut(rest)
	switch kind, isStatement := unreadableStatements[word]; {
	case r.keepsOlder:
	case isStatement:
		line.Requests = append(line.Requests, record.Unreadable{Kind: kind, Text: shorten(strings.TrimSpace(rest), maxName)})
	case aboutPath(word) && r.declaredPaths[path.Clean("/"+subject)]:
		line.Requests = append(line.Requests, record.Retract{Path: subject})
	case word == "releasing" || word == "released": // only the words after the lock's name can be wrong
		line.Requests = append(line.Requests, declarations[word].parse(&arguments{reader: r, rest: rest}))
	}
}

// withdrawMentioned is withdraw for a statement in the middle of other text, unless that only quotes the latest declaration.
func (r *Reader) withdrawMentioned(text string, line *Line) {
	word, _ := cut(text)
	quotesLatest := r.last != "" && strings.HasPrefix(text, r.last)
	if unreadableStatements[word] != "" && !quotesLatest {
		r.withdraw(text, line)
	}
}
