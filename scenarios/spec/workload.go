package spec

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/calls"
	"github.com/zoobreak/zoobreak/workloads/driver"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// readyWorkload is the clients of a file's servers, of which the user writes only the calls.
type readyWorkload struct {
	Kind     workload.Kind      `json:"kind"`
	Driver   words              `json:"driver,omitempty"`
	Commands map[string]literal `json:"commands,omitempty"` // by the names of the calls
	HTTP     builtInCalls       `json:"http,omitempty"`
	Redis    builtInCalls       `json:"redis,omitempty"`
	Env      environment        `json:"env,omitempty"`
	Role     string             `json:"role,omitempty"` // of the servers that it calls
	Clients  *int               `json:"clients,omitempty"`
	Timeout  clock.Span         `json:"timeout,omitempty"`
	Interval clock.Span         `json:"interval,omitempty"` // between two operations of a client, on average

	CompareAndSet bool `json:"cas,omitempty"`
	Acks          bool `json:"ack,omitempty"`
	FIFO          bool `json:"fifo,omitempty"`
	FailOnCrash   bool `json:"fail_on_crash,omitempty"`
	Standbys      bool `json:"standbys,omitempty"`

	Isolation isolation.Level `json:"isolation,omitempty"`

	Image      string `json:"image,omitempty"`
	containers container.Group
	builtIn    *calls.Set // what flaw has read from HTTP or Redis
}

// maxOperations bounds the operations of one client, which are all in the plan.
const maxOperations = 10_000

func (w *readyWorkload) describe() workload.Workload {
	swaps, acks := w.hasCall(workload.CompareAndSet), w.hasCall(workload.Ack)
	return workload.Workload{
		Kind: w.Kind, FIFO: w.FIFO, Isolation: w.Isolation, Standbys: w.Standbys,
		CompareAndSet: w.CompareAndSet || swaps && w.Kind == workload.Register, Acks: w.Acks || acks && w.Kind == workload.Queue,
	}
}

// commands returns nil unless the calls are commands.
func (w *readyWorkload) commands() (lines map[string]string) {
	if len(w.Commands) > 0 {
		lines = map[string]string{}
	}
	for _, name := range sorting.Keys(w.Commands) {
		lines[name] = string(w.Commands[name])
	}
	return lines
}

// role returns the role of the clients.
func (w *readyWorkload) role() role {
	count, finish := w.describe().ClientCount(), false
	r := role{Name: driver.Role, Count: cmp.Or(w.Clients, &count), Command: w.Driver, Env: environment{}, Finish: &finish}
	r.containers = w.containers
	maps.Copy(r.Env, w.Env)
	if w.hasBuiltInCalls() {
		r.Command = words{program.None}
	}
	if len(w.Commands) > 0 {
		args, env := driver.Shell(w.commands())
		r.Command = args
		for _, entry := range env {
			name, value, _ := strings.Cut(entry, "=")
			r.Env[name] = (*literal)(&value)
		}
	}
	return r
}

func kindsOfWorkloads() (names []string) {
	for _, k := range workload.Kinds() {
		names = append(names, string(k))
	}
	return names
}

// workloadFlaw says what makes no sense about the workload, and at which path.
func (f *File) workloadFlaw(dir string) (path string, err error) {
	w := f.Workload
	if w == nil {
		return "", nil
	}
	if at := slices.IndexFunc(f.Roles, func(r role) bool { return r.Name == driver.Role }); at >= 0 {
		return fmt.Sprintf("roles[%d].name", at), fmt.Errorf("%q is the name of the workload's clients", driver.Role)
	}
	switch {
	case !f.hasServers():
		return "workload", errors.New("a workload needs a role with server: true")
	case w.Role != "" && !slices.ContainsFunc(f.Roles, func(r role) bool { return r.Server && r.Name == w.Role }):
		return "workload.role", fmt.Errorf("no role with server: true is called %q", w.Role)
	}
	if least := cmp.Or(span(f.Duration), max(defaults.Duration, 4*span(f.Session))) / maxOperations; w.Interval > 0 && span(w.Interval) < least {
		return "workload.interval", fmt.Errorf("%v would give each client over %d operations; the least for this duration is %v", w.Interval, maxOperations, least)
	}
	if field, err := w.flaw(dir); err != nil {
		return strings.TrimSuffix("workload."+field, "."), err
	}
	return "", nil
}

