package defaults

import "time"

// The dates on which a run can begin.
var (
	// FirstDate is when a synctest bubble begins, and with it a plan that has no date.
	FirstDate = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	// LastDate leaves room for clock faults before 2157, when a time.Time loses its monotonic reading.
	LastDate = time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)
)
