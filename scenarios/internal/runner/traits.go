package runner

import (
	"time"

	"github.com/zoobreak/zoobreak/sim/guest"
)

// setSkew puts the guest's wall clock ahead for the whole run. In tier A the guest starts late instead.
func (g *inProcessGuest) setSkew(skew time.Duration) {
	if !guest.Exact {
		g.stagger = skew
	} else if skew != 0 {
		var readings int
		g.Clocks().Jump(skew, &readings)
		g.Clocks().Lift(&readings) // the jump stays, and is no fault
	}
}

// staggered returns the program with that delay.
func (g *inProcessGuest) staggered(program func(*guest.Process)) func(*guest.Process) {
	if g.stagger == 0 {
		return program
	}
	return func(p *guest.Process) {
		guest.Stagger(g.stagger)
		program(p)
	}
}
