package reports

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// How many events of a custom service a timeline shows.
const (
	lastServiceRequests = 8
	lastServiceActions  = 8 // compactions, canceled watches and ended leases
)

// serviceText describes what a custom service did. The subject of a request is its client.
func serviceText(f *history.Fact) string {
	s, owner := f.Service, "a "
	if f.Client != 0 {
		owner = ClientName(f.Client) + "'s "
	}
	var text string
	switch s.Kind {
	case history.RequestServed:
		text = "sends " + name(s.Name) + keyOf(f)
		if s.Revision != 0 {
			text += fmt.Sprintf(" (revision %d)", s.Revision)
		}
	case history.ServerStep:
		return s.Detail
	case history.Compacted:
		text = fmt.Sprintf("compacts its history up to revision %d", s.Revision)
	case history.WatchCanceled:
		text = "cancels " + owner + "watch"
		if f.Path != "" {
			text += " on" + keyOf(f)
		}
	case history.KeyQueued:
		text = fmt.Sprintf("queues %skey%s (revision %d)", owner, keyOf(f), s.Revision)
	case history.KeyFirst:
		text = fmt.Sprintf("replies that no key is before %skey%s (revision %d)", owner, keyOf(f), s.Revision)
	case history.KeyGone:
		text = fmt.Sprintf("no longer has %skey%s (revision %d)", owner, keyOf(f), s.Revision)
	case history.LeaseExpired:
		text = fmt.Sprintf("expires %slease %x", owner, s.Lease)
	case history.LeaseRevoked:
		text = fmt.Sprintf("revokes %slease %x", owner, s.Lease)
	default:
		text = "reports " + name(string(s.Kind)) + keyOf(f)
	}
	if text = noted(text, s.Detail); s.Error != "" {
		text += ", which fails (" + output.Abridge(s.Error) + ")"
	}
	return text
}

func keyOf(f *history.Fact) string {
	if f.Path == "" {
		return ""
	}
	return " " + name(string(f.Path))
}

// serviceSubject returns who acts in an event of a custom service, or in a change of one of its keys. Fact.Client is
// only the owner of a key, and may have had no part in the change.
func serviceSubject(f *history.Fact) (actor.Actor, string) {
	client := 0
	switch s := f.Service; {
	case s == nil || s.Kind != history.RequestServed:
	case f.Kind == history.NodeChanged:
		client = s.By
	default:
		if client = f.Client; client == 0 {
			return actor.Actor{}, "an operator"
		}
	}
	switch {
	case client != 0:
		return actor.Process(client), ClientName(client)
	case f.Server > 0:
		return actor.ServerNumber(f.Server), actor.ServerNumber(f.Server).String()
	}
	return actor.Actor{Kind: actor.Service}, "the service"
}

// isOfService reports whether a custom service has reported a fact.
func isOfService(f *history.Fact) bool {
	return f.Service != nil || f.Kind == history.NodeChanged && f.Server == 0
}

// changeCause says why a key of a custom service changed, or whose it is, unless its owner asked for the change.
func changeCause(f *history.Fact) string {
	s := cmp.Or(f.Service, &history.ServiceEvent{})
	owner := "its"
	if f.Client != 0 {
		owner = ClientName(f.Client) + "'s"
	}
	switch {
	case s.Kind == history.LeaseExpired:
		return ", because " + owner + " lease expired"
	case s.Kind == history.LeaseRevoked:
		return ", because " + owner + " lease was revoked"
	case f.Client != 0 && f.Client != s.By:
		return " (owned by " + ClientName(f.Client) + ")"
	}
	return ""
}

// serviceContext returns the last requests of the clients concerned, and the last things that the service did to them
// or to everyone.
func (n *narrator) serviceContext() (events []event) {
	var requests, actions []repeated
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		concerns := f.Client == 0 || len(n.clients) == 0 || n.clients[0] || n.clients[f.Client]
		switch {
		case f.Kind != history.ServiceActed || f.Service == nil || f.Seq > n.to || !concerns:
		case f.Service.Kind == history.RequestServed:
			requests = addOrCount(requests, f)
		default:
			actions = addOrCount(actions, f)
		}
	}
	show := func(all []repeated, of rank) {
		for _, r := range all {
			e := event{pos: r.Seq, rank: of, Step: n.words.factStep(r.Fact)}
			e.Remark = moreLikeIt(r.more)
			events = append(events, e)
		}
	}
	show(tail(requests, lastServiceRequests), context)
	show(lastOfEachKind(actions), decisive)
	return events
}

// repeated is the first event of a retry loop, and the number of those that followed.
type repeated struct {
	*history.Fact
	more int
}

// addOrCount counts a request that repeats the one before it, and the cancellation of a watch that repeats any earlier one.
func addOrCount(all []repeated, f *history.Fact) []repeated {
	from := max(len(all)-1, 0)
	switch f.Service.Kind {
	case history.RequestServed:
	case history.WatchCanceled:
		from = 0
	default:
		return append(all, repeated{Fact: f})
	}
	i := slices.IndexFunc(all[from:], func(r repeated) bool {
		a, b := r.Service, f.Service
		return r.Client == f.Client && r.Path == f.Path && a.Kind == b.Kind && a.Name == b.Name && a.Error == b.Error && (a.Kind == history.RequestServed || a.Detail == b.Detail)
	})
	if i < 0 {
		return append(all, repeated{Fact: f})
	}
	all[from+i].more++
	return all
}

// lastOfEachKind keeps frequent events, such as compactions, from crowding out rare ones.
func lastOfEachKind(actions []repeated) (kept []repeated) {
	seen := map[history.ServiceEventKind]int{}
	for _, f := range slices.Backward(actions) {
		if seen[f.Service.Kind]++; seen[f.Service.Kind] <= 3 && len(kept) < lastServiceActions {
			kept = append(kept, f)
		}
	}
	return kept
}
