package hunt

// What the command zoobreak tells the tests that it starts, and the copy of itself that takes
// over, by their environment.
const (
	SeedsEnv    = "ZOOBREAK_SEEDS"    // seeds to hunt, first..last
	ScheduleEnv = "ZOOBREAK_SCHEDULE" // of goroutines
	CommandEnv  = "ZOOBREAK_COMMAND"  // what a person types to start zoobreak
	PlansEnv    = "ZOOBREAK_PLANS"    // a file: run the saved plans only, and add a line to it for each, see Kept
	RefreshEnv  = "ZOOBREAK_REFRESH"  // with PlansEnv: hunt anew for what a plan no longer shows
)