func (w *readyWorkload) flaw(dir string) (field string, err error) {
	if field, err := w.transactionsFlaw(); err != nil && slices.Contains(workload.Kinds(), w.Kind) {
		return field, err
	}
	switch {
	case w.Kind == "":
		return "", fmt.Errorf("it needs a kind: %s", strings.Join(kindsOfWorkloads(), ", "))
	case !slices.Contains(workload.Kinds(), w.Kind):
		return "kind", fmt.Errorf("%q is not among %s", w.Kind, strings.Join(kindsOfWorkloads(), ", "))
	case w.CompareAndSet && w.Kind != workload.Register:
		return "cas", errors.New("only a register has compare-and-set")
	case w.Acks && w.Kind != workload.Queue:
		return "ack", errors.New("only a queue has acknowledgments")
	case w.Standbys && !w.describe().HasReplicas():
		return "standbys", errors.New("only a register, a set or a log is read at each server")
	case w.FIFO && w.Kind != workload.Queue:
		return "fifo", errors.New("only a queue can be required to keep the order")
	case w.FIFO && w.describe().Acks:
		return "fifo", errors.New("it excludes ack: a value whose ack is lost is delivered again")
	case w.Clients != nil && (*w.Clients < 1 || *w.Clients > 64):
		return "clients", fmt.Errorf("%d is not 1 to 64", *w.Clients)
	case len(w.forms()) == 0:
		return "", fmt.Errorf("it needs the calls %s: under http, redis or commands, or from a driver", strings.Join(w.describe().Calls(), ", "))
	case len(w.forms()) > 1:
		return "", fmt.Errorf("it has %s; give the calls in one form", strings.Join(w.forms(), " and "))
	case w.hasBuiltInCalls():
		return w.readBuiltInCalls()
	}
	if field, err := w.commandsFlaw(); err != nil {
		return field, err
	}
	if field = "driver"; len(w.Commands) > 0 {
		field = "commands"
	}
	if _, err := w.role().oversized(); err != nil {
		return field, err
	}
	err = w.role().convert(dir).Validate()
	return field, cmp.Or(errors.Unwrap(err), err)
}

func (w *readyWorkload) commandsFlaw() (field string, err error) {
	names := w.describe().Calls()
	for _, name := range sorting.Keys(w.Commands) {
		if !slices.Contains(names, name) {
			return "commands." + name, fmt.Errorf("a %s has no such call; it has %s", w.Kind, strings.Join(names, ", "))
		}
	}
	for _, name := range names {
		if len(w.Commands) > 0 && strings.TrimSpace(string(w.Commands[name])) == "" {
			return "commands", fmt.Errorf("the command for %s is missing", name)
		}
	}
	return "", nil
}

// drive makes the scenario run the file's workload, if it has one. The scenario's times must be final.
func (f *File) drive(s *scenarios.Scenario) {
	w := f.Workload
	if w == nil {
		return
	}
	first := f.Roles[slices.IndexFunc(f.Roles, func(r role) bool { return r.Server })]
	c := &driver.Config{Workload: w.describe(), Servers: cmp.Or(w.Role, first.Name), Commands: w.commands(), FailOnCrash: w.FailOnCrash}
	c.BuiltIn, c.Expects = w.builtIn, strings.Fields(strings.ReplaceAll(f.Expects, ",", " "))
	c.Times = c.Paced(workload.TimesFor(s.Duration, s.Session, s.Settle), s.Duration)
	c.Times.Timeout = cmp.Or(span(w.Timeout), c.Times.Timeout)
	if len(w.Driver) == 0 { // each command starts a program, and a file that moves to built-in calls keeps its plans
		c.Times.Pause *= 4
	}
	c.Times.Pause = cmp.Or(span(w.Interval), c.Times.Pause)
	if len(w.Redis) > 0 {
		c.Misfit = w.builtIn.Misfit(c.Times.Timeout, runsOnlyRedis(s))
	}
	addCalls(s, c)
	addChecks(s, c)
}

