package worker

// Acceptances returns the patterns that a scenario accepts, if only its workers know it. It returns none if no worker answers:
// the first run then meets the same problem, and reports it with the worker's output.
func (p *Pool) Acceptances(scenario string) []string {
	c, err := p.start(p.command())
	if err != nil {
		return nil
	}
	defer c.end()
	q := request{Protocol: protocol, Acceptances: true}
	q.Of.Name = scenario
	a, _ := c.ask(q)
	return a.Acceptances
}
