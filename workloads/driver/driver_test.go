package driver_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/workloads/driver"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// store is a correct implementation of every workload.
type store struct {
	registers map[string]string
	values    []string
	done      func(job string)
}

func (s *store) serve(kind workload.Kind, call string, args []string) string {
	switch {
	case call == "write" || call == "cas" && s.registers[args[0]] == args[1]:
		s.registers[args[0]] = args[len(args)-1]
	case call == "cas":
		return "fail"
	case call == "read" && kind == workload.Register:
		return "ok " + s.registers[args[0]]
	case call == "read" && kind == workload.Log:
		text := "ok"
		for i, v := range s.values {
			text += fmt.Sprintf(" %d:%s", i, v)
		}
		return text
	case call == "read":
		return fmt.Sprint("ok ", s.values)
	case call == "dequeue" && len(s.values) == 0:
		return "ok None"
	case call == "dequeue":
		first := s.values[0]
		s.values = s.values[1:]
		return "ok " + first
	case call == "submit":
		s.done(args[0])
	case call == "append":
		s.values = append(s.values, args[0])
		return fmt.Sprint("ok ", len(s.values)-1)
	case call != "ack":
		s.values = append(s.values, args[0])
	}
	return "ok"
}

// exchange is one request to a fake driver.
type exchange struct {
	*store
	id, call string
	host     string
	at       time.Duration
	args     []string
	nth      int           // among the requests of the run
	correct  func() string // carries the call out, and returns its answer
}

// The answers of a fake driver that are no output.
const hangs, dies = "<hangs>", "<dies>"

type operator interface {
	Hears(line string, isError bool) bool
	Exited(succeeded bool, how history.ProcessFailure)
}

// process answers each request a millisecond later.
type process struct {
	*world
	operator operator
	recorder *record.Recorder
	actor    kernel.Actor
	alive    bool
	request  []string
}

func (p *process) StartDriver()            { p.alive, p.starts = true, p.starts+1 }
func (p *process) Alive() bool             { return p.alive }
func (p *process) End()                    { p.alive = false }
func (p *process) Record(q record.Request) { p.recorder.Do(q) }

func (p *process) Died(history.ProcessFailure) {}

func (p *process) Send(line string) {
	p.request = strings.Fields(line)
	p.Kernel.At(p.Kernel.Now().Add(time.Millisecond), p.actor, 0, 0)
}

func (p *process) Fire(int32, uint64) {
	p.requests++
	x := exchange{store: p.store, id: p.request[0], host: p.request[1], at: time.Duration(p.Kernel.Now()), call: p.request[2], args: p.request[3:], nth: p.requests}
	x.correct = func() string { return x.id + " " + p.store.serve(p.Kind, x.call, x.args) + " @" + p.request[1] }
	switch output := p.answer(x); output {
	case hangs:
	case dies:
		p.alive = false
		p.operator.Exited(false, history.ProcessFailure{Exit: "exit code 1", Message: "KeyError"})
	default:
		for line := range strings.SplitSeq(output, "\n") {
			p.operator.Hears(line, false)
		}
	}
}

type world struct {
	*driver.Run
	store            *store
	answer           func(exchange) string
	requests, starts int
	misuse           string
	warning          history.Warning
}

func (w *world) newProcess(client int, o operator) *process {
	p := &process{world: w, operator: o, recorder: record.New(record.Config{Kernel: w.Kernel, Log: w.Log, Client: client, Name: fmt.Sprint(client)})}
	p.actor = w.Kernel.Register(fmt.Sprint("driver ", client), p)
	return p
}

