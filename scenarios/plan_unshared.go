package scenarios

// WhyUnshared says why no snapshot can spare a plan the start of its real processes, or returns "".
func WhyUnshared(s *Scenario, p *Plan) string {
	b := s.bind(p)
	switch kind := b.kind; {
	case !kind.commands || kind.guests.HasInProcess():
		return ""
	case p.Root == nil:
		return "their faults begin during it"
	case kind.guestClients && b.startsServersLate():
		return `the clients start after the servers' first requests to ZooKeeper, at which faults aim; a server with "ready" starts before the faults`
	case kind.guestClients && s.hasVolumes():
		return "the clients start after the snapshot, because they can race on a volume"
	}
	return ""
}
