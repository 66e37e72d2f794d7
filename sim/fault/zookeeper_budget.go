package fault

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Budget judges whether damage to what servers have synced stays inside what the protocol
// promises to survive: whether afterwards every transaction that is, or may yet be,
// committed is durable on a majority of the voters without the damaged ones. That a quorum
// and a good copy remain is not enough:
//
//  1. T is logged on servers 1 and 2, and committed; server 3 lags behind.
//  2. Server 1 is wiped.
//  3. Servers 1 and 3 are a quorum. They elect a leader that lacks T, and T is lost.
//
// The same holds for what a server has promised about epochs: a wiped voter may help to
// elect a second leader of an epoch that it has accepted already.
//
// Where members change, that must hold for the configuration in force, and for each one that is
// proposed and may yet come into force. Of one that is over, a majority must know without the
// damaged ones that it is: the others are voters of it again, and could agree on a leader.
//
// It knows only what servers report, and discounts what was damaged before. A service that
// reports nothing gets no damage at all.
type Budget struct {
	servers   []voter  // of server i at i-1
	configs   []config // ascending
	inForce   int      // of configs
	committed wire.Zxid
	stalls    int // stages that are stalled now, anywhere
}

// voter is what is known of one server's disk.
type voter struct {
	logged     wire.Zxid  // durable
	promising  wire.Epoch // durable, or on its way to the disk
	promised   wire.Epoch // durable
	adopted    wire.Epoch // durable
	config     wire.Zxid  // version of the configuration that is durable as the one in force
	rotten     bool       // whatever else it reports
	unreported bool       // it may have acknowledged more than all this
}

// config is who votes from a transaction on.
type config struct {
	version wire.Zxid
	voters  []int
	came    bool // into force
}

func (c *config) votes(server int) bool { return slices.Contains(c.voters, server) }

func (c *config) anyOf(servers []int) bool { return slices.ContainsFunc(servers, c.votes) }

// NewBudget returns the budget of an ensemble of which nothing is known yet. Of its servers
// the first ones vote, to begin with: nobody counts on the disks of the others.
func NewBudget(servers, voters int) *Budget {
	first := config{came: true}
	for i := range voters {
		first.voters = append(first.voters, i+1)
	}
	return &Budget{servers: make([]voter, servers), configs: []config{first}}
}

// See takes in what a server reports. One that a deploy has added since has no part in the budget.
func (b *Budget) See(server int, f history.Fact) {
	if server > len(b.servers) {
		return
	}
	v := &b.servers[server-1]
	switch f.Kind {
	case history.Logged:
		v.logged = f.Zxid
		v.unreported = v.unreported && f.Zxid.Epoch() < v.promising // or it can have no later transaction, nor epoch
	case history.Promising:
		v.promising = f.Epoch
	case history.Promised:
		v.promised = f.Epoch
	case history.Adopted:
		v.adopted = f.Epoch
	case history.Committed:
		b.committed = max(b.committed, f.Zxid)
	case history.ConfigKept:
		v.config = f.Zxid
	case history.Reconfiguring:
		b.config(&f)
	case history.Configured:
		i := b.config(&f)
		b.configs[i].came = true
		b.inForce = max(b.inForce, i)
	}
}

// config returns the place of a configuration among all that were ever proposed.
func (b *Budget) config(f *history.Fact) int {
	i, known := slices.BinarySearchFunc(b.configs, f.Zxid, func(c config, v wire.Zxid) int { return cmp.Compare(c.version, v) })
	if !known {
		voters, _ := f.Members()
		b.configs = slices.Insert(b.configs, i, config{version: f.Zxid, voters: voters})
		if i <= b.inForce {
			b.inForce++
		}
	}
	return i
}

// Stalled counts stages that do not run. While there is one, reports may be late.
func (b *Budget) Stalled(by int) { b.stalls += by }

// Unreported tells that a server has ended while a stage of it was stalled, and so with reports that will never
// come: (1) it syncs T and acknowledges it; (2) it is wiped, since nobody seems to have T; (3) the leader
// syncs T as well, and commits what it alone has.
func (b *Budget) Unreported(server int) { b.servers[server-1].unreported = true }

