package actor

// State is what a value of an actor means, where a report treats it specially.
type State int

// The states.
const (
	Other          State = iota
	Waiting              // an operation has begun, or has ended
	FaultActive          // of Faults
	Holding              // the client believes that it holds a lock
	Elected              // it believes that it leads
	Leased               // the client was granted a lease
	InSession            // its session is open on the servers
	SessionOverdue       // it believes that its session is open, but the servers have ended it
	Leading              // the server leads
	Following            // it follows or observes, or it runs without a role
	Looking              // it has any other role
	Down                 // it is not running
	Exited               // the program of a client has ended by itself
	Value                // the value of a Resource
)
