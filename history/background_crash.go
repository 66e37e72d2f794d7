package history

import "github.com/zoobreak/zoobreak/clock"

// BackgroundCrash is the crash of a thread or a child process of a program that went on running.
type BackgroundCrash struct {
	Client int           `json:"client"` // as in Op.Client
	At     clock.Instant `json:"at"`
	// Command is the name of the child process. It is empty for a thread, whose Failure has no Exit either.
	Command string         `json:"command,omitempty"`
	Failure ProcessFailure `json:"failure"`
}
