package trap

// Forecasts lets the guests of a run answer the system calls whose results are known beforehand, without a trap. They are only
// a cache: unless one is wrong, a run is the same with and without them. See docs/design/forecasts.md.
type Forecasts struct {
	// Wrong says that a forecast has not come true. The run is then aborted, and its outcome is worthless. No more are made while
	// it is set, so the run can be repeated with the same value.
	Wrong bool
	// Answered counts the calls that needed no trap.
	Answered int
}