// addCalls makes the last role of clients run the workload.
func addCalls(s *scenarios.Scenario, c *driver.Config) {
	service, duration, fix := *s.Service, s.Duration, s.Fix
	s.Service, s.System.Workload = &service, c
	for _, name := range c.Operations() {
		service.Operations = append(service.Operations, scenarios.Operation{Name: name, Validate: c.Validate})
	}
	others := s.Clients - s.Roles[len(s.Roles)-1].Count
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		if client <= others {
			return nil
		}
		return c.Draw(key, client, duration)
	}
	s.Fix = func(p *scenarios.Plan) {
		if fix != nil {
			fix(p)
		}
		if run := rng.New(p.Noise[0].Key).Of("workload"); c.Kind == workload.Transactions {
			p.Driven.Shape = transactions.DrawShape(run)
		} else {
			p.Ops = c.Vary(run, engine.For(p.Engine), p.Ops, knownFaults(p), duration, span(p.Session))
		}
	}
}

// knownFaults returns the faults to which the operations of a plan are adapted. It returns none for the plan on which
// the class archives of Java programs are trained, which must stay the same whatever faults a later engine draws.
func knownFaults(p *scenarios.Plan) []fault.Clause {
	if p.LeanJVM && p.Seed == "1" {
		return nil
	}
	return p.Faults
}

// addChecks adds the checkers of the workload, and the time for its final read.
func addChecks(s *scenarios.Scenario, c *driver.Config) {
	recovery := runchecks.Recovers()
	if own := runchecks.Named(s.Checkers, recovery.Name()); own != nil {
		recovery = own
	}
	kept := slices.DeleteFunc(slices.Clone(s.Checkers), func(c checkers.Checker) bool { return c.Name() == recovery.Name() })
	s.Checkers = slices.Concat(kept, c.Checkers(), []checkers.Checker{driver.Recovery(recovery)})
	if c.CompareAndSet {
		s.Checkers = append(s.Checkers, driver.Swaps())
	}
	s.Settle += c.FinalTime()
}

func workloadSchema() object {
	flag := object{"type": "boolean"}
	return object{"type": "object", "additionalProperties": false, "patternProperties": extensions(), "required": []string{"kind"}, "properties": object{
		"kind":      described("which calls the clients make, and which rules apply", oneOf(kindsOfWorkloads())),
		"driver":    described("a program that serves the calls on its standard input", command()),
		"commands":  described("a command line for each call, in place of a driver", object{"type": "object", "additionalProperties": literalSchema()}),
		"http":      described("an HTTP request for each call, which zoobreak sends itself", httpSchema()),
		"redis":     described("a Redis command for each call, which zoobreak sends itself", redisSchema()),
		"env":       described("variables, as those of a role", object{"type": []string{"object", "array"}}),
		"image":     described("where the driver or the commands run: an image, or a role or a service that has one", text()),
		"role":      described("the servers that are called; the default is the first role of servers", text()),
		"clients":   described("how many there are; the default is 3, or 5 for transactions", number(1, 64)),
		"timeout":   described("of a call; the default is twice session_timeout", reference("span")),
		"interval":  described("between two operations of a client, on average", reference("span")),
		"cas":       described("the driver of a register has the call cas", flag),
		"ack":       described("the driver of a queue has the call ack", flag),
		"isolation": described("the level that transactions must keep, as Adya defines it", oneOf(isolation.LevelNames())),
		"fifo":      described("the queue delivers each value once, and in order", flag),
		"standbys":  described("some servers may refuse all reads, so they are left out of the comparison of replicas", flag),

		"fail_on_crash": described("a driver that dies breaks process-crash; otherwise it gives a warning", flag),
	}}
}
