package recipes

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// Herd judges how many clients look at a lock because it became free: at most so many. They are
// those whom a watch tells that a node is gone, or that the directory has changed, and who read
// then. A hundred who do that for each release keep the service from anything else.
func Herd(most int) checkers.Checker {
	return checkers.New(herdChecker, of(herdChecker), func(e *checkers.Evidence, r *checkers.Result) {
		h := &herd{Result: r, Evidence: e, most: most, queues: queues(e), told: map[int]*release{}, releases: map[*checkers.Ephemeral]*release{}}
		for i := range e.Ops {
			switch op := &e.Ops[i]; {
			case op.Kind == history.Event && op.Source == history.FromWatch:
				h.tell(op)
			case op.Kind == history.Call && reads(op.Name):
				h.look(op)
			}
		}
		for _, released := range h.releases { //tidy:order-free each is counted
			r.Measure(Herded, len(released.looked))
		}
	})
}

type herd struct {
	*checkers.Result
	*checkers.Evidence
	most     int
	queues   map[string][]*checkers.Ephemeral
	told     map[int]*release // of each client, what it was told of last
	releases map[*checkers.Ephemeral]*release
}

// release is a node that went, and the clients that looked because of it.
type release struct {
	node   *checkers.Ephemeral
	dir    string
	looked []int
}

// tell notes that a client is told of a release. Whose node it was did not wait for it.
func (h *herd) tell(event *history.Op) {
	delete(h.told, event.Client)
	dir, node := h.gone(event)
	if node == nil {
		return
	}
	if owner, _ := h.Owner(node.Session); owner == event.Client {
		return
	}
	if h.releases[node] == nil {
		h.releases[node] = &release{node: node, dir: dir}
	}
	h.told[event.Client] = h.releases[node]
}

// gone returns the node whose end an event tells of. One that tells of a directory is about its
// latest change.
func (h *herd) gone(event *history.Op) (dir string, gone *checkers.Ephemeral) {
	path := string(event.Path)
	switch event.Name {
	case "watch deleted":
		dir = string(event.Path.Parent())
	case "watch children changed":
		dir = path
	default:
		return "", nil
	}
	latest := wire.Zxid(0)
	for _, n := range h.queues[dir] {
		if dir != path && n.Path != path {
			continue
		}
		if latest < n.Zxid && n.Created < event.Call {
			latest, gone = n.Zxid, nil
		}
		if latest < n.Ended && n.Deleted < event.Call {
			latest, gone = n.Ended, n
		}
	}
	return dir, gone
}

// look notes that a client reads. If that is where it was told of a release, it does so for that.
func (h *herd) look(read *history.Op) {
	r := h.told[read.Client]
	if r == nil || string(read.Path) != r.dir && string(read.Path.Parent()) != r.dir {
		return
	}
	delete(h.told, read.Client)
	if len(r.looked) == 0 {
		h.Examined(1)
	}
	if !slices.Contains(r.looked, read.Client) {
		r.looked = append(r.looked, read.Client)
	}
	h.Threat(Contended, 1)
	if len(r.looked) > h.most {
		h.Find(HerdRule, "many look at a release", outcome.Bug, []uint64{r.node.Deleted, read.Call},
			"the deletion of %s woke %d clients to read %s, the last of them %s at %s",
			wire.Path(r.node.Path), len(r.looked), r.dir, checkers.ClientName(read.Client), read.CallAt)
	}
}

// reads reports whether a call of the client is a read.
func reads(call string) bool {
	return slices.Contains([]string{"get", "getw", "exists", "existsw", "children", "childrenw"}, call)
}
