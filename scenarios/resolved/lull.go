package resolved

import "github.com/zoobreak/zoobreak/clock"

// Lull is a stretch of a long run in which no fault begins or ends. Its times count like those of faults. It is part of the
// plan, so that removing a fault does not change the background writer.
type Lull struct {
	From  clock.Span `json:"from"`
	Until clock.Span `json:"until"`
}
