package zootest

import (
	"fmt"
	"reflect"
	"slices"
	"sync/atomic"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/card"
)

// misuse is the signature by which a worker reports a mistake in the test, such as a Record that no checker can read.
// The hunt then ends with the message alone.
const misuse = failedRule + ": the test misuses zootest"

// callTypes are the type arguments of Record or Linearizable. Only a worker can compare the two: a history has no output types.
type callTypes struct{ input, output reflect.Type }

func typesOf[I, O any]() callTypes { return callTypes{reflect.TypeFor[I](), reflect.TypeFor[O]()} }

func (c callTypes) String() string { return fmt.Sprintf("[%v, %v]", c.input, c.output) }

// recording says what the programs of this worker may record. A correct Record only reads it, and so hides no data race.
var recording struct {
	models     []callTypes
	onlyModels bool // the test has no other checker of its own
	misuse     atomic.Pointer[outcome.Finding]
}

// watchRecords is called before a worker's first run.
func (h *goTest) watchRecords() {
	own := 0
	for _, c := range h.scenario.Checkers {
		if slices.Contains(h.judges, c.Name()) || !card.Judges(c.Name()) {
			own++
		}
	}
	recording.models, recording.onlyModels = h.models, own == len(h.models) && h.scenario.Model == nil
}

func admitRecord(c callTypes) {
	var problem string
	sameInput := slices.IndexFunc(recording.models, func(m callTypes) bool { return m.input == c.input })
	switch {
	case slices.Contains(recording.models, c), sameInput < 0 && !recording.onlyModels:
		return
	case sameInput >= 0:
		problem = fmt.Sprintf("the test has Linearizable%v: give both the same output type", recording.models[sameInput])
	case len(recording.models) > 0:
		problem = fmt.Sprintf("the test has Linearizable%v: give both the same input type, or add a model", recording.models[0])
	default:
		problem = "nothing checks those calls: add the option zootest.Linearizable with these types, or a checker with zootest.Judge"
	}
	recording.misuse.CompareAndSwap(nil, &outcome.Finding{
		Checker: "test", Rule: failedRule, Class: outcome.Bug, Signature: misuse,
		Message: fmt.Sprintf("the program calls Record%v, but %s", c, problem),
		Quote:   "Every recorded call is checked.",
	})
}
