package worker

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/hunt/trial"
)

// probe returns an error if workers end before they read a request, as when the code before a test's hunt fails or
// skips in them. No plan is to blame for that. It asks a new worker for a plan that is invalid, so nothing is run.
func (p *Pool) probe(deadline time.Time) (trial.Result, error) {
	var stdout tail
	cmd := p.command()
	cmd.Stdout = &stdout
	c, err := p.start(cmd)
	if err != nil {
		return trial.Result{}, err
	}
	c.deadline = deadline
	_, err = c.ask(request{Protocol: protocol, Order: trial.Order{Trial: trial.New("", trial.Source{Plan: json.RawMessage("0")}, 0)}})
	c.end()
	if errors.As(err, new(*trial.RefusedError)) {
		return trial.Result{Sent: true}, err
	}
	output := stdout.String() + c.stderr.String()
	if err == nil || !cmd.ProcessState.Exited() || output == "" { // a test says how it has ended, so a silent exit is a crash
		p.hasAnswered.Store(true)
		return trial.Result{Sent: true}, nil
	}
	const format = "a worker ends with %v before it can run a plan; in a Go test, the code before the hunt runs again in each worker, " +
		"and must neither fail nor skip there\n%s"
	return trial.Result{Sent: true}, &trial.RefusedError{Why: strings.TrimSpace(fmt.Sprintf(format, cmd.ProcessState, output))}
}
