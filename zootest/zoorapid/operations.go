package zoorapid

import (
	"fmt"
	"iter"
	"math/rand/v2"

	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/gojson"
	"github.com/zoobreak/zoobreak/sim/host/planned"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/zootest"
)

// Operations is an option of a hunt. For each seed it draws one list of operations for each client, which reads them with [Planned]:
//
//	zoorapid.Operations(rapid.SliceOfN(op, 10, 30))
//
// The operations get random times while faults happen, and are stored in the plan. Shrinking removes those that a failure does
// not need, so the program must accept any subsequence. It does not change their values.
//
// T may have unexported fields, but no interface, function or channel. Do not call rapid.Check: the hunt takes its place.
func Operations[T any](list *rapid.Generator[[]T]) zootest.Option {
	return zootest.Operations(func(r *rand.Rand, client int) (ops []workloads.Op) {
		for _, value := range list.Example(int(r.Int32())) {
			args, err := gojson.Encode(value)
			if err != nil {
				panic("zoorapid: Operations: " + err.Error())
			}
			ops = append(ops, workloads.Op{Client: client, Do: planned.Prefix + gojson.Name[T](), Args: history.JSON(args)})
		}
		return ops
	})
}

// Planned returns the operations that [Operations] has drawn for this client. It yields each at its time, and logs it for the
// timeline. It ends early when p.Running() becomes false. It panics if the plan's operations do not fit T.
func Planned[T any](p *zootest.Process) iter.Seq[T] {
	return func(yield func(T) bool) {
		for op := range zootest.Planned(p) {
			value, err := gojson.Decode[T](string(op.Args))
			if err != nil {
				panic(fmt.Sprintf("zoorapid: Planned: the plan has the operation %s %s: %v", op.Do, op.Args, err))
			}
			p.Printf("operation %s", op.Args)
			if !yield(value) {
				return
			}
		}
	}
}
