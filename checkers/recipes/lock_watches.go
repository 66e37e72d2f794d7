package recipes

import (
	"regexp"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// numbered is the name of a sequential node: once it is gone, it never comes back.
var numbered = regexp.MustCompile(`-[0-9-][0-9]{9}$`)

// Leaks judges that nobody leaves watches for sequential nodes that are not there. Nothing will ever
// consume them, and a client names all of its watches each time that it connects.
func Leaks() checkers.Checker {
	return checkers.New(leakChecker, of(leakChecker), func(e *checkers.Evidence, r *checkers.Result) {
		type watch struct {
			client int
			path   wire.Path
		}
		removed := map[watch]uint64{} // when last
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind == history.Wire && op.Name == wire.OpRemoveWatches.String() {
				removed[watch{op.Client, op.Path}] = op.Call
			}
		}
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind != history.Call || op.Name != "existsw" || op.Status != history.OK || !numbered.MatchString(string(op.Path)) {
				continue
			}
			r.Examined(1)
			if op.Text != "false" {
				continue
			}
			r.Threat(Contended, 1)
			if removed[watch{op.Client, op.Path}] < op.Return && lasts(e, op) {
				r.Find(LeakRule, "watch left behind", outcome.Bug, []uint64{op.Call},
					"%s set an exists watch at %s on %s, a sequential node that is gone and can never be created again", checkers.ClientName(op.Client), op.CallAt, op.Path)
			}
		}
	})
}

// lasts reports whether what an operation has left at a server is there at the end: neither its
// client nor its connection has gone since.
func lasts(e *checkers.Evidence, op *history.Op) bool {
	return !died(e, op) && !e.CutOff(op.Client, op.Call, checkers.Endless) && len(e.Lost(op.Client, op.Call, checkers.Endless)) == 0
}
