//go:build !unix

package worker

import "time"

// started is when this process was.
var started = time.Now()

// cpuTime returns the time since this process was started: where nobody can be asked for that of the
// processor, a worker that has it to itself takes as much.
func cpuTime() time.Duration { return time.Since(started) }
