package outcome

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
)

// TraceEvent is one event of the simulator.
type TraceEvent struct {
	Event  uint64        `json:"event"`            // its number
	At     clock.Instant `json:"at"`               // to the microsecond
	Actor  string        `json:"actor"`            // net, disk 10.0.0.1, program client B, world
	What   string        `json:"what"`             // for display only
	Logged []string      `json:"logged,omitempty"` // by guests, until the next event: when, who and what
	Packet Packet        `json:"packet,omitzero"`  // what the network delivered in this event
	Disk   string        `json:"disk,omitempty"`   // the address of the host whose disk the event belongs to
}

// Packet is something that the network delivered.
type Packet struct {
	From  string        `json:"from"` // the address of a host
	To    string        `json:"to"`
	Sent  clock.Instant `json:"sent"`            // to the microsecond
	Bytes int           `json:"bytes,omitempty"` // 0: it opens or closes a connection
}

// String is the event's entry in a printed trace. What guests logged follows on lines of its own.
func (e TraceEvent) String() string {
	line := fmt.Sprintf("%7d %12v  %-18s %s", e.Event, e.At, e.Actor, e.What)
	return strings.Join(append([]string{line}, e.Logged...), "\n           ")
}
