package apache

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// The steps of this file explain an election and a synchronization to the reader of a timeline. They come from the servers'
// logs, whose wording may differ between releases, so no verdict depends on them.

// vote is what an election compares, in this order.
type vote struct {
	epoch wire.Epoch
	zxid  wire.Zxid
}

func (v vote) String() string { return fmt.Sprintf("(epoch %d, zxid %s)", v.epoch, v.zxid) }

var (
	newElection  = regexp.MustCompile(`^New election\..* proposed zxid=(0x[0-9a-f]+)`)
	notification = regexp.MustCompile(`^Notification: .* n\.sid:(\d+), n\.state:\w+, n\.leader:(\d+),`)
	truncation   = regexp.MustCompile(`^Truncating log to get in sync with the leader (0x[0-9a-f]+)`)
)

// number parses what one of those expressions has matched.
func number(digits string) int64 {
	n, _ := strconv.ParseInt(digits, 0, 64)
	return n
}

func (o *Observer) followElection(s *server, message string) {
	if m := newElection.FindStringSubmatch(message); m != nil {
		s.vote.zxid = wire.Zxid(number(m[1]))
	} else if m := notification.FindStringSubmatch(message); m != nil && int(number(m[2])) == s.id {
		if voter := int(number(m[1])); voter != s.id && o.members.Votes(quorum.ID(voter)) && !slices.Contains(s.voters, voter) {
			s.voters = append(s.voters, voter)
		}
	}
}

func (o *Observer) describeElection(winner *server) {
	var beaten []string
	var stale string
	for _, id := range sorting.Sorted(slices.Values(winner.voters)) {
		v := o.servers[id-1].vote
		if beaten = append(beaten, fmt.Sprintf("server %d's %s", id, v)); v.zxid > winner.vote.zxid && v.epoch < winner.vote.epoch {
			stale = ", because the epoch is compared first"
		}
	}
	if len(beaten) > 0 {
		o.step(winner.id, wins, winner.vote.zxid, "wins the election: its vote %s beats %s%s", winner.vote, strings.Join(beaten, " and "), stale)
	}
}

// followSync reports what a follower does to its disk. It logs a truncation before it makes it, and its next state just
// after it has saved the epoch of NEWLEADER.
func (o *Observer) followSync(s *server, message string) {
	switch m := truncation.FindStringSubmatch(message); {
	case m != nil:
		o.describeTruncation(s, wire.Zxid(number(m[1])))
	case message == "Learner received NEWLEADER message":
		s.syncing = true
	case s.syncing && strings.HasPrefix(message, "Peer state changed"):
		s.syncing = false
		if disk := readDisk(s.disk); disk.epoch > s.vote.epoch && disk.last() < o.order.bases[disk.epoch] {
			o.diskStep(s.id, savesEpoch, disk, "saves currentEpoch %d, although its log still ends at %s", disk.epoch, disk.last())
		}
	}
}

func (o *Observer) describeTruncation(s *server, after wire.Zxid) {
	disk := readDisk(s.disk)
	removed := slices.DeleteFunc(slices.Clone(disk.logged), func(x tree.Txn) bool { return x.Zxid <= after })
	if len(removed) == 0 {
		return
	}
	x, name, kept := removed[0], truncates, ""
	if o.order.resolve(disk.snapshot) > after {
		name, kept = keepsSnapshot, fmt.Sprintf("; its snapshot at %s remains", disk.snapshot)
	} else if o.keepsFirst(disk.logged, after) {
		o.step(s.id, keepsRecord, after, "truncates its log after %s, but has that zxid only in a snapshot, so %s (%s) remains", after, x.Zxid, describe(x))
		return
	}
	o.step(s.id, name, after, "truncates its log after %s, which removes %s (%s)%s%s",
		after, x.Zxid, describe(x), andMore(len(removed)-1), kept)
}

func describe(x tree.Txn) string { return strings.TrimSpace(x.Op.String() + " " + string(x.Path)) }
