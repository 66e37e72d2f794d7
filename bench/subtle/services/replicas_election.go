package services

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/go-zookeeper/zk"
)

// election makes the owner of the oldest node in /candidates the controller.
type election struct {
	*instance
	seen map[string]node // by name; the owner of a sequential node never changes

	mu          sync.Mutex
	leading     bool
	disconnects int
}

func newElection(in *instance) *election { return &election{instance: in, seen: map[string]node{}} }

// stand keeps exactly one candidate, and returns its path if it is elected. Each write of the controller checks that node.
func (e *election) stand() (seat string, err error) {
	e.mu.Lock()
	disconnects := e.disconnects
	e.mu.Unlock()
	names, err := e.candidates()
	if err != nil {
		return "", err
	}
	prefix := fmt.Sprint(uint64(e.conn.SessionID()), "-")
	mine := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		if e.makes(sessionInName) {
			return !strings.HasPrefix(name, prefix)
		}
		return !e.owns(e.seen[name])
	})
	switch {
	case len(mine) == 0:
		return "", e.commit(createWith("/candidates/"+prefix, "", zk.FlagEphemeralSequential))
	case len(mine) > 1: // a create that was in doubt has committed late
		return "", e.commit(remove("/candidates/" + mine[1]))
	case mine[0] != names[0]:
		return "", nil
	}
	return "/candidates/" + mine[0], e.stepUp(e.seen[mine[0]].Czxid, disconnects)
}

// candidates returns their names, the oldest first.
func (e *election) candidates() ([]string, error) {
	names, err := e.children("/candidates")
	if err != nil {
		return nil, err
	}
	seen := map[string]node{}
	for _, name := range names {
		found := e.seen[name]
		if !found.exists {
			if found, err = e.get("/candidates/" + name); err != nil {
				return nil, err
			}
		}
		if !found.exists {
			return nil, errChanged
		}
		seen[name] = found
	}
	e.seen = seen
	slices.SortFunc(names, func(a, b string) int { return cmp.Compare(seen[a].Czxid, seen[b].Czxid) })
	return names, nil
}

// stepUp fails if the connection has broken since the candidates were read.
func (e *election) stepUp(token int64, disconnects int) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.disconnects != disconnects {
		return errChanged
	}
	if !e.leading {
		e.leading = true
		e.p.LeadingWith("/candidates", token)
	}
	return nil
}

func (e *election) stepDown() {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.disconnects++
	if e.leading {
		e.leading = false
		e.p.NotLeading("/candidates")
	}
}
