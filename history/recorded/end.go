package recorded

import "github.com/zoobreak/zoobreak/clock"

// EarlyStop says that the simulator told a client to stop while other processes ran on.
type EarlyStop struct {
	Client int           `json:"client"`
	At     clock.Instant `json:"at"`
}

// RepeatedError is an error that one process logged many times a second, for seconds. The judge decides whether it was retrying.
type RepeatedError struct {
	Process int    `json:"process"` // as in history.Op.Client
	Name    string `json:"name"`    // of the process
	Shape   string `json:"shape"`   // of the message, without what varies
	Message string `json:"message"`
	// The counts are for the time from Since to Noticed. The error went on at least until Until.
	Since   clock.Instant `json:"since"`
	Noticed clock.Instant `json:"noticed"`
	Until   clock.Instant `json:"until"`
	Lines   int           `json:"lines"`
	Rounds  int           `json:"rounds"` // lines that come at once are one round
	// Prompted counts the rounds that followed a request from another process, or whose error a caller got.
	Prompted int `json:"prompted,omitempty"`
}
