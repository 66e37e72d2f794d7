package apache

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/wire"
)

// World is the simulated world of a run, with what only its runner can do.
type World struct {
	Sim    *sim.World
	Settle time.Duration                    // how long clients get once the servers serve
	Pass   func(time.Duration) error        // lets virtual time pass
	Report func(server int, f history.Fact) // records an event of a server, for which faults may wait
	Warn   func(history.Warning)
}

// Run connects an Observer to a world. It implements sim.Expirer.
type Run struct {
	*Observer
	w        World
	settings Settings
	operator *Operator // nil until a session is expired
	readers  int
}

// NewRun begins to observe the servers of a world that has not started.
func NewRun(settings Settings, w World) *Run {
	r := &Run{w: w, settings: settings, Observer: NewObserver(settings, w.Report)}
	w.Sim.Expirer, r.OnReadOnly = r, r.read
	w.Sim.Log.WatchFact = func(f *history.Fact) {
		switch {
		case f.Kind == history.VersionStarted && -f.Client <= len(settings.Hosts) && f.Client < 0:
			r.Runs(-f.Client, f.Version)
		case f.Server == 0 || f.Server > len(settings.Hosts):
		case f.Kind == history.Started:
			r.Started(f.Server)
		case f.Kind == history.Stopped || f.Kind == history.Halted:
			r.Stopped(f.Server)
		}
	}
	return r
}

func mustStart(p *sim.Process) {
	if err := p.Start(); err != nil {
		panic("apache: a client does not start: " + err.Error())
	}
}

// Attach installs a server on its disk, and follows its traffic and its log.
func (r *Run) Attach(server int, c *trap.Config) {
	m := &c.Machine
	r.Install(server, m.Disk)
	r.follow(server, c)
	if r.settings.Reconfig {
		m.Sockets.Names.Groups = append(m.Sockets.Names.Groups, socket.Group{Each: HostPrefix, Hosts: r.settings.Hosts})
	}
	if r.settings.FixedBoots {
		c.State = r.settings.State()
	}
	if r.settings.FirstRelease != "" {
		first := *c.Program
		first.Args = Args(first.Args[0], apachezk.DebianClassPath()) // the class-data archive is that of the other jars
		c.Previous, c.UpgradesAtRestart = &first, r.settings.UpgradesAtRestart
	}
}

// follow shows the observer the traffic and the log of a server.
func (r *Run) follow(server int, c *trap.Config) {
	m := &c.Machine
	m.Sockets.TapAccepted = func(port net.Port) socket.Tap { return r.Tap(server, port) }
	echo := m.Record.Echo
	m.Record.Echo = func(line string) {
		echo(line)
		r.Line(server, line)
	}
}

// The hosts of the clients that no fault selects.
const (
	operatorHost = "10.0.8.100"
	auditorHost  = "10.0.8.%d"
	readerHost   = "10.0.9.%d"
)

// maxReaders bounds the cost of a run whose servers keep becoming read-only.
const maxReaders = 12

func (r *Run) read(server int) {
	if r.readers++; r.readers <= maxReaders {
		mustStart(r.w.Sim.AddProcess(fmt.Sprintf(readerHost, r.readers), func(env sim.Env, now clock.Now) (sim.Server, error) {
			return r.NewReader(server, env.Net, env.Alarm, now), nil
		}))
	}
}

// ExpireSession has the leader close a session.
func (r *Run) ExpireSession(_ clock.Now, session int64) {
	if r.operator == nil {
		mustStart(r.w.Sim.AddProcess(operatorHost, func(env sim.Env, _ clock.Now) (sim.Server, error) {
			r.operator = r.NewOperator(env.Net)
			return r.operator, nil
		}))
	}
	r.operator.Expire(r.w.Sim.Leader(), wire.SessionID(session))
}

const (
	// electionPatience is how long the servers may take to serve again. One that gets no answer to its vote doubles the time
	// until it sends it again, up to a minute.
	electionPatience = 150 * time.Second
	auditPatience    = 30 * time.Second
	awaitStep        = 100 * time.Millisecond
)

// Audit waits until all members serve, and then reads each one's tree.
func (r *Run) Audit() error {
	w := r.w
	r.warnOfLogger()
	if !r.AllServe() {
		if err := r.await(electionPatience, r.AllServe); err != nil {
			return err
		}
		if err := w.Pass(w.Settle); err != nil { // which the clients have not had yet
			return err
		}
	}
	auditors := make([]*Auditor, len(r.settings.Hosts))
	for i := range auditors {
		mustStart(w.Sim.AddProcess(fmt.Sprintf(auditorHost, i+1), func(env sim.Env, now clock.Now) (sim.Server, error) {
			auditors[i] = r.NewAuditor(i+1, env.Net, env.Alarm, now)
			return auditors[i], nil
		}))
	}
	err := r.await(auditPatience, func() bool { return !slices.ContainsFunc(auditors, func(a *Auditor) bool { return !a.Done() }) })
	for _, a := range auditors {
		if err == nil {
			a.GiveUp()
		}
	}
	return err
}

func (r *Run) await(patience time.Duration, done func() bool) (err error) {
	for left := patience; left > 0 && err == nil && !done(); left -= awaitStep {
		err = r.w.Pass(awaitStep)
	}
	return err
}
