package checkers

import (
	"slices"
	"sort"
	"time"

	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// timely is the witness's rule of that id, for histories of frames, which the witness does not read.
var timely = Rule{
	ID: "R7-timely", Checker: "freshness", Class: outcome.Bug, Severity: Safety, Threat: "read behind the newest write",
	Quote: "The clients' view of the system is guaranteed to be up-to-date within a certain time bound; either system changes will be seen by a client within this bound, or the client will detect a service outage.",
}

var readOps = []wire.OpCode{wire.OpExists, wire.OpGetData, wire.OpGetACL, wire.OpGetChildren, wire.OpGetChildren2}

// Freshness checks, from the frames of raw clients, that a read shows every transaction that was applied more than
// maxLag before it was sent. A read-only server may lag without bound. Address is as in Replies.
func Freshness(address func(client int) string, maxLag time.Duration) Checker {
	return New(timely.Checker, []Rule{timely}, func(e *Evidence, r *Result) {
		// Replies reports what is wrong with the frames themselves.
		c := &court{Result: newResult(repliesChecker, Rules()), evidence: e, address: address, state: model.NewServer(model.New(model.Config{}))}
		c.dialogues = c.listen()
		applied := firstApplied(e.Facts)
		for _, h := range c.heard() {
			if code := replyCode(h.x); h.d.readOnly || !slices.Contains(readOps, h.x.ask.Op) || code != wire.OK && code != wire.NoNode {
				continue
			}
			r.Examined(1)
			sent := h.x.ask.frame
			i := sort.Search(len(applied), func(i int) bool { return applied[i].Zxid > h.x.zxid })
			if i == len(applied) || applied[i].At >= sent.At {
				continue
			}
			r.Threat(timely.Threat, 1)
			if missed := applied[i]; sent.At.Sub(missed.At) > maxLag {
				r.Find(timely.ID, "too old", outcome.Bug, []uint64{sent.Seq, h.x.frame.Seq, missed.Seq},
					"server %d answered the read that %s sent at %s with zxid %s, but transaction %s had been applied at %s; a client that lags by more than %s must be disconnected",
					h.d.server, ClientName(h.d.client), sent.At, h.x.zxid, missed.Zxid, missed.At, maxLag)
			}
		}
	})
}

// firstApplied returns the facts at which the greatest applied zxid grew. They ascend in both time and zxid.
func firstApplied(facts []history.Fact) (all []*history.Fact) {
	for i := range facts {
		if f := &facts[i]; f.Kind == history.Applied && (len(all) == 0 || f.Zxid > all[len(all)-1].Zxid) {
			all = append(all, f)
		}
	}
	return all
}
