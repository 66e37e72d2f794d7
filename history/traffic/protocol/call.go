package protocol

import (
	"cmp"
	"net/netip"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/net/capture"
)

// Call is a request with its reply. Without a decoder it is one write, with the next one if that goes the other way.
type Call struct {
	From, To capture.Host
	Stream   uint32
	Request  Message
	Reply    *Message // nil if there is none
	// OneWay says that no reply is known to be due: nothing ever went the other way, or the sender did not wait.
	OneWay bool
	// Closed is when the sender learned that the peer had ended the connection, or clock.Never.
	Closed  clock.Instant
	Decoded bool
	Meaning
}

// Message is a request or a reply.
type Message struct {
	Text          string        // one line of bounded length
	Sent, Arrived clock.Instant // of its last byte; Arrived may be clock.Never
	Began         clock.Instant // when its first byte arrived, likewise
	Binary        []byte        // its bytes, if they are neither decoded nor text
	Bytes         []byte        // its bytes, if they are decoded. They may have passwords, so they are never shown
}

// Meaning is what a decoder knows of a call.
type Meaning struct {
	Effect  Effect
	Objects []Object
	Failed  bool // the reply has an error; of HTTP, one of the server
	Ping    bool // it is Redis's PING, which is Routine but no part of a login
	Answer  Answer
	// Replaces says that a write of Redis can remove values from its keys without naming them.
	Replaces bool
}

// Answer is what a reply says about its request as a whole.
type Answer uint8

// The answers.
const (
	NoAnswer Answer = iota // the reply is missing or incomplete, or says that only a part has succeeded
	Accepted
	Pending    // it has succeeded within a transaction that is still open
	RolledBack // it has ended a transaction without a commit, and without an error of its own
	Refused    // an error, or a redirect that asks for the request again
	Conflict   // an error that an earlier attempt of the same write can cause, such as a duplicate key
)

// Effect is what a call does to the server's data. A call with several has the greatest.
type Effect uint8

// The effects.
const (
	Unknown Effect = iota
	Routine        // a login, a ping, a setting or the plain start of a transaction
	Control        // it ends a transaction, or sets its isolation level
	Reads
	Writes
)

// Object is a key, the path of a URL or a table. Of a table it may be only the rows in which a column has a value.
type Object struct{ Name, Column, Value string }

// Overlaps reports whether two objects may have data in common.
func (o Object) Overlaps(p Object) bool {
	return o.Name == p.Name && (o.Column != p.Column || o.Value == p.Value)
}

// exchange is a call as a decoder finds it.
type exchange struct {
	request, reply string
	// The offsets after the request and the reply. That of a reply which is missing or incomplete is 0.
	requestEnd, replyEnd int
	oneWay               bool // the protocol has no reply to it
	rollsBack            bool // its last statement is ROLLBACK
	Meaning
}

// A decoder gets all that the dialer and the listener of a connection sent. It returns the exchanges that it understands
// from the start on, so none for another protocol.
type decoder func(requests, replies []byte) []exchange

var decoders = []decoder{decodeHTTP, decodePostgres, decodeMySQL, decodeRedis}

// Calls returns the calls on all TCP connections between known hosts, in the order in which they were sent.
func Calls(c *capture.Capture) (all []*Call) {
	for _, s := range knownStreams(c) {
		all = append(all, s.decoded()...)
		all = append(all, s.undecoded()...)
	}
	return bySending(all)
}

func knownStreams(c *capture.Capture) []*stream {
	hosts := map[netip.Addr]capture.Host{}
	for _, h := range c.Hosts {
		hosts[h.Addr] = h
	}
	return slices.DeleteFunc(streams(c, hosts), func(s *stream) bool { return !s.dialer.host.Addr.IsValid() || !s.listener.host.Addr.IsValid() })
}

func bySending(all []*Call) []*Call {
	sorting.Stable(all, func(a, b *Call) int { return cmp.Compare(a.Request.Sent, b.Request.Sent) })
	return all
}
