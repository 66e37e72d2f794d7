package apache

import (
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// Beside observes an ensemble that runs beside a user's servers, for the sake of its clients. The ensemble is not under test.
type Beside struct{ run *Run }

// NewBeside is NewRun for such an ensemble, whose servers are the first ones.
func NewBeside(settings Settings, w World) Beside { return Beside{NewRun(settings, w)} }

// Attach follows a server if it is one of the ensemble. Its role has installed its files.
func (b Beside) Attach(server int, c *trap.Config) {
	if server <= len(b.run.settings.Hosts) {
		b.run.UseDisk(server, c.Machine.Disk)
		b.run.follow(server, c)
	}
}

// Audit reads no tree. It only warns if the servers could not be followed.
func (b Beside) Audit() error {
	b.run.warnOfLogger()
	return nil
}