// Damaged forgets what was known of a server's disk, which is empty now. What it logs from
// here on counts.
func (b *Budget) Damaged(server int) { b.servers[server-1] = voter{} }

// Rotten writes a disk off: the rot may lie where the next start does not read, and show
// when the disk is needed. Only an empty one counts again.
func (b *Budget) Rotten(server int) { b.servers[server-1] = voter{rotten: true} }

// Refusal says why these servers must not be damaged now; it is empty if they may be.
func (b *Budget) Refusal(servers []int) string {
	damaged := slices.ContainsFunc(b.configs, func(c config) bool { return c.anyOf(servers) })
	switch {
	case len(servers) > 0 && !damaged:
		return ""
	case b.stalls > 0:
		return "a stage is stalled, and what the servers report may be late"
	case slices.ContainsFunc(servers, func(id int) bool { return b.servers[id-1].unreported }):
		return "it has ended while a stage was stalled, and may have acknowledged what it never reported"
	}
	for i := range b.configs {
		c := &b.configs[i]
		why := ""
		switch {
		case i >= b.inForce:
			why = b.lost(c, servers)
		case c.came:
			why = b.forgotten(c, b.after(i), servers)
		}
		if why != "" {
			return why
		}
	}
	return ""
}

// after is the version of the configuration that came into force behind one.
func (b *Budget) after(i int) wire.Zxid {
	for i++; !b.configs[i].came; i++ {
	}
	return b.configs[i].version
}

// lost judges a configuration that counts, or may come to count.
func (b *Budget) lost(c *config, servers []int) string {
	if len(servers) > 0 && !c.anyOf(servers) {
		return ""
	}
	last, epoch := b.committed, wire.Epoch(1) // nobody has promised epoch 0
	var adopted wire.Epoch
	for _, id := range c.voters {
		last = max(last, b.servers[id-1].logged) // it may be committed before anybody says so
		if slices.Contains(servers, id) {
			epoch = max(epoch, b.servers[id-1].promising)
			adopted = max(adopted, b.servers[id-1].adopted)
		}
	}
	good := b.count(c, servers, func(v voter) bool { return v.holds(last, epoch) && v.standsIn(adopted) })
	if quorum := len(c.voters)/2 + 1; good < quorum {
		return fmt.Sprintf("without it only %d of %d voters report that all of %v and epoch %d is durable, and a majority is %d",
			good, len(c.voters), last, epoch, quorum)
	}
	return ""
}

// forgotten judges a configuration that is over.
func (b *Budget) forgotten(c *config, next wire.Zxid, servers []int) string {
	if !c.anyOf(servers) {
		return ""
	}
	good := b.count(c, servers, func(v voter) bool { return !v.rotten && max(v.config, v.logged) >= next })
	if quorum := len(c.voters)/2 + 1; good < quorum {
		return fmt.Sprintf("without it only %d of %d voters of the configuration %v report that another one has come, and a majority is %d",
			good, len(c.voters), c.version, quorum)
	}
	return ""
}

// count is how many voters are good without some.
func (b *Budget) count(c *config, without []int, good func(voter) bool) (n int) {
	for _, id := range c.voters {
		if !slices.Contains(without, id) && good(b.servers[id-1]) {
			n++
		}
	}
	return n
}

// holds reports whether the history up to last is on this disk, as one that an election
// would prefer, and a promise not to go back behind the epoch.
func (v voter) holds(last wire.Zxid, epoch wire.Epoch) bool {
	return !v.rotten && v.logged >= last && v.adopted >= last.Epoch() && v.promised >= epoch
}

// standsIn reports whether this voter defends a history in an election as well as one that has adopted it in an
// epoch. It does unless there is an epoch between the two. Of five voters:
//
//  1. A and B have logged T in epoch 1. E adopts epoch 2 without T, and is cut off.
//  2. A, C and D adopt epoch 3 with T, which commits it. B has only promised 3.
//  3. C is wiped. B, C and E elect; epoch 2 beats the log of B, and T is lost.
func (v voter) standsIn(adopted wire.Epoch) bool { return v.adopted+1 >= adopted }