// play runs two clients for ten seconds, and then the final read.
func play(t *testing.T, kind workload.Workload, answer func(exchange) string) *world {
	c := &driver.Config{Workload: kind, Times: workload.TimesFor(10*time.Second, 100*time.Millisecond, 4*time.Second)}
	w := &world{Run: &driver.Run{Config: c, Kernel: kernel.New(), Log: &history.Log{}, Hosts: []string{"db1", "db2"}}, answer: answer}
	w.State = &workload.State{Base: driver.DefaultOptions().ValueBase}
	w.Server = func(host string) int { return slices.Index(w.Hosts, host) + 1 }
	w.Misuse = func(_, cause, remedy string) { w.misuse = cause + ": " + remedy }
	w.Warn = func(x history.Warning) { w.warning = x }
	worker := w.newProcess(3, nil)
	w.store = &store{registers: map[string]string{}, done: func(job string) {
		worker.Record(record.Instant{Op: history.Op{Kind: history.Operation, Name: "done", Args: history.JSON(`"` + job + `"`)}})
	}}
	var clients []*driver.Client
	for i := 1; i <= 2; i++ {
		client := w.NewClient(fmt.Sprint(i), i, rng.New(uint64(i)))
		client.Attach(w.newProcess(i, client))
		client.Start(c.Draw(rng.New(uint64(i)), i, 10*time.Second))
		clients = append(clients, client)
	}
	require.NoError(t, w.Kernel.Run(clock.Instant(10*time.Second)))
	reader := w.NewReader("probe", nil)
	reader.Attach(w.newProcess(0, reader))
	reader.Start()
	for _, client := range clients {
		client.Stop()
	}
	require.NoError(t, w.Kernel.Run(clock.Instant(time.Hour)))
	assert.False(t, clients[0].Alive() && w.misuse == "")
	return w
}

// neverRecovers fails unless an attempt of the probe has succeeded.
func neverRecovers() checkers.Checker {
	rule := checkers.Rule{ID: "service-recovers", Checker: "recovers", Class: outcome.Bug, Severity: checkers.Progress, Threat: "none", Quote: "It recovers."}
	return checkers.New(rule.Checker, []checkers.Rule{rule}, func(e *checkers.Evidence, r *checkers.Result) {
		r.Examined(1)
		if !slices.ContainsFunc(e.Ops, func(op history.Op) bool { return op.Kind == history.Probe && op.Status == history.OK }) {
			r.Find(rule.ID, "never", outcome.Bug, nil, "never")
		}
	})
}

// verdict returns the rules that are violated, and the reasons why checks are undecided.
func (w *world) verdict(t *testing.T) (broken []string, undecided string) {
	all := append(w.Checkers(), driver.Recovery(neverRecovers()))
	if w.CompareAndSet {
		all = append(all, driver.Swaps())
	}
	for _, checker := range all {
		l := w.Log.Sorted()
		l.End = &history.End{}
		c := checker.Check(l)
		if c.NeverWorked != "" { // no other run shows that the call can work
			out := &outcome.Outcome{Checks: []outcome.Check{c}}
			concluded, _ := judge.Ask(judge.Subject{Outcome: out}, judge.BeforeAudits, func(judge.Question) (judge.Answer, error) { return judge.Answer{}, nil })
			c = concluded.Outcome.Checks[0]
		}
		for _, f := range c.Findings {
			broken = append(broken, strings.TrimSuffix(f.Rule+": "+f.Headline, ": "))
		}
		if _, mayIdle := checker.(optional.Checker); c.Verdict == outcome.Unknown || c.Verdict == outcome.Vacuous && !mayIdle {
			undecided += fmt.Sprintln(c.Name, c.Verdict, c.Reason)
		}
	}
	return broken, undecided
}

var (
	register = workload.Workload{Kind: workload.Register, CompareAndSet: true}
	set      = workload.Workload{Kind: workload.Set}
	log      = workload.Workload{Kind: workload.Log}
	queue    = workload.Workload{Kind: workload.Queue, Acks: true}
	fifo     = workload.Workload{Kind: workload.Queue, FIFO: true}
	jobs     = workload.Workload{Kind: workload.Jobs}
)

