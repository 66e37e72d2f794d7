package reports

import (
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// SuspectRequest returns the sign and the kind of request of a stall's first lead, or else 0 and the kind of the request that breaks
// the rule. It needs no call sites. The kind is empty if there is no such request.
func (f Finding) SuspectRequest() (sign int, kind string) {
	t := tell(f)
	for _, l := range t.cause.Leads {
		if t.blames && l.Request != nil {
			return int(l.Sign), requestKind(f.Outcome.History.Annotations, l.Request)
		}
	}
	for _, e := range t.events {
		if e.Contradiction && e.op != nil {
			kind = requestKind(f.Outcome.History.Annotations, e.op)
		}
	}
	return 0, kind
}

// requestKind is equal for requests that differ only in the ids in their paths.
func requestKind(a *recorded.Annotations, op *history.Op) string {
	words := []string{op.Name, pathWithoutIDs(string(op.Path))}
	if detail := a.Request(op.Call); detail != nil {
		for _, part := range detail.Parts {
			words = append(words, pathWithoutIDs(part.Path))
		}
	}
	return strings.Join(words, " ")
}

func pathWithoutIDs(path string) string {
	names := strings.Split(path, "/")
	for i, name := range names {
		if strings.ContainsAny(name, "0123456789") {
			names[i] = "*"
		}
	}
	return strings.Join(names, "/")
}
