package reports

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
)

// sessionExpired is the event by which a client learns that its session is over.
const sessionExpired = "session expired"

// programText tells what programs on client.Client and their recipes do, and operations on
// services that are not ours.
func programText(op *history.Op) string {
	switch op.Kind {
	case history.Call:
		return ended(op, "calls "+operation(op), "calls "+operation(op)+", which fails")
	case history.Recipe:
		return ended(op, "runs "+operation(op), "runs "+operation(op)+", which fails")
	case history.Event:
		if op.Name == history.Waiting {
			return ended(op, "finishes waiting for a watch on"+onPath(op), "gives up waiting for a watch on"+onPath(op))
		}
		return "is notified: " + name(op.Name) + onPath(op)
	case history.Lost:
		return "is notified that it may have lost " + name(op.Name)
	}
	service := name(string(op.Kind)) + " of " + operation(op)
	return ended(op, "runs "+service, "runs "+service+", which fails")
}

// operation names what was done, on what, and what was read or written.
func operation(op *history.Op) string {
	s := name(op.Name) + onPath(op)
	if op.Value != 0 {
		s += fmt.Sprintf(" (%d)", op.Value)
	}
	if op.Text != "" {
		s += ": " + name(op.Text)
	}
	return s
}

func onPath(op *history.Op) string {
	if op.Path == "" {
		return ""
	}
	return " " + name(string(op.Path))
}
