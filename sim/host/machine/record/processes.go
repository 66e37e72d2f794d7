package record

import (
	"math"
	"slices"
)

// AnyProcess, as the Op.Process of a Call, asks the recorder for a number that has no call under way.
const AnyProcess = math.MinInt32

// firstAssigned keeps those numbers apart from the ones that programs choose.
const firstAssigned = 1_000_000

// assigned has the call that occupies each number, or nil. A call of unknown outcome keeps its number.
type assigned []*Call

func (a *assigned) take(c *Call) int {
	i := slices.Index(*a, nil)
	if i < 0 {
		i, *a = len(*a), append(*a, nil)
	}
	(*a)[i] = c
	return firstAssigned + i
}

func (a *assigned) release(c *Call) {
	if i := slices.Index(*a, c); i >= 0 {
		(*a)[i] = nil
	}
}
