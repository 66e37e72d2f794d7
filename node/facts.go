package node

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/wire"
)

// fact reports that the server has taken the role.
func (r Role) fact() history.Fact {
	return history.Fact{Kind: history.Role, Role: history.ServerRole(r.String()), Note: r.String()}
}

func configFact(kind history.FactKind, c *quorum.Config) history.Fact {
	members := &history.Hosts{Servers: serverNumbers(c.Voters()), Observers: serverNumbers(c.Observers())}
	for _, m := range c.Members() {
		if m.Role == quorum.Participant && m.Group != 0 {
			members.Weights = append(members.Weights, history.Weight{Server: int(m.ID), Group: m.Group, Weight: m.Weight})
		}
	}
	return history.Fact{Kind: kind, Zxid: c.Version, Hosts: members, Note: c.Who()}
}

// promiseFact reports that the server accepts an epoch. heard is nil unless it chose the epoch itself.
func promiseFact(epoch wire.Epoch, heard []ID) history.Fact {
	f := history.Fact{Kind: history.Promising, Epoch: epoch}
	if heard != nil {
		f.Hosts, f.Note = &history.Hosts{Servers: serverNumbers(heard)}, "having heard "+quorum.List(heard)
	}
	return f
}

func serverNumbers(ids []ID) (numbers []int) {
	for _, id := range ids {
		numbers = append(numbers, int(id))
	}
	return numbers
}
