package actor

// State is what a value of an actor means, where a report treats it specially.
type State int

// The states.
const (
	Other          State = iota
	Waiting              // an operation has begun, or has ended
	FaultActive          // of Faults
	Holding              // the client believes that it holds a lock, or leads
	Leased               // the client was granted a lease
	InSession            // the client believes that its session is open
	SessionOverdue       // it believes so, but the servers have ended the session
	Leading              // the server leads
	Following            // it follows or observes, or it runs without a role
	Looking              // it has any other role
	Down                 // it is not running
	Value                // the value of a Resource
)
