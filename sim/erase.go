package sim

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// Erase cuts the power of a server, from 1, and empties its disk. It is no fault: the server is as before its first start,
// and nothing restarts it. A guest must be lodged.
func (w *World) Erase(server int) {
	m := w.serverHosts[server-1]
	if p := m.process; p != nil {
		p.PowerOff()
		p.disk.Wipe()
	} else {
		l := m.guestServer.lodger
		l.stop(history.PowerLost, m.Host.PowerOff)
		l.killed = false
		w.notify(supervisor.Erased, server)
		if m.guestDisk != nil {
			m.guestDisk.powerOff()
			m.guestDisk.Wipe()
		}
	}
	w.emptied(server, history.Fact{Kind: history.Damaged, Cause: history.Wiped})
}
