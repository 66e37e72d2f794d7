package realrun

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/simclock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim"
)

// builtIn is a built-in server of ZooKeeper.
type builtIn interface {
	sim.Server
	sim.Staged
	sim.Expirer
	Serving() bool
}

func (r *run) Server(id int, boot sim.Boot) sim.Boot {
	if r.apache != nil {
		return r.apache.front(id, boot)
	}
	return func(env sim.Env, now clock.Now) (sim.Server, error) {
		d := dated{run: r}
		s, err := boot(env, d.today(now))
		if err != nil {
			return nil, err
		}
		d.builtIn = s.(builtIn)
		return d, nil
	}
}

// dated gives a server the real date, because clients compare the times of nodes with their own clocks.
type dated struct {
	builtIn
	run *run
}

// today keeps the error that a fault has given the clock.
func (d dated) today(now clock.Now) clock.Now {
	now.Wall += clock.Wall(time.Now().UnixNano()) - simclock.Start - clock.Wall(d.run.world.Kernel.Now())
	return now
}

func (d dated) NetEvent(now clock.Now, ev net.Event)   { d.builtIn.NetEvent(d.today(now), ev) }
func (d dated) DiskDone(now clock.Now, done disk.Done) { d.builtIn.DiskDone(d.today(now), done) }
func (d dated) Wake(now clock.Now)                     { d.builtIn.Wake(d.today(now)) }
func (d dated) ExpireSession(now clock.Now, id int64)  { d.builtIn.ExpireSession(d.today(now), id) }

func (d dated) StallStage(now clock.Now, stage string, on bool) error {
	return d.builtIn.StallStage(d.today(now), stage, on)
}
