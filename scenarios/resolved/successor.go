package resolved

// Successor is an instance that a deploy may start on a new host, in the place of a process of the plan.
type Successor struct {
	Number, Origin int // as in the history
	Role           string
	Instance       int // beyond the count of its role
}

// OriginOf returns the process of the plan whose place a process has. For one of the plan, that is itself.
func (s *Scenario) OriginOf(process int) int {
	for _, next := range s.Successors {
		if next.Number == process {
			return next.Origin
		}
	}
	return process
}

// Process returns the one that has a number in the history.
func (s *Scenario) Process(number int) Process {
	if number < 0 {
		return s.Servers[-number-1]
	}
	return s.Clients[number-1]
}
