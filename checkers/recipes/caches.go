package recipes

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// The checker of caches, and its rules.
const (
	cachesChecker = "recipe-caches"

	CacheRule     = "CACHE"
	CachePastRule = "CACHE-past"
)

var cacheRules = []checkers.Rule{
	{ID: CacheRule, Checker: cachesChecker, Quote: "Once changes and faults stop, a cache converges to the state on the servers.", Class: outcome.Bug, Severity: checkers.Progress, Threat: CutWhileIn},
	{ID: CachePastRule, Checker: cachesChecker, Quote: "A cache shows only values that existed, and never returns to an older one.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Crashed},
}

// Caches judges what clients are shown by caches. Programs write each value once (operations
// "set" and "replace" of a recipe), say what a cache shows ("show", and 0 for a node that is not
// there), and compare: "look" at what there is, "show all", and "look" again.
func Caches() checkers.Checker {
	return checkers.New(cachesChecker, of(cachesChecker), func(e *checkers.Evidence, r *checkers.Result) {
		healed, _ := calm(e)
		c := &caches{r, e, healed, map[value]*history.Op{}, map[spot]*shown{}, map[int]*comparison{}}
		for _, h := range e.Holds() {
			if e.CutOff(h.Acquire.Client, h.Acquire.Return, h.Until) {
				r.Threat(CutWhileIn, 1)
			}
		}
		for i := range e.Ops {
			if op := &e.Ops[i]; op.Kind == history.Recipe {
				c.see(op)
			}
		}
	})
}

type caches struct {
	*checkers.Result
	*checkers.Evidence
	healed  clock.Instant
	written map[value]*history.Op
	shown   map[spot]*shown
	looks   map[int]*comparison // by client
}

type (
	// value is what was written to a node.
	value struct {
		path wire.Path
		data string
	}
	// spot is a node in one cache.
	spot struct {
		line
		path wire.Path
	}
	// shown is what a cache has shown of a node.
	shown struct {
		at   wire.Zxid // of the latest
		data map[string]bool
	}
	// comparison is what was there, and what a cache showed some time later.
	comparison struct{ there, cached *history.Op }
)

func (c *caches) see(op *history.Op) {
	switch op.Name {
	case "set", "replace":
		c.written[value{op.Path, op.Text}] = op
		if op.Name == "replace" && op.Status == history.OK {
			c.Threat(Remade, 1)
		}
	case "show":
		if op.Value != 0 && op.Text != "" { // "" is there before anybody writes
			c.past(op)
		}
	case "look":
		if op.Status == history.OK {
			c.compare(op)
		}
	case "show all":
		if l := c.looks[op.Client]; l != nil {
			l.cached = op
		}
	}
}

// past judges a value that is shown. What a library has sent twice may have been there twice.
func (c *caches) past(op *history.Op) {
	c.Examined(1)
	at := spot{line{op.Client, op.Process}, op.Path}
	s := c.shown[at]
	if s == nil {
		s = &shown{data: map[string]bool{}}
		c.shown[at] = s
	}
	w := c.written[value{op.Path, op.Text}]
	switch {
	case w == nil:
		c.Find(CachePastRule, "a value that nobody wrote", outcome.Bug, []uint64{op.Call}, "%s's cache showed %q for %s, a value that was never written", checkers.ClientName(op.Client), op.Text, op.Path)
		return
	case w.Version > 1:
		return
	case s.data[op.Text] || w.Status == history.OK && 0 < w.Zxid && w.Zxid < s.at:
		c.Find(CachePastRule, "an older value", outcome.Bug, []uint64{w.Call, op.Call}, "%s's cache showed %q for %s a second time, or after a newer value", checkers.ClientName(op.Client), op.Text, op.Path)
	}
	s.data[op.Text] = true
	if w.Status == history.OK {
		s.at = max(s.at, w.Zxid)
	}
}

// compare judges what a cache shows between two looks that saw the same, if the client was
// connected all the time.
func (c *caches) compare(op *history.Op) {
	l := c.looks[op.Client]
	c.looks[op.Client] = &comparison{there: op}
	if l == nil || l.cached == nil || l.there.Text != op.Text || l.there.CallAt < c.healed || c.CutOff(op.Client, l.there.Call, op.Return) {
		return
	}
	c.Examined(1)
	if l.cached.Text != op.Text {
		c.Find(CacheRule, "not what is there", outcome.Bug, []uint64{l.there.Call, l.cached.Call, op.Call},
			"%s's cache showed [%s] at %s, but the servers had held [%s] since %s or earlier", checkers.ClientName(op.Client), l.cached.Text, l.cached.CallAt, op.Text, l.there.ReturnAt)
	}
}
