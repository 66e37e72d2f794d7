package programs

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// checkFailovers reports the locks and elections that stall while only a minority of the servers is away. Its return would hide that.
func (x *run) checkFailovers(r *checkers.Result) {
	i := slices.IndexFunc(x.Facts, func(f history.Fact) bool {
		return f.Kind == factkind.FailoverJudged && f.Guest != nil && f.Guest.Wait != nil && f.Guest.Wait.Quorum != nil
	})
	if i < 0 {
		return
	}
	wait := *x.Facts[i].Guest.Wait
	for _, f := range x.Faults() {
		if f.Off != nil && properties.IsLongAbsence(f.FaultSpan, wait) {
			x.checkFailover(r, f.Off, wait)
		}
	}
}

// checkFailover judges the stalls just before a server is back.
func (x *run) checkFailover(r *checkers.Result, back *history.Fact, wait recorded.Wait) {
	log := x.Before(sort.Search(len(x.Facts), func(i int) bool { return x.Facts[i].At >= back.At }))
	since := properties.FailedOverAt(log, back, wait)
	// As after the faults, the session of a lost holder must run out, and a client may back off for as long as it was disturbed.
	patience := max(wait.Converge, wait.Recovery) + wait.Quorum.FailOver + since.Sub(x.Faults()[0].On.At)
	if back.At.Sub(since) < patience {
		return
	}
	next := sort.Search(len(x.Facts)-1, func(i int) bool { return x.Facts[i].At > since })
	atMomentSince(log, &history.Fact{Seq: x.Facts[next].Seq, At: since}, back.At, func(m *moment) {
		for _, s := range m.stalls() {
			if !m.lasted(s, patience) {
				continue
			}
			s.Kind, s.By, s.At, s.Strict = cmp.Or(s.Kind, excuses.Stall), back.Seq, back.At, x.strict()
			s.text = fmt.Sprintf("at %s, after %s in which only a minority of the servers was away, %s", back.At, back.At.Sub(since), s.text)
			s.evidence = append(s.evidence, back.Seq)
			r.Examined(1)
			m.decide(r, contradiction(s))
		}
	})
}
