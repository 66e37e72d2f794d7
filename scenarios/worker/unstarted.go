package worker

import (
	"encoding/json"
	"fmt"
	"strings"
)

// checkServes returns an error if workers end before they read a request, as when the code before a test's hunt fails or
// skips in them. No plan is to blame for that. It asks a new worker for a plan that is invalid, so nothing is run.
func (p *Pool) checkServes() error {
	if p.hasAnswered.Load() {
		return nil
	}
	var stdout tail
	cmd := p.command()
	cmd.Stdout = &stdout
	c, err := start(cmd, p.way, p.Patience)
	if err != nil {
		return err
	}
	c.deadline = p.Deadline
	_, err = c.ask(controlRequest{Request: Request{Plan: json.RawMessage("0")}})
	c.end()
	output := stdout.String() + c.stderr.String()
	if err == nil || !cmd.ProcessState.Exited() || output == "" { // a test says how it has ended, so a silent exit is a crash
		p.hasAnswered.Store(true)
		return nil
	}
	const format = "a worker ends with %v before it can run a plan; in a Go test, the code before the hunt runs again in each worker, " +
		"and must neither fail nor skip there\n%s"
	return &RefusedError{strings.TrimSpace(fmt.Sprintf(format, cmd.ProcessState, output))}
}
