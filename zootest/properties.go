package zootest

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Tree is the committed state of ZooKeeper, as a property sees it. It is read-only, and valid until the property returns.
//
//	Get(path string) Znode                           the node, which need not exist
//	Children(path string) []Znode                    sorted by name; a missing node has none
//	Glob(pattern string) []Znode                     the nodes that match, as in path.Match: "/workers/*/task-7"
//	Changes(pattern string) iter.Seq2[Znode, Znode]  the matching nodes that the last transaction wrote, before and after it
//	Author() int                                     the p.Index() of the process whose session made that transaction, or 0
type Tree = properties.Tree

// Znode is a node of a [Tree]. One that does not exist has only its path and its name.
//
//	Path() string
//	Name() string     the last element of the path
//	Exists() bool
//	Data() string
//	Stat() wire.Stat  Version, Czxid, Mzxid, NumChildren and so on
//	Owner() int       the p.Index() of the process that owns an ephemeral node, or 0
type Znode = properties.Znode

// Always adds an invariant: check must return nil after every committed transaction, with a multi as one. That includes the
// first ones, before the program has created all its nodes. A failure has the signature "always: NAME".
//
//	zootest.Always("a done task stays done", func(t *zootest.Tree) error {
//		for before, after := range t.Changes("/tasks/*") {
//			if before.Data() == "done" && after.Data() != "done" {
//				return fmt.Errorf("%s is %q again", after.Name(), after.Data())
//			}
//		}
//		return nil
//	})
//
// Check must depend on the tree alone: it runs on the recorded history, and again only when something that it read has changed.
// See docs/properties.md.
func Always(name string, check func(t *Tree) error) Option {
	return addProperty(properties.New(recorded.Always, name, check))
}

// Eventually adds a property that must come to hold after the faults, within World.Settle, and stay so. All programs keep
// running until that is decided, so a property such as "all tasks are done" needs a load that ends. Check is as in [Always].
// A failure has the signature "eventually: NAME".
//
// A program states its own conditions with p.Eventually, and deadlines with p.Within and p.Happened.
func Eventually(name string, check func(t *Tree) error) Option {
	return addProperty(properties.New(recorded.Eventually, name, check))
}

func addProperty(p properties.Property) Option {
	noteIfDropped(p)
	return func(h *goTest) {
		h.t.Helper()
		all := &h.scenario.Properties
		if p.Name == "" || p.Check == nil {
			h.t.Fatalf("zootest: %s %q: a property needs a name and a function", p.Kind, p.Name)
		}
		if slices.ContainsFunc(*all, func(other properties.Property) bool { return other.Name == p.Name }) {
			h.t.Fatalf("zootest: two properties have the name %q", p.Name)
		}
		*all = append(slices.Clip(*all), p)
	}
}

// mayNameProperty reports whether the beginning of a pattern can be a property's name. Those that programs state are not known
// before the first run, but no rule has a blank. A bracket is more likely a misspelled class.
func (h *goTest) mayNameProperty(text string) bool {
	if strings.Contains(text, " ") && !strings.Contains(text, " [") {
		return true
	}
	return slices.ContainsFunc(h.scenario.Properties, func(p properties.Property) bool { return p.Name == text })
}
