package driver

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

// transcript is what was asked in one call, and what the program printed.
type transcript struct {
	request string
	output  []string // its last lines
}

const maxTranscriptLines = 6

func (t *transcript) add(line string) {
	if line = strings.TrimSpace(line); line != "" {
		t.output = append(t.output[max(0, len(t.output)-maxTranscriptLines+1):], strings.ToValidUTF8(fmt.Sprintf("%.300s", line), "?"))
	}
}

func (t transcript) lines() []string {
	switch {
	case t.request == "":
		return nil
	case len(t.output) == 0:
		return []string{t.request, "(it printed nothing)"}
	}
	return slices.Concat([]string{t.request}, t.output)
}

// describe returns a call as its program got it.
func (r *Run) describe(p *pendingCall) string {
	if r.BuiltIn != nil {
		return "> " + r.BuiltIn.Describe(p.Call, p.host)
	}
	if r.Commands == nil {
		return "> " + request(p.id, p.host, p.Call)
	}
	values := []string{"$HOST", p.host, "${HOST}", p.host, "$KEY", p.Key, "${KEY}", p.Key, "$OLD", p.Old, "${OLD}", p.Old, "$VALUE", p.Value, "${VALUE}", p.Value}
	return "$ " + strings.NewReplacer(values...).Replace(strings.Join(strings.Fields(r.Commands[p.Name]), " "))
}

// keep is called when a call has succeeded.
func (r *Run) keep(p *pendingCall) {
	p.transcript.request = r.describe(p)
	if r.writes == nil {
		r.writes = map[string]transcript{}
	}
	for _, step := range p.Steps {
		if step.Value != 0 {
			r.writes[strconv.Itoa(step.Value)] = p.transcript
		}
	}
	switch {
	case p.Writes():
		r.writes[p.Value] = p.transcript
	case p.Name != workload.Ack && !r.HasWorkers():
		r.lastRead = p.transcript
	}
}

// HasCommands reports whether the calls are command lines. The run may be nil, here and in the following methods.
func (r *Run) HasCommands() bool { return r != nil && r.Commands != nil }

// HasBuiltInCalls reports whether the simulator sends the calls itself.
func (r *Run) HasBuiltInCalls() bool { return r != nil && r.BuiltIn != nil }

// Transcript returns the acknowledged write of a value, and what its program printed, for people.
func (r *Run) Transcript(value string) []string {
	if r == nil {
		return nil
	}
	return r.writes[value].lines()
}

// Output returns only what it printed.
func (r *Run) Output(value string) []string {
	if r == nil {
		return nil
	}
	return r.writes[value].output
}

// LastRead is Transcript for the last read or dequeue that has succeeded.
func (r *Run) LastRead() []string {
	if r == nil {
		return nil
	}
	return r.lastRead.lines()
}
