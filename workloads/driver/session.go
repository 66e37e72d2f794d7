package driver

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/workloads/calls"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Run is what the clients and the final reader of one run share.
type Run struct {
	*Config
	Kernel *kernel.Kernel
	Log    *history.Log
	Hosts  []string              // the names of the hosts of Config.Servers
	Server func(host string) int // returns the number of the server with a name or address, or 0
	// Misuse ends the run, because a program does not follow the protocol.
	Misuse func(process, cause, remedy string)
	// FaultMayExplain reports whether a fault has preceded the unreadable reply to a built-in call. If so, it has a run without
	// faults check the file.
	FaultMayExplain func(call, problem, remedy string) bool
	Warn            func(history.Warning)
	State           *workload.State

	requests int
	writes   map[string]transcript // of those that were acknowledged, by value
	lastRead transcript
}

func (r *Run) shared() workload.Run {
	return workload.Run{Workload: r.Workload, Times: r.Times, State: r.State}
}

// Process is the real process of a client or of the final reader.
type Process interface {
	StartDriver()
	Alive() bool
	Send(line string)
	End()
	Record(record.Request)
	// Died reports a driver that has crashed, or has exited without answering a call.
	Died(history.ProcessFailure)
}

// session makes one call at a time through a driver, which it starts when there is none. It has one timer.
type session struct {
	*Run
	name    string
	proc    Process
	sender  *calls.Client // takes the place of the driver if the calls are built in
	actor   kernel.Actor
	process int // in the history
	host    int // that the next request names, modulo their number

	timer   uint64 // counts the timers: only the latest may fire
	expired func()
	paused  bool // by a fault, which delays the timer too
	overdue bool

	pending   *pendingCall
	complaint string                           // the last line of standard error since the request
	exited    func(succeeded bool, why string) // awaits a program that is not the driver
	deaths    int                              // of the driver, since a call last succeeded

	awaitsStart bool // the pending call only asks whether the system is ready
}

// pendingCall awaits its answer.
type pendingCall struct {
	workload.Call
	id, host   string
	recorded   *record.Call
	transcript transcript
	then       func(workload.Reply, error)
}

func (s *session) init(r *Run, name string) {
	s.Run, s.name = r, name
	s.actor = r.Kernel.Register("workload of "+name, s)
}

// Attach gives the session its process, of which it must be the trap.Operator.
func (s *session) Attach(p Process) { s.proc = p }

// Now implements workload.Caller.
func (s *session) Now() time.Duration { return time.Duration(s.Kernel.Now()) }

// Sleep implements workload.Caller.
func (s *session) Sleep(d time.Duration, then func()) { s.after(d, then) }

// after replaces the timer.
func (s *session) after(d time.Duration, f func()) { s.at(s.Kernel.Now().Add(d), f) }

func (s *session) at(t clock.Instant, f func()) {
	s.timer++
	s.expired, s.overdue = f, false
	s.Kernel.At(max(t, s.Kernel.Now()), s.actor, 0, s.timer)
}

// cancel forgets the timer and the pending call, which stays pending in the history.
func (s *session) cancel() {
	s.timer++
	s.pending, s.exited, s.overdue = nil, nil, false
}

// Fire implements kernel.Handler.
func (s *session) Fire(_ int32, timer uint64) {
	if timer == s.timer {
		if s.overdue = s.paused; !s.paused {
			s.expired()
		}
	}
}

// Describe implements kernel.Describer.
func (s *session) Describe(int32, uint64) string { return "a timer of the workload" }

// begin records the start of a call.
func (s *session) begin(c workload.Call, then func(workload.Reply, error)) *pendingCall {
	s.requests++
	p := &pendingCall{Call: s.State.Begin(c), id: requestID(s.requests), host: s.Hosts[s.host%len(s.Hosts)], then: then}
	p.recorded = &record.Call{Op: p.Op()}
	if s.process == 0 {
		s.process = s.State.NewProcess()
	}
	p.recorded.Op.Process, s.pending, s.complaint = s.process, p, ""
	s.proc.Record(p.recorded)
	return p
}

// Call implements workload.Caller. Then is called from a later event, because the answer arrives in the middle of a system call.
func (s *session) Call(c workload.Call, then func(workload.Reply, error)) {
	if s.sender != nil {
		s.callBuiltIn(c, then)
		return
	}
	limit := s.Times.Limit(c)
	if !s.proc.Alive() {
		s.proc.StartDriver()
		limit += s.Times.Timeout // to load its libraries and connect
	}
	p := s.begin(c, then)
	if s.Commands != nil {
		s.proc.Send(shellRequest(p.id, p.host, p.Call))
	} else {
		s.proc.Send(request(p.id, p.host, p.Call))
	}
	s.after(limit, func() {
		s.proc.End()
		s.finish(answer{err: fmt.Errorf("no answer within %v", limit)})
	})
}

