package reports

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
)

// Roles lists the processes by role: "server 1 to server 3 (etcd)".
func (f Finding) Roles() (all []string) {
	if f.Outcome == nil || f.Outcome.Processes == nil {
		return nil
	}
	list := func(roles []string, process func(n int) string) {
		for first, last := 0, 0; first < len(roles); first = last + 1 {
			for last = first; last+1 < len(roles) && roles[last+1] == roles[first]; last++ {
			}
			who := process(first + 1)
			if last > first {
				who += " to " + process(last+1)
			}
			all = append(all, fmt.Sprintf("%s (%s)", who, name(roles[first])))
		}
	}
	list(f.Outcome.Processes.Servers, func(n int) string { return history.ClientName(history.ServerAsClient(n)) })
	list(f.Outcome.Processes.Clients, history.ClientName)
	return all
}
