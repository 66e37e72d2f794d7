package defects

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// currentZK is the import path of go-zookeeper/zk.
const currentZK = "github.com/go-zookeeper/zk"

const (
	hexID = `[0-9a-f]{32}`
	uuid  = `[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`
)

// How the libraries name their nodes. For those of locks, the match ends with what one create call has in all its attempts.
var (
	kazooLockNode  = regexp.MustCompile(`^.*/` + hexID + `__r?lock__`)
	kazooGrantNode = regexp.MustCompile(`^.*/` + hexID + `(__r?lock__|$)`)
	kazooParty     = regexp.MustCompile(`/` + hexID + `$`)
	kazooItem      = regexp.MustCompile(`/entry-\d{3}-\d{10}$`)
	curatorNode    = regexp.MustCompile(`^.*/_c_` + uuid + `-`)
	curatorLatch   = regexp.MustCompile(`^.*/_c_` + uuid + `-latch-`)
	curatorLease   = regexp.MustCompile(`^.*/leases/_c_` + uuid + `-lease-`)
	curatorParty   = regexp.MustCompile(`/` + uuid + `$`)
	curatorItem    = regexp.MustCompile(`/(qn|queue)-[^/]*\d{10}$`)
	goNode         = regexp.MustCompile(`^.*/_c_` + hexID + `-`)
	goLockNode     = regexp.MustCompile(`^.*/_c_` + hexID + `-lock-`)
)

// IsOfKazoo reports whether a node is named like those of kazoo's locks, elections and semaphores.
func IsOfKazoo(node wire.Path) bool { return matches(kazooGrantNode, node) }

func matches(names *regexp.Regexp, p wire.Path) bool { return names.MatchString(string(p)) }

// directoryOf returns the directory that a request lists, or that has its node.
func directoryOf(op *history.Op) wire.Path {
	if held.IsListing(op) || op.Path == "" || op.Path == "/" {
		return op.Path
	}
	return op.Path.Parent()
}

// sentAfter returns the later requests of a request's process, up to the symptom.
func (s *symptom) sentAfter(op *history.Op) []*history.Op {
	return s.Requests(op.Client, op.Call, s.by)
}

// lastSent returns the last request of a process before the symptom that passes a test, or nil.
func (s *symptom) lastSent(client int, is func(*history.Op) bool) *history.Op {
	op := held.Last(s.Requests(client, 0, s.by), is)
	if op == nil || s.Died.Between(client, op.Call, s.by) {
		return nil
	}
	return op
}

func (s *symptom) reconnectsAfter(op *history.Op) bool {
	return slices.ContainsFunc(s.sentAfter(op), held.IsHandshake)
}

// createOf returns the request that created a node, or nil. One without a reply lacks the sequence number.
func (s *symptom) createOf(n *held.Node) *history.Op {
	requests := s.Requests(n.Client, 0, n.Created)
	answered := held.Last(requests, func(op *history.Op) bool {
		return held.IsCreate(op) && op.Status == history.OK && op.Path == n.Path && int64(op.Zxid) >= n.Born
	})
	if answered != nil {
		return answered
	}
	return held.Last(requests, func(op *history.Op) bool {
		return held.IsCreate(op) && !held.IsAnswered(op) && op.Session == n.Session && strings.HasPrefix(string(n.Path), string(op.Path))
	})
}

// deleteOf returns the last request by which the owner of a node tried to delete it, or nil.
func (s *symptom) deleteOf(n *held.Node) *history.Op {
	return held.Last(s.Requests(n.Client, n.Created, min(s.by, n.Deleted)), func(op *history.Op) bool {
		return held.IsDelete(op) && op.Path == n.Path
	})
}

func existsAt(n *held.Node, position uint64) bool {
	return n.Created <= position && position < n.Deleted
}

// lastChanges returns that of each node before the symptom, the latest first.
func (s *symptom) lastChanges() (all []*history.Fact) {
	seen := map[wire.Path]bool{}
	for _, t := range slices.Backward(s.Transactions()) {
		for _, c := range slices.Backward(t.Changes) {
			if t.Seq < s.by && !seen[c.Path] {
				seen[c.Path], all = true, append(all, c)
			}
		}
	}
	return all
}

// exists also knows persistent nodes.
func (s *symptom) exists(p wire.Path) bool {
	return slices.ContainsFunc(s.lastChanges(), func(c *history.Fact) bool { return c.Path == p && !c.Guest.Missing })
}

// usesLibrary reports whether a package of Go has dialed for a process. That of a program in another language is "".
func (s *symptom) usesLibrary(client int, importPath string) bool {
	return slices.ContainsFunc(s.Process(client).Dials, func(f *history.Fact) bool { return f.Guest.Library == importPath })
}
