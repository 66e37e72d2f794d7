package reports

import (
	"cmp"
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// serverText tells what a server says of itself, or nothing if there is no better word for it
// than its kind.
func (w wording) serverText(f *history.Fact) string {
	switch f.Kind {
	case history.Started:
		return "starts"
	case history.Stopped:
		return noted("stops", string(f.Cause))
	case history.Halted:
		return noted("halts", f.Note)
	case history.Role:
		return "is " + name(cmp.Or(f.Note, string(f.Role)))
	case history.Established:
		return fmt.Sprintf("leads epoch %d from zxid %s", f.Epoch, f.Zxid)
	case history.Synced:
		return fmt.Sprintf("is up to date with the leader of epoch %d", f.Epoch)
	case history.Promising:
		return fmt.Sprintf("is about to accept epoch %d", f.Epoch)
	case history.Promised:
		return fmt.Sprintf("accepts epoch %d and will follow no earlier leader", f.Epoch)
	case history.Adopted:
		return fmt.Sprintf("has persisted the history of the leader of epoch %d", f.Epoch)
	case history.Logged:
		return fmt.Sprintf("has persisted zxid %s", f.Zxid)
	case history.Committed:
		return fmt.Sprintf("commits zxid %s", f.Zxid)
	case history.Restored:
		return fmt.Sprintf("loads a full tree at zxid %s (digest %016x)", f.Zxid, f.Hash)
	case history.Applied:
		return w.appliedText(f)
	case history.SessionOpening:
		return fmt.Sprintf("opens session %s%s", f.Session, w.of(f.Session))
	}
	return ""
}

func (w wording) appliedText(f *history.Fact) string {
	what := name(f.Note)
	if f.Code != 0 {
		what = fmt.Sprintf("an error (%s)", f.Code)
	}
	if what == "" {
		what = "a transaction"
	}
	return fmt.Sprintf("applies %s%s (zxid %s, new digest %016x)", what, w.of(f.Session), f.Zxid, f.Hash)
}

// of says whose a session is, if that is known.
func (w wording) of(s wire.SessionID) string {
	if c, known := w.owner[s]; known {
		return " of " + w.log.HostName(c)
	}
	return ""
}