func TestNoAccidentOfADriverIsAFinding(t *testing.T) {
	for name, accident := range map[string]func(exchange) string{
		"none": func(x exchange) string { return x.correct() },
		"stray lines": func(x exchange) string {
			return "ok\n" + x.id + " db1 read\nzb-0 ok 7\n" + x.id + "0 ok 7\n" + x.correct()
		},
		"output before the answer":  func(x exchange) string { return "connecting..." + x.correct() },
		"an answer twice":           func(x exchange) string { return x.correct() + "\n" + x.id + " ok 7" },
		"an answer that is cut off": func(x exchange) string { x.correct(); return x.id + " ok 1 " + x.id + " unknown timeout" },
		"a hang before the effect":  func(exchange) string { return hangs },
		"a hang after the effect":   func(x exchange) string { x.correct(); return hangs },
		"a crash after the effect":  func(x exchange) string { x.correct(); return dies },
		"a definite failure":        func(x exchange) string { return x.id + " fail no leader" },
	} {
		for _, kind := range []workload.Workload{register, set, log, {Kind: workload.Queue}, fifo, jobs} {
			w := play(t, kind, func(x exchange) string {
				if x.nth%17 == 0 && x.nth < 150 {
					return accident(x)
				}
				return x.correct()
			})
			broken, undecided := w.verdict(t)
			assert.Empty(t, broken, "%s in %v", name, kind)
			assert.Empty(t, undecided+w.misuse, "%s in %v", name, kind)
			assert.Equal(t, strings.Contains(name, "hang") || strings.Contains(name, "crash"), w.starts > 4, "%s in %v: %d starts", name, kind, w.starts)
		}
	}
}

// once misbehaves at the first such call after the twentieth request.
func once(call string, bug func(exchange) string) func(exchange) string {
	done := false
	return func(x exchange) string {
		if done || x.call != call || x.nth < 20 {
			return x.correct()
		}
		done = true
		return bug(x)
	}
}

func TestEachRuleFindsItsBug(t *testing.T) {
	drops := func(x exchange) string { return x.id + " ok" }
	invents := func(x exchange) string { x.values = append(x.values, "9999"); return x.correct() }
	for want, c := range map[string]struct {
		kind   workload.Workload
		answer func(exchange) string
	}{
		"LIN-register": {register, once("read", func(x exchange) string { return x.id + " ok 9999" })},
		"LIN-register: a read is stale: it misses an acknowledged write": {register, once("read", func(x exchange) string { return x.id + " ok" })},
		"SET-lost: 1 acknowledged write is lost":                         {set, once("add", drops)},
		"SET-unexpected: a value appears that was never written":         {set, once("add", invents)},
		"SET-unexpected: a failed write takes effect":                    {set, once("add", func(x exchange) string { x.correct(); return x.id + " fail" })},
		"LOG-lost: 1 acknowledged write is lost":                         {log, once("append", func(x exchange) string { return fmt.Sprint(x.id, " ok ", len(x.values)) })},
		"LOG-offsets":                                                    {log, once("append", func(x exchange) string { x.correct(); return x.id + " ok 0" })},
		"LOG-duplicate":                                                  {log, once("append", func(x exchange) string { x.correct(); return x.correct() })},
		"LOG-unexpected: a value appears that was never written":         {log, once("append", invents)},
		"QUEUE-lost: 1 acknowledged write is lost":                       {queue, once("enqueue", drops)},
		"QUEUE-unexpected: a value appears that was never written":       {queue, once("enqueue", invents)},
		"LIN-queue": {fifo, once("enqueue", func(x exchange) string { x.correct(); return x.correct() })},
		"QUEUE-lost: 1 accepted job is never done": {jobs, once("submit", drops)},
		"service-recovers": {set, func(x exchange) string {
			if x.nth > 50 {
				return x.id + " unknown no leader"
			}
			return x.correct()
		}},
	} {
		broken, _ := play(t, c.kind, c.answer).verdict(t)
		assert.Contains(t, broken, want)
	}
}

func TestAWorkloadThatNeverWorksIsUndecided(t *testing.T) {
	for want, c := range map[string]struct {
		kind       workload.Workload
		call, with string
	}{
		"no write of the workload was acknowledged; the last error was: the driver ends with exit code 1: KeyError": {set, "add", dies},
		"read never succeeded, so its driver or command may be wrong; the last error was: the driver ends":          {set, "read", dies},
		"dequeue never succeeded, so its driver or command may be wrong; the last error was: no answer within":      {queue, "dequeue", hangs},
		"no worker declared a new job done":                             {jobs, "submit", ""},
		"calls of cas succeeded, so its driver or command may be wrong": {register, "cas", dies},
	} {
		broken, undecided := play(t, c.kind, func(x exchange) string {
			switch {
			case x.call != c.call:
				return x.correct()
			case c.with == "":
				return x.id + " ok"
			}
			return c.with
		}).verdict(t)
		assert.Empty(t, broken, want)
		assert.Contains(t, undecided, want)
	}
}

