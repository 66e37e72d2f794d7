package drill

import (
	"fmt"
	"math"
	"regexp"
	"strconv"

	"github.com/zoobreak/zoobreak/workloads"
)

// valueBetween accepts an integer in a range, or no value, which means 0.
func valueBetween(least, most int64) func(workloads.Op) error {
	return func(op workloads.Op) error {
		n, err := strconv.ParseInt(op.Value, 10, 64)
		switch {
		case op.Value == "":
		case err != nil:
			return fmt.Errorf("%s: value is %q; it must be a 64-bit integer", op.Do, op.Value)
		case n < least || n > most:
			return fmt.Errorf("%s: value is %d; it must be %d to %d", op.Do, n, least, most)
		}
		return nil
	}
}

func integerValue(op workloads.Op) error { return valueBetween(math.MinInt64, math.MaxInt64)(op) }
func naturalValue(op workloads.Op) error { return valueBetween(0, math.MaxInt64)(op) }

var rankedElement = regexp.MustCompile(`^(-?\d{1,18}( rank -?\d{1,18})?)?$`)

func queueValue(op workloads.Op) error {
	if op.Do == "queue.put" && !rankedElement.MatchString(op.Value) {
		return fmt.Errorf(`%s: value is %q; it must be an integer, with an optional rank: "7 rank 2"`, op.Do, op.Value)
	}
	if op.Do == "queue.take" && op.Value != "" && op.Value != "give back" {
		return fmt.Errorf(`%s: value is %q; it must be "give back", or be left out`, op.Do, op.Value)
	}
	return nil
}
