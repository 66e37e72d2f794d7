package recorded

import "time"

// Delay is a time for which the fault slowthread held back one thread.
type Delay struct {
	Process int           `json:"process"` // as in Op.Client
	Fault   int           `json:"fault"`   // its index in the plan
	Point   string        `json:"point"`
	Visit   int           `json:"visit"`
	For     time.Duration `json:"for"`
	Thread  Thread        `json:"thread"`
}

// Thread is a thread or a goroutine at a point at which it can be delayed.
type Thread struct {
	Name string `json:"name,omitempty"`
	// Action and Subject say what it does there, such as Reads and the name of a field.
	Action  Action `json:"action"`
	Subject string `json:"subject,omitempty"`
	// Lines has the point's own, if that is known. If it is in a library, the calls of a recipe and of the user follow.
	Lines []Line `json:"lines,omitempty"`
}

// Action is what a thread is about to do at a point, or has just done.
type Action string

// The actions. They are part of the names of points in stored plans.
const (
	Reads        Action = "read"
	Writes       Action = "write"
	Calls        Action = "call"
	Enters       Action = "monitor"
	Synchronizes Action = "sync" // a goroutine locks a mutex or uses a channel
	Woken        Action = "woken"
	Waking       Action = "waking" // it has started or woken a thread, or has written what may wake one
)

// Overtaking is a point that another thread of the process passed during a delay.
type Overtaking struct {
	Delay  uint64 `json:"delay"` // the position of its fact
	Thread Thread `json:"thread"`
	Weight int    `json:"weight"` // the greater, the closer the point is to the user's code
}

// Points has the names of the points in the user's code that slow threads have reached. The value says whether one was late there.
type Points map[string]bool

// Add returns the union. It may change the receiver.
func (p Points) Add(other Points) Points {
	if p == nil && len(other) > 0 {
		p = Points{}
	}
	for name, late := range other { //tidy:order-free a union
		p[name] = p[name] || late
	}
	return p
}
