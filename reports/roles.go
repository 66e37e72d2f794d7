package reports

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// Roles lists the processes by role: "server 1 to server 3 (etcd)". Hosts that have names are listed with the numbers
// that plans use: "etcd1 to etcd3 (server 1 to server 3)". Clients that are idle in the plan are left out.
func (f Finding) Roles() (all []string) {
	if f.Outcome == nil || f.Outcome.Processes == nil {
		return nil
	}
	idle := f.idleClients()
	list := func(roles []string, process func(n int) int) {
		isIdle := func(i int) bool { return slices.Contains(idle, process(i+1)) }
		for first, last := 0, 0; first < len(roles); first = last + 1 {
			for last = first; last+1 < len(roles) && roles[last+1] == roles[first] && isIdle(last+1) == isIdle(first); last++ {
			}
			if isIdle(first) {
				continue
			}
			span := func(nameOf func(int) string) string {
				if last == first {
					return nameOf(process(first + 1))
				}
				return nameOf(process(first+1)) + " to " + nameOf(process(last+1))
			}
			who, what := span(f.Outcome.History.HostName), span(history.ClientName)
			if who == what {
				what = name(roles[first])
			}
			all = append(all, fmt.Sprintf("%s (%s)", who, what))
		}
	}
	list(f.Outcome.Processes.Servers, history.ServerAsClient)
	list(f.Outcome.Processes.Clients, func(n int) int { return n })
	return all
}

// idleClients returns the clients that do nothing, as after shrinking. They keep their numbers in the plan.
func (f Finding) idleClients() []int {
	var plan struct {
		Idle []int `json:"idle"`
	}
	if json.Unmarshal(f.Outcome.Plan, &plan) != nil { // an outcome need not have its plan
		return nil
	}
	return plan.Idle
}
