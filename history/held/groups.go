package held

import (
	"slices"

	"github.com/zoobreak/zoobreak/wire"
)

// A group is the processes that share a declared name or a node, directly or through others. No process waits for one of
// another group.

// GroupOf returns the groups of some processes.
func (x *Index) GroupOf(clients ...int) []int {
	subjects := lazily(&x.subjects, x.subjectsByClient)
	for i := 0; i < len(clients); i++ {
		for _, p := range x.Processes {
			if !slices.Contains(clients, p.Client) && mayShare(subjects[clients[i]], subjects[p.Client]) {
				clients = append(clients, p.Client)
			}
		}
	}
	return clients
}

// mayShare is also true if nothing shows what one of two processes is about.
func mayShare(a, b []wire.Path) bool {
	return len(a) == 0 || len(b) == 0 || slices.ContainsFunc(a, func(p wire.Path) bool {
		return slices.ContainsFunc(b, func(q wire.Path) bool { return Within(p, q) || Within(q, p) })
	})
}

// subjectsOf returns the names that a process has declared and the paths of its requests, without most that lie below another.
func (x *Index) subjectsOf(client int) (subjects []wire.Path) {
	all := slices.Clone(x.Declared(client))
	for _, op := range x.Requests(client, 0, Endless) {
		if IsAboutNode(op) && op.Path != "/" {
			all = append(all, op.Path)
		}
	}
	slices.Sort(all)
	for _, p := range all {
		if len(subjects) == 0 || !Within(p, subjects[len(subjects)-1]) {
			subjects = append(subjects, p)
		}
	}
	return subjects
}

func (x *Index) subjectsByClient() map[int][]wire.Path {
	subjects := map[int][]wire.Path{}
	for _, p := range x.Processes {
		subjects[p.Client] = x.subjectsOf(p.Client)
	}
	return subjects
}

// firstFaultFor is FirstFault without the faults that hit only clients of ZooKeeper outside the group of a process.
func (x *Index) firstFaultFor(client int) uint64 {
	if !x.ZooKeeper || x.BroadWaits {
		return x.FirstFault()
	}
	group := x.GroupOf(client)
	concerns := func(hit int) bool { return hit < 0 || slices.Contains(group, hit) || len(x.Process(hit).Dials) == 0 }
	for _, f := range x.Faults() {
		if len(f.Hit) == 0 || slices.ContainsFunc(f.Hit, concerns) {
			return f.On.Seq
		}
	}
	return Endless
}
