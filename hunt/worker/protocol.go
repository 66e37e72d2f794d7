package worker

import (
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/self"
)

// protocol is the version of the messages in this file. It must grow in each release that changes a trial or its result, because
// the command also starts the binaries of Go tests, which may be built with another release. Those without a number count as 0.
const protocol = 1

// request is a line to a worker.
type request struct {
	Protocol int `json:"protocol"`
	trial.Order
	CPULimit time.Duration `json:"cpu_limit_ns,omitempty"` // that of the Pool
	// Acceptances asks for the patterns that the scenario accepts, in place of a run.
	Acceptances bool `json:"acceptances,omitempty"`
}

// answer is a line from a worker: the result of the run, and then, after its guests are
// wound down, that it is ready for another. A worker that cannot wind them down ends
// instead; its result stands.
type answer struct {
	// Protocol comes on a line of its own, after the worker has read its first request.
	Protocol int `json:"protocol,omitempty"`
	trial.Result
	Error string `json:"error,omitempty"`
	Ready bool   `json:"ready,omitempty"`
	// Slow comes on a line of its own before a run with real processes, which may take minutes.
	Slow bool `json:"slow,omitempty"`
	// Printed comes on lines of its own during such a run: see trial.Output.
	Printed *history.OutputLine `json:"printed,omitempty"`
	// Disposable says that winding the guests down frees nothing outside the worker, so it may be killed instead.
	Disposable bool `json:"disposable,omitempty"`
	// Inputs are the real files that no earlier run of the worker has read.
	Inputs []string `json:"inputs,omitempty"`
	// Acceptances answers the request for them.
	Acceptances []string `json:"acceptances,omitempty"`
}

// mismatch says which side to upgrade. It returns "" if both have the same protocol.
func mismatch(ofCommand, ofWorker int) string {
	switch {
	case ofWorker < ofCommand:
		return "the test or program that runs the plans is built with an older zoobreak than this command: " +
			"upgrade the module " + self.Module + " in its go.mod"
	case ofWorker > ofCommand:
		return "the test or program that runs the plans is built with a newer zoobreak than this command: upgrade the command"
	}
	return ""
}