func TestAResultThatIsNoNumberIsAMistakeOfTheDriver(t *testing.T) {
	for _, c := range []struct {
		kind               workload.Workload
		call, result, want string
	}{
		{set, "read", "b'1' b'2'", "the result of read must be the values"},
		{set, "add", "False", "the result of add must be nothing"},
		{log, "append", "", "the result of append must be the offset"},
		{log, "append", "99999999999999999999", "does not fit in 64 bits"},
		{log, "read", "1 2 3", "pairs of an offset and a value"},
		{log, "read", "1 2 1 3", "two values at offset 1"},
		{register, "read", "k1 5", "one value, or nothing"},
		{set, "read", "[", "an answer must be one line"},
		{set, "read", "{1001, 1002,", "an answer must be one line"},
		{set, "read", `1) "1001" 2) "1002"`, "must be row numbers or offsets"},
		{log, "read", "1001 0 1002 1", "must be row numbers or offsets"},
	} {
		w := play(t, c.kind, once(c.call, func(x exchange) string { return x.id + " ok " + c.result }))
		assert.Contains(t, w.misuse, c.want)
	}
}

func TestATableWithBordersIsAResult(t *testing.T) {
	w := play(t, set, func(x exchange) string {
		if x.call == "read" {
			return x.id + " ok +------+ | " + strings.Join(x.values, " | | ") + " | +------+"
		}
		return x.correct()
	})
	broken, undecided := w.verdict(t)
	assert.Empty(t, broken)
	assert.Empty(t, undecided+w.misuse)
}

func TestValuesThatADiskHasZeroedAreAFinding(t *testing.T) {
	broken, _ := play(t, set, func(x exchange) string {
		if x.call == "read" {
			return x.id + " ok 0 0 0 0"
		}
		return x.correct()
	}).verdict(t)
	assert.Contains(t, broken, "SET-unexpected: a value appears that was never written")
}

func TestServersMustComeToAgree(t *testing.T) {
	for _, kind := range []workload.Workload{register, set, log} {
		for answer, want := range map[string][]string{"ok": {"replicas-agree"}, "unknown standby": nil, "ok LOADING": nil} {
			w := play(t, kind, func(x exchange) string {
				if x.host == "db2" && x.at > 10*time.Second && x.call == "read" {
					return x.id + " " + answer
				}
				return x.correct()
			})
			broken, undecided := w.verdict(t)
			assert.Equal(t, want, broken, "%v: %s", kind, answer)
			assert.Empty(t, w.misuse)
			assert.Equal(t, answer == "ok LOADING", w.warning.Subject == "db2", answer)
			assert.NotContains(t, undecided, "unknown")
		}
		broken, _ := play(t, kind, func(x exchange) string {
			if x.host == "db2" && x.at > 10*time.Second && x.at < 50*time.Second && x.call == "read" {
				return x.id + " ok"
			}
			return x.correct()
		}).verdict(t)
		assert.Empty(t, broken, "a replica of %v may catch up late", kind)
	}
}

func TestOnlyAStandbyMayAnswerNoRead(t *testing.T) {
	for standbys, want := range map[bool][]string{false: {"replicas-agree at db2"}, true: nil} {
		kind := set
		kind.Standbys = standbys
		w := play(t, kind, func(x exchange) string {
			if x.host == "db2" && x.call == "read" {
				return x.id + " unknown MASTERDOWN"
			}
			return x.correct()
		})
		var subjects []string
		for _, warning := range (workload.Run{Workload: kind, State: w.State}).Warnings() {
			subjects = append(subjects, warning.Subject)
		}
		assert.Equal(t, want, subjects)
	}
}

func TestTheHistoryHasTheServerThatAnswered(t *testing.T) {
	for _, op := range play(t, set, func(x exchange) string { return x.correct() }).Log.Ops {
		if op.Client > 0 {
			require.Equal(t, op.Client, op.Server, "each client begins at a server of its own")
		}
	}
}
