package gozookeeper

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

// Issue 90: when a session has expired, the connection goes on with a new one, and says so on its channel of events only. Ephemeral nodes are
// gone, and every call works.
func TestAMemberDisappears(t *testing.T) {
	stays := zootest.Promise{ID: "MEMBER-stays", Quote: "An ephemeral node lives as long as the connection on which it was made.", Class: outcome.Limitation}
	hunt(t, 1, func(p *zootest.Process) {
		conn := connect(p)
		defer conn.Close()
		for {
			if _, err := conn.Create("/member", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err == nil || !p.Running() {
				break
			}
		}
		for ; p.Running(); time.Sleep(500 * time.Millisecond) {
			there, _, err := conn.Exists("/member")
			switch {
			case err != nil:
			case there:
				stays.Looked(p, "")
			default:
				stays.Looked(p, "the connection works, and the ephemeral node that was made on it is gone")
				return
			}
		}
	}, "MEMBER-stays: seen by a program", zootest.Judge(stays.Checker()))
}

// waitsForDead is how it shows that the library waits for a server that is gone.
const waitsForDead = "program-stuck: waits in zk.(*Conn).request"

// A server takes the connection, and dies before it answers. The library waits for that answer ten times as long as for any other, far beyond the
// end of the session, while two servers are there that would answer.
func TestAClientWaitsForADeadServer(t *testing.T) {
	hunt(t, 1, func(p *zootest.Process) {
		conn := connect(p)
		defer conn.Close()
		for ; p.Running(); time.Sleep(20 * time.Millisecond) {
			p.Acquired(0) // each call is a turn, of which there is to be another one
			conn.Exists("/")
			p.Released()
		}
	}, waitsForDead)
}

// After an expiry the library forgets how much it has seen. That one then reads something older is what one would expect, and does not
// happen: README.md says why.
func TestNobodyGoesBackInTime(t *testing.T) {
	slowtest.ShortSeeds(t)
	if testing.Short() {
		t.Skip("a few runs refute nothing")
	}
	forward := zootest.Promise{ID: "READ-forward", Quote: "Who has read a version reads no older one on the same connection.", Class: outcome.Bug}
	zootest.Hunt(t, world(3), func(p *zootest.Process) {
		conn := connect(p)
		defer conn.Close()
		last := int32(0)
		for ; p.Running(); time.Sleep(20 * time.Millisecond) {
			if p.Name() == "client A" {
				if _, err := conn.Set("/clock", []byte("tick"), -1); errors.Is(err, zk.ErrNoNode) {
					conn.Create("/clock", nil, 0, zk.WorldACL(zk.PermAll)) // if this is lost, the next turn tries again
				}
				continue
			}
			_, stat, err := conn.Get("/clock")
			if err != nil {
				continue
			}
			wrong := ""
			if stat.Version < last {
				wrong = fmt.Sprintf("it has read version %d, and reads version %d now", last, stat.Version)
			}
			forward.Looked(p, wrong)
			last = stat.Version
		}
	}, zootest.Judge(forward.Checker()), zootest.Seeds(40),
		zootest.Accept(waitsForDead, "TestAClientWaitsForADeadServer is about that"))
}
