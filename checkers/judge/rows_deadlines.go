package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// killedWaiter covers the deadline of a caller that waits for its own call. A test that has not asked for kills may state one before
// the service has accepted the work, and then nobody is left to say that it has happened.
func (j *judge) killedWaiter(e *entry) decision {
	isOrphan := func(due *history.Fact) bool {
		return due.Kind == factkind.DeclaredWithin && j.KilledAfter(due.Client, due.Seq) && j.isMetOnlyByItsAuthor(due.Guest.Statement.Name)
	}
	if !j.run.UnaskedKills || e.Rule != "within" || !slices.ContainsFunc(j.citedBy(e.Finding).facts, isOrphan) {
		return decision{}
	}
	d := doubt(e, "a kill of the process that waited for it")
	d.warning.Remedy = "if the work must be done all the same, with=kills makes this a finding"
	return d
}

// isMetOnlyByItsAuthor reports whether each deadline with a name that was met, was met by the incarnation that had stated it.
func (j *judge) isMetOnlyByItsAuthor(name string) bool {
	stated := map[string]*history.Fact{}
	for i := range j.Facts {
		f := &j.Facts[i]
		if f.Kind != factkind.DeclaredWithin && f.Kind != factkind.DeclaredHappened || f.Guest.Statement.Name != name {
			continue
		}
		due := stated[f.Guest.Statement.ID]
		if f.Kind == factkind.DeclaredWithin {
			stated[f.Guest.Statement.ID] = f
		} else if due == nil || due.Client != f.Client || j.Died.Between(f.Client, due.Seq, f.Seq) {
			return false
		}
	}
	return true
}