// Hears implements trap.Operator.
func (s *session) Hears(line string, isError bool) bool {
	p := s.pending
	if isError && strings.TrimSpace(line) != "" {
		s.complaint = line
	}
	if p == nil {
		return false
	}
	p.transcript.add(s.printed(p, line))
	if isError {
		return false
	}
	a, found, err := s.read(p, line)
	if err == nil && s.State.Base > 0 {
		err = checkNoRowNumbers(a.reply, s.State.Base+1)
	}
	switch {
	case err != nil && s.isExtra(p.Call):
		s.warnIfLeftOut(p.Call, err)
		s.finish(answer{err: err})
	case err != nil:
		s.cancel()
		s.Misuse(s.name, fmt.Sprintf("answers %q with %.200q", request(p.id, p.host, p.Call), line), err.Error())
	case found:
		if crash := new(commandCrash); errors.As(a.err, &crash) {
			s.proc.Died(crash.failure)
		}
		s.finish(a)
	}
	return found
}

// printed returns a line of output without what the shell has added to it.
func (s *session) printed(p *pendingCall, line string) string {
	if word, rest, _ := afterID(line, p.id); s.Commands != nil && word == "exit" {
		_, line, _ = strings.Cut(rest, " ")
	}
	return line
}

// isExtra reports whether only optional rules need a call. A server in any state may get it, so an answer without a meaning
// is only a failure.
func (s *session) isExtra(c workload.Call) bool {
	return c.AtReplica() || s.Kind == workload.Set && c.Name == workload.Read && !c.Final
}

// warnIfLeftOut is for a call whose answer cannot be read.
func (s *session) warnIfLeftOut(c workload.Call, why error) {
	if c.AtReplica() {
		s.Warn(history.Warning{
			Kind: warnings.CallsMisfit, Subject: c.Replica.Host,
			Message: fmt.Sprintf("%s was left out of a comparison of replicas, because its answer cannot be read: %.300s", c.Replica.Host, why),
			Remedy:  "if that is how the server refuses a read, make the call report an error",
		})
	}
}

func (s *session) read(p *pendingCall, line string) (answer, bool, error) {
	if s.Commands == nil {
		return readAnswer(s.Kind, p.Call, p.id, line)
	}
	a, found, err := readExit(s.Kind, p.Call, p.id, line, s.complaint)
	if a.err == nil && s.namesHost(p.Name) {
		a.server = p.host
	}
	return a, found, err
}

// Exited implements trap.Operator.
func (s *session) Exited(succeeded bool, how history.ProcessFailure) {
	why := strings.TrimSuffix(how.Exit+": "+how.Message, ": ")
	if exited := s.exited; exited != nil {
		s.exited = nil
		s.after(0, func() { exited(succeeded, why) })
		return
	}
	s.deaths++
	if !succeeded || s.pending != nil {
		s.proc.Died(how)
	}
	if s.pending != nil {
		s.finish(answer{err: errors.New("the driver ends with " + why)})
	}
}

// address matches a pointer in an error's text, which must not reach the digest.
var address = regexp.MustCompile(`0x[0-9a-f]{6,}`)

// finish records the outcome of the pending call.
func (s *session) finish(a answer) {
	p := s.pending
	s.pending = nil
	o := s.Outcome(p.Call, a.reply, a.err)
	q := record.Return{Call: p.recorded, Status: o.Status, Text: o.Text, Result: o.Result, Server: s.Server(a.server)}
	if a.err != nil {
		q.Error = address.ReplaceAllLiteralString(fmt.Sprintf("%.300s", strings.ToValidUTF8(a.err.Error(), "?")), "0x")
	}
	s.State.End(p.Call, a.reply, o.Status)
	switch s.proc.Record(q); o.Status {
	case history.OK:
		s.deaths = 0
		s.keep(p)
	case history.Unknown:
		s.process = 0
	}
	s.after(0, func() { p.then(a.reply, errorOf(q.Error)) })
}

func errorOf(text string) error {
	if text == "" {
		return nil
	}
	return errors.New(text)
}

// backoff returns the pause after an error. It grows while the driver keeps dying, because each start is costly.
func (s *session) backoff() time.Duration {
	return min(cmp.Or(s.Times.Pause, time.Millisecond)<<min(s.deaths, 8), max(s.Times.Pause, s.Times.Timeout))
}
