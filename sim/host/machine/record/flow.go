package record

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Flow is a declaration about a barrier or a queue. Its kind says which fields it uses.
type Flow struct {
	Kind    history.FactKind
	Name    string
	Parties int
	Item    string
}

func (d Flow) apply(r *Recorder) {
	// The next Retract withdraws this declaration, so it must not be dropped as a repetition.
	if key := string(nodePath(d.Name)); r.declared[key].Kind == history.Retracted {
		delete(r.declared, key)
	}
	detail := &history.Guest{Parties: d.Parties, Data: history.Abridge([]byte(d.Item))}
	Fact{Kind: d.Kind, Path: wire.Path(d.Name), Guest: detail}.apply(r)
}
