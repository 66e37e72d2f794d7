package linear

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// chapter is what clients say of something; found is the shape of what is wrong with it, or empty.
type chapter struct {
	judge checkers.Checker
	name  string
	log   func(s *story)
	found string
}

var chapters = []chapter{
	{Lock(), "one after the other", func(s *story) {
		s.did(acquire(1, 1), release(1), acquire(2, 2), release(2))
	}, ""},
	{Lock(), "who is told late had it before", func(s *story) {
		late := s.asks(acquire(1, 1))
		s.expires(1)
		s.did(acquire(2, 2))
		s.told(late, history.OK)
	}, ""},
	{Lock(), "two at one time", func(s *story) { s.did(acquire(1, 1), acquire(2, 2)) }, "acquire"},
	{Lock(), "an older token", func(s *story) { s.did(acquire(1, 2), release(1), acquire(2, 1)) }, "acquire"},
	{Lock(), "it is taken from who has it", func(s *story) {
		s.did(acquire(1, 1), recipe(3, "evict", 0, 0), acquire(2, 2), release(1))
	}, ""},

	{Lock(), "the end of a session frees nothing that it is granted behind it", endsOnce, "acquire"},
	{Semaphore(1), "nor a permit", endsOnce, "acquire"},
	{Lock(), "given back twice, and nobody has taken it", func(s *story) {
		s.did(acquire(1, 1), recipe(3, "look", 0, 0), release(1), release(1))
	}, "release"},
	{Lock(), "given back again when nobody had said that it was", func(s *story) {
		s.did(acquire(1, 1))
		s.unsure(release(1))
		s.did(acquire(2, 2), release(1))
	}, ""},
	{Lock(), "and a third time", func(s *story) {
		s.did(acquire(1, 1))
		s.unsure(release(1))
		s.did(release(1), acquire(2, 2), release(1))
	}, ""},
	{Lock(), "given back before its session expires", func(s *story) {
		s.did(acquire(1, 1), release(1), acquire(2, 2), history.Op{Kind: history.Event, Client: 1, Name: "session expired", Session: sessionOf(1)})
	}, ""},
	{Lock(), "a program only logs that it has", func(s *story) {
		s.did(acquire(1, 1), history.Op{Kind: history.Note, Client: 1, Name: "session expired", Session: sessionOf(1)}, release(1), acquire(2, 2))
	}, ""},
	{Lock(), "what has no token, or no session, is no grant that the model knows", func(s *story) {
		s.did(acquire(1, 1), acquire(1, 0), history.Op{Kind: history.Acquire, Client: 2, Name: "/it", Token: 2})
	}, ""},
	{Lock(), "who was refused has nothing to give back", func(s *story) {
		s.did(acquire(2, 2))
		s.told(s.asks(acquire(1, 3)), history.Fail)
		s.did(release(1))
	}, ""},
	{Lock(), "nor has who does not know what it was granted", func(s *story) { s.did(acquire(1, 1), release(1), acquire(1, 0), release(1)) }, ""},
	{Lock(), "taken from nobody", func(s *story) { s.did(recipe(3, "evict", 0, 0), acquire(1, 1)) }, ""},

	{HandedLock(), "who stands still is told late of what it was handed", func(s *story) { s.hands(true) }, ""},
	{HandedLock(), "it is handed to another who has it still", func(s *story) { s.hands(false) }, "acquire"},
	{Lock(), "who asks is granted nothing before that", func(s *story) { s.hands(true) }, "acquire"},

	{Reentrant(), "released as often as it was acquired", func(s *story) {
		s.did(acquire(1, 1), acquire(1, 1), release(1), release(1), acquire(2, 2))
	}, ""},
	{Reentrant(), "the inner one is not written down", func(s *story) {
		s.did(acquire(1, 1), acquire(1, 0), release(1), acquire(2, 2))
	}, ""},
	{Reentrant(), "released too rarely", func(s *story) {
		s.did(acquire(1, 1), acquire(1, 1), release(1), acquire(2, 2))
	}, "acquire"},
	{Reentrant(), "again by who does not have it any more", func(s *story) {
		again := acquire(1, 0)
		s.did(acquire(1, 1))
		letGo := s.asks(release(2)) // of nothing: it had none
		s.told(letGo, history.OK)
		s.did(acquire(2, 2), again)
	}, "acquire"},

	{Reentrant(), "again by who does not know yet that its session has ended", func(s *story) {
		s.did(acquire(1, 1))
		s.expires(1)
		s.did(acquire(2, 2), acquire(1, 0))
	}, ""},

	{ReadWrite(), "readers together, and a writer that reads on", func(s *story) {
		s.did(reads(1, 1), reads(2, 2), release(1), release(2), acquire(3, 3), reads(3, 3), reads(1, 4))
	}, ""},
	{ReadWrite(), "a writer beside a reader", func(s *story) { s.did(reads(1, 1), acquire(2, 2)) }, "acquire"},
	{ReadWrite(), "a reader beside a writer", func(s *story) { s.did(acquire(1, 1), reads(2, 2)) }, "acquire"},

	{Semaphore(2), "two permits", func(s *story) { s.did(acquire(1, 1), acquire(2, 2), release(1), acquire(3, 3)) }, ""},
	{ReadWrite(), "a writer has let go, and reads on", func(s *story) { s.did(acquire(3, 3), release(3), reads(3, 3)) }, "acquire"},

	{Semaphore(2), "nobody takes one away", func(s *story) { s.did(acquire(1, 1), recipe(3, "evict", 0, 0), release(1)) }, ""},
	{Semaphore(2), "one permit twice", func(s *story) { s.did(acquire(1, 1), acquire(1, 1)) }, "acquire"},
	{Semaphore(2), "somebody else's permit", func(s *story) { s.did(acquire(1, 1), release(1), acquire(2, 1)) }, "acquire"},
	{Semaphore(2), "three of two", func(s *story) { s.did(acquire(1, 1), acquire(2, 2), acquire(3, 3)) }, "acquire"},

	{Election(), "leaders hand on what they count, and somebody saw one that was never told", func(s *story) {
		s.did(acquire(1, 1), tokened(recipe(1, "count", 1, 0), 1), tokened(recipe(3, "who leads", 0, 0), 1), release(1),
			recipe(3, "who leads", 0, 0), tokened(recipe(3, "who leads", 0, 0), 2), acquire(2, 3), tokened(recipe(2, "count", 2, 0), 3))
	}, ""},
	{Election(), "somebody saw one that was never told, and then nobody", func(s *story) {
		s.did(tokened(recipe(3, "who leads", 0, 0), 2), recipe(3, "who leads", 0, 0))
	}, ""},
	{Election(), "who has let go leads no more", func(s *story) { s.did(acquire(1, 1), release(1), tokened(recipe(3, "who leads", 0, 0), 1)) }, "who leads"},
	{Election(), "who asks is told of a former leader", func(s *story) {
		s.did(acquire(1, 1), release(1), acquire(2, 2), tokened(recipe(3, "who leads", 0, 0), 1))
	}, "who leads"},
	{Election(), "a client is told that its session has expired, and that lives on for a while", func(s *story) {
		s.did(acquire(1, 1), history.Op{Kind: history.Event, Client: 1, Name: "session expired", Session: sessionOf(1)}, release(1), tokened(recipe(3, "who leads", 0, 0), 1))
		s.expires(1)
		s.did(acquire(2, 2))
	}, ""},
	{Election(), "somebody is seen to lead before it has asked", func(s *story) {
		s.did(tokened(recipe(3, "who leads", 0, 0), 1), acquire(1, 1))
	}, "who leads"},
	{Election(), "a count is lost", func(s *story) {
		s.did(acquire(1, 1), tokened(recipe(1, "count", 1, 0), 1), release(1), acquire(2, 2), tokened(recipe(2, "count", 1, 0), 2))
	}, "count"},

	{Election(), "a leader dies while it counts, and its count stays", func(s *story) { s.countsAndDies(2) }, ""},
	{Election(), "a count is made behind that of who leads since", func(s *story) { s.countsAndDies(1, 3) }, "count"},

	{Barrier(), "passed while it is opened", func(s *story) {
		s.did(recipe(1, "shut", 0, 0))
		s.together(recipe(1, "open", 0, 0), recipe(2, "pass", 0, 0))
	}, ""},
	{Barrier(), "who is disconnected opens it twice", func(s *story) { opened(s, true) }, ""},
	{Barrier(), "nobody opens it twice without a reason", func(s *story) { opened(s, false) }, "pass"},
	{Barrier(), "passed shut", func(s *story) { s.did(recipe(1, "shut", 0, 0), recipe(2, "pass", 0, 0)) }, "pass"},

	{DoubleBarrier(), "all begin and end together", func(s *story) {
		s.together(recipe(1, "enter", 0, 2), recipe(2, "enter", 0, 2))
		s.together(recipe(1, "leave", 0, 2), recipe(2, "leave", 0, 2))
	}, ""},
	{DoubleBarrier(), "who has lost its session is not waited for", func(s *story) {
		lost := recipe(2, "enter", 0, 2)
		lost.Session = sessionOf(2)
		s.together(recipe(1, "enter", 0, 2), lost)
		s.expires(2)
		s.did(recipe(1, "leave", 0, 2))
	}, ""},
	{DoubleBarrier(), "begun too early", func(s *story) { s.did(recipe(1, "enter", 0, 2), recipe(2, "enter", 0, 2)) }, "pass"},
	{DoubleBarrier(), "left while somebody is inside", func(s *story) {
		s.together(recipe(1, "enter", 0, 2), recipe(2, "enter", 0, 2))
		s.did(recipe(1, "leave", 0, 2), recipe(2, "leave", 0, 2))
	}, "be gone"},

	{Counter(), "an addition of unknown outcome was made", func(s *story) {
		s.unsure(recipe(1, "add", 5, 0))
		s.did(recipe(2, "add", 2, 2), recipe(2, "sum", 7, 0))
	}, ""},
	{Counter(), "an addition is lost", func(s *story) { s.together(recipe(1, "add", 5, 5), recipe(2, "add", 2, 2)) }, "add"},

	{Sequencer(), "growing, with gaps", func(s *story) { s.did(recipe(1, "next", -3, 0), recipe(2, "next", 8, 0)) }, ""},
	{Sequencer(), "nobody was told the last one", func(s *story) {
		s.did(recipe(1, "next", 5, 0))
		s.unsure(recipe(2, "next", 0, 0))
	}, ""},
	{Sequencer(), "given twice", func(s *story) { s.together(recipe(1, "next", 3, 0), recipe(2, "next", 3, 0)) }, "next"},
	{Sequencer(), "smaller than before", func(s *story) { s.did(recipe(1, "next", 3, 0), recipe(2, "next", 2, 0)) }, "next"},

	{Value(), "replaced by one of two", func(s *story) {
		s.did(tokened(recipe(1, "get", 0, 0), 4), tokened(recipe(1, "set", 9, 0), 4), tokened(recipe(2, "get", 9, 0), 5))
	}, ""},
	{Value(), "replaced, and still the same edition", func(s *story) {
		s.did(tokened(recipe(1, "get", 0, 0), 4), tokened(recipe(1, "set", 9, 0), 4), tokened(recipe(2, "get", 9, 0), 4))
	}, "get"},
	{Value(), "replaced by both", func(s *story) {
		s.did(tokened(recipe(1, "get", 0, 0), 4))
		s.together(tokened(recipe(1, "set", 8, 0), 4), tokened(recipe(2, "set", 9, 0), 4))
	}, "set"},

	{Rendezvous(), "filled in, and told", func(s *story) { s.did(recipe(1, "fill", 5, 0), recipe(2, "meet", 5, 0)) }, ""},
	{Rendezvous(), "filled in twice", func(s *story) { s.did(recipe(1, "fill", 5, 0), recipe(2, "fill", 6, 0)) }, "fill"},

	{Rendezvous(), "who is cut off is told that it is over, and was met before", func(s *story) { fillsLate(s, true) }, ""},
	{Rendezvous(), "who was told that it is over has filled in nothing", func(s *story) { fillsLate(s, false) }, "meet"},

	{Config(), "a reader is behind, but does not go back", func(s *story) {
		s.did(recipe(1, "publish", 1, 2), recipe(1, "publish", 2, 1), says(recipe(2, "read", 0, 0), "1 1"), says(recipe(2, "read", 0, 0), "2"))
	}, ""},
	{Config(), "who is disconnected publishes twice", func(s *story) { republished(s, true) }, ""},
	{Config(), "nobody publishes twice without a reason", func(s *story) { republished(s, false) }, "read"},
	{Config(), "parts of two", func(s *story) {
		s.did(recipe(1, "publish", 1, 2), recipe(1, "publish", 2, 2), says(recipe(2, "read", 0, 0), "1 2"))
	}, "read"},
	{Config(), "back to an older one", func(s *story) {
		s.did(recipe(1, "publish", 1, 1), recipe(1, "publish", 2, 1), says(recipe(2, "read", 0, 0), "2"), says(recipe(2, "read", 0, 0), "1"))
	}, "read"},

	{Group(), "a view of the past", func(s *story) {
		s.did(acquire(1, 1), acquire(2, 2), says(recipe(3, "see", 0, 0), "A"), release(1), says(recipe(3, "see", 0, 0), "A B"))
		s.expires(2)
		s.did(says(recipe(3, "see", 0, 0), ""))
	}, ""},
	{Group(), "who begins another life has not left", func(s *story) {
		s.did(acquire(1, 1))
		s.dies(1)
		s.did(release(1), acquire(2, 2), says(recipe(3, "see", 0, 0), "A B"))
	}, ""},
	{Group(), "the end of a session takes a member away, or never does", func(s *story) {
		s.did(acquire(1, 1))
		s.expires(1)
		s.did(acquire(2, 2), says(recipe(3, "see", 0, 0), "A B"), says(recipe(3, "see", 0, 0), "B"))
	}, "see"},
	{Group(), "a look that has failed shows nothing", func(s *story) {
		s.did(acquire(1, 1), says(recipe(3, "see", 0, 0), "A"))
		s.told(s.asks(recipe(3, "see", 0, 0)), history.Fail)
	}, ""},
	{Group(), "a view that never was", func(s *story) {
		s.did(acquire(1, 1), release(1), acquire(2, 2), says(recipe(3, "see", 0, 0), "A B"))
	}, "see"},

	{Commit(), "all can, and two are told", func(s *story) {
		s.together(says(recipe(1, "commit", 2, 0), committed), says(recipe(2, "commit", 2, 0), committed))
	}, ""},
	{Commit(), "somebody waits no longer", func(s *story) { s.did(recipe(1, "commit", 2, 0), recipe(2, "commit", 2, 0)) }, ""},
	{Commit(), "two decisions", func(s *story) {
		s.together(says(recipe(1, "commit", 2, 0), committed), recipe(2, "commit", 2, 0))
	}, "learn"},
	{Commit(), "committed without a site", func(s *story) { s.did(says(recipe(1, "commit", 2, 0), committed)) }, "learn"},

	{Queue(), "two puts at one time come in any order", func(s *story) {
		s.together(recipe(1, "put", 1, 0), recipe(2, "put", 2, 0))
		s.did(takes(1, 2), takes(1, 1), recipe(1, "empty", 0, 0))
	}, ""},
	{Queue(), "the second comes first", func(s *story) { s.did(recipe(1, "put", 1, 0), recipe(1, "put", 2, 0), takes(2, 2), takes(2, 1)) }, "taken out of order"},
	{Queue(), "the second comes first to who has waited for long", func(s *story) {
		waits := s.asks(takes(2, 2))
		s.did(recipe(1, "put", 1, 0), recipe(1, "put", 2, 0))
		s.told(waits, history.OK)
		s.did(takes(3, 1))
	}, "taken out of order"},
	{Queue(), "the first never comes", func(s *story) { s.did(recipe(1, "put", 1, 0), recipe(1, "put", 2, 0), takes(2, 2)) }, "taken out of order"},
	{Queue(), "or to who was never told", func(s *story) {
		s.did(recipe(1, "put", 1, 0), recipe(1, "put", 2, 0))
		s.unsure(takes(3, 0))
		s.did(takes(2, 2))
	}, ""},
	{Queue(), "it was empty when somebody asked", func(s *story) {
		asks := s.asks(recipe(2, "empty", 0, 0))
		s.did(recipe(1, "put", 1, 0))
		s.told(asks, history.OK)
	}, ""},
	{Queue(), "who was never told has taken one, and not two", func(s *story) {
		s.did(recipe(1, "put", 1, 0), recipe(1, "put", 2, 0))
		s.unsure(takes(3, 0))
		s.did(recipe(2, "empty", 0, 0))
	}, "empty with something in it"},
	{Queue(), "nothing was ever put", func(s *story) { s.did(recipe(2, "empty", 0, 0)) }, ""},
	{Queue(), "given twice", func(s *story) { s.did(recipe(1, "put", 1, 0), takes(1, 1), takes(2, 1)) }, "taken twice"},
	{Queue(), "never put", func(s *story) { s.did(recipe(1, "put", 1, 0), takes(1, 1), takes(2, 2)) }, "taken before it is put"},
	{Queue(), "said to be empty", func(s *story) { s.did(recipe(1, "put", 1, 0), recipe(2, "empty", 0, 0)) }, "empty with something in it"},

	{PriorityQueue(), "the smallest rank first", func(s *story) {
		s.did(recipe(1, "put", 1, 5), recipe(1, "put", 2, 3), takes(2, 2), takes(2, 1))
	}, ""},
	{PriorityQueue(), "who was never told has taken it", func(s *story) {
		s.did(recipe(1, "put", 1, 5))
		s.unsure(takes(2, 0))
		s.did(recipe(3, "empty", 0, 0))
	}, ""},
	{PriorityQueue(), "but not before it asked", func(s *story) {
		s.did(recipe(1, "put", 1, 5), recipe(3, "empty", 0, 0))
		s.unsure(takes(2, 0))
	}, "empty"},
	{PriorityQueue(), "never put", func(s *story) { s.did(recipe(1, "put", 1, 5), takes(2, 9)) }, "take"},
	{PriorityQueue(), "given twice", func(s *story) { s.did(recipe(1, "put", 1, 5), recipe(1, "put", 2, 5), takes(1, 1), takes(2, 1)) }, "take"},
	{PriorityQueue(), "a greater rank first", func(s *story) { s.did(recipe(1, "put", 1, 5), recipe(1, "put", 2, 3), takes(2, 1)) }, "take"},

	{RelaxedPriorityQueue(), "what has come since is passed", func(s *story) { s.did(recipe(1, "put", 1, 5), recipe(1, "put", 2, 3), takes(2, 1)) }, ""},
	{RelaxedPriorityQueue(), "what was there before is passed", func(s *story) { s.did(recipe(1, "put", 2, 3), recipe(1, "put", 1, 5), takes(2, 1)) }, "take"},

	{Node(), "a read of the past", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), call(1, 2, "set", "b", 1), call(2, 1, "get", "a", 0), call(2, 2, "get", "b", 1))
	}, ""},
	{Node(), "a library sends a set twice", func(s *story) { setTo(s, 2, 2) }, ""},
	{Node(), "and three times", func(s *story) { setTo(s, 3, 3) }, ""},
	{Node(), "a set that was sent once has two effects", func(s *story) { setTo(s, 2, 1) }, "set"},
	{Node(), "one that was sent twice has three", func(s *story) { setTo(s, 3, 2) }, "set"},
	{Node(), "a client is cut off once, and dies", func(s *story) { s.setsAndDies(1, 2) }, ""},
	{Node(), "and what it has sent has three effects", func(s *story) { s.setsAndDies(1, 3) }, "get"},
	{Node(), "a session goes back", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), call(1, 2, "set", "b", 1), call(2, 1, "get", "b", 1), call(2, 2, "get", "a", 0))
	}, "get"},
	{Node(), "a session does not see what it wrote", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), call(1, 2, "set", "b", 1), call(1, 3, "get", "a", 0))
	}, "get"},
	{Node(), "an update is lost", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), call(1, 2, "set", "b", 1), call(2, 1, "set", "c", 1))
	}, "set"},

	{Node(), "a library sends a delete twice, and each takes a node", func(s *story) {
		twice := call(1, 2, "delete", "", -1)
		twice.Tries = 2
		s.did(call(1, 1, "create", "a", 0))
		s.unsure(twice)
		s.did(call(2, 1, "create", "b", 0), call(2, 2, "create", "c", 0))
	}, ""},
	{Node(), "the version of an ACL is another than that of the data", func(s *story) {
		s.did(call(1, 1, "create", "a", 0))
		s.refused(call(1, 2, "setacl", "", 0), wire.BadVersion)
	}, ""},
	{Node(), "refused for a reason", func(s *story) {
		s.did(call(1, 1, "create", "a", 0))
		s.refused(call(1, 2, "create", "b", 0), wire.NodeExists)
		s.refused(call(1, 3, "set", "b", 7), wire.BadVersion)
		s.did(call(1, 4, "delete", "", 0))
		s.refused(call(1, 5, "get", "", 0), wire.NoNode)
	}, ""},
	{Node(), "somebody else does not know of it yet", func(s *story) {
		s.did(call(1, 1, "create", "a", 0))
		s.refused(call(2, 1, "get", "", 0), wire.NoNode)
	}, ""},
	{Node(), "it is there, and said not to be", func(s *story) {
		s.did(call(1, 1, "create", "a", 0))
		s.refused(call(1, 2, "get", "", 0), wire.NoNode)
	}, "get"},
	{Node(), "it has the version, and is said not to have it", func(s *story) {
		s.did(call(1, 1, "create", "a", 0))
		s.refused(call(1, 2, "set", "b", 0), wire.BadVersion)
	}, "set"},
	{Node(), "it is not there, and has another version", func(s *story) { s.refused(call(1, 1, "set", "b", 7), wire.BadVersion) }, "set"},
	{Node(), "nobody finds what is there", func(s *story) { s.did(call(1, 1, "create", "a", 0), call(1, 2, "exists", "false", 0)) }, "exists"},
	{Node(), "it goes with its session", func(s *story) { s.lastsAsLongAs(1) }, ""},
	{Node(), "and with no other", func(s *story) { s.lastsAsLongAs(2) }, "create"},
	{Node(), "a server removes what nobody uses", func(s *story) {
		s.did(call(1, 1, "create", "a", 0))
		s.Fact(history.Fact{Kind: history.Applied, At: s.tick(), Server: 1, Zxid: 2, Note: wire.OpDeleteContainer.String() + " /it"})
		s.did(call(1, 2, "exists", "false", 0))
	}, ""},
	{Node(), "nobody was told the number of a node", func(s *story) {
		numbered := at("/n-", call(1, 1, "create", "a", 0))
		numbered.Detail = &history.Detail{Mode: "persistent sequential"}
		s.unsure(numbered)
		s.did(at("/n-0000000003", call(2, 1, "get", "a", 0)))
	}, ""},
	{Node(), "a node was made twice, and nobody was told the first number", func(s *story) {
		numbered := at("/n-0000000002", call(1, 1, "create", "a", 0))
		numbered.Tries, numbered.Detail = 2, &history.Detail{Asked: "/n-", Mode: "persistent sequential"}
		s.did(numbered, at("/n-0000000001", call(2, 1, "get", "a", 0)))
	}, ""},
	{Node(), "a multi of which only the paths are known", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), call(1, 2, "multi", "set /it", 0), call(2, 1, "get", "whatever", 1))
	}, ""},
	{Node(), "a multi removes a node", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), call(1, 2, "multi", "delete /it", 0), call(1, 3, "exists", "false", 0))
	}, ""},
	{Node(), "nobody was told that a multi has made a node", func(s *story) {
		s.unsure(call(1, 1, "multi", "create /it", 0))
		s.did(call(2, 1, "exists", "true", 0))
	}, ""},
	{Node(), "a multi makes a node, and writes it", func(s *story) { s.multi("create", "set") }, ""},
	{Node(), "a multi makes a node that is there", func(s *story) { s.multi("create", "create") }, "multi"},
	{OldNode(-1), "an old node gets the version that a new one has", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), call(1, 2, "set", "b", 0), call(1, 3, "set", "c", 1))
	}, ""},

	{Subtree(), "two nodes that have nothing to do with each other", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), at("/other", call(1, 2, "create", "b", 0)), call(1, 3, "get", "a", 0))
	}, ""},
	{Subtree(), "a list of what is there is refused", func(s *story) {
		s.did(call(1, 1, "create", "a", 0))
		s.refused(call(1, 2, "children", "", 0), wire.NoNode)
	}, "children"},
	{Subtree(), "a child is refused for want of its parent, which is there", func(s *story) {
		s.did(call(1, 1, "create", "a", 0))
		s.refused(at("/it/x", call(1, 2, "create", "b", 0)), wire.NoNode)
	}, "create"},
	{Subtree(), "what is only logged, or was refused at a second try, says nothing", func(s *story) {
		logged, again := call(1, 2, "delete", "", 0), at("/it/x", call(1, 3, "create", "b", 0))
		logged.Kind, again.Code = history.Note, wire.NoNode
		s.did(call(1, 1, "create", "a", 0))
		s.refused(logged, wire.NotEmpty)
		s.unsure(again)
	}, ""},
	{Subtree(), "a create is refused in another one", func(s *story) {
		s.did(call(1, 1, "create", "a", 0))
		s.refused(at("/other/x", call(1, 2, "create", "b", 0)), wire.NoNode)
	}, ""},
	{Subtree(), "a node and its child", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), at("/it/x", call(1, 2, "create", "b", 0)), call(1, 3, "children", "x", 0), at("/", call(1, 4, "children", "it zookeeper", 0)),
			at("/it/x", call(1, 5, "delete", "", 0)), call(2, 1, "children", "x", 0), call(1, 6, "delete", "", 0), call(2, 2, "children", "", 0))
	}, ""},
	{Subtree(), "a child that nobody made", func(s *story) { s.did(call(1, 1, "create", "a", 0), call(1, 2, "children", "x", 0)) }, "children"},
	{Subtree(), "a child that is missing", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), at("/it/x", call(1, 2, "create", "b", 0)), call(1, 3, "children", "", 0))
	}, "children"},
	{Subtree(), "a node that the root is said not to have", func(s *story) { s.did(call(1, 1, "create", "a", 0), at("/", call(1, 2, "children", "zookeeper", 0))) }, "children"},
	{Subtree(), "a child without a parent", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), call(1, 2, "delete", "", 0), at("/it/x", call(1, 3, "create", "b", 0)))
	}, "create"},
	{Subtree(), "a parent goes before its child", func(s *story) {
		s.did(call(1, 1, "create", "a", 0), at("/it/x", call(1, 2, "create", "b", 0)), call(1, 3, "delete", "", 0))
	}, "delete"},
	{Subtree(), "refused for a reason", func(s *story) { refusedIn(s, true) }, ""},
	{Subtree(), "refused without a reason", func(s *story) { refusedIn(s, false) }, "delete"},
	{Node(), "one half of a multi is no matter of a single node", halves, ""},
	{Subtree(), "one half of a multi is seen", halves, "get"},
}

// endsOnce is a session that is granted something when its end has been applied already, though not by every server.
func endsOnce(s *story) {
	s.did(acquire(1, 1))
	s.expires(1)
	s.did(acquire(1, 2))
	s.Fact(history.Fact{Kind: history.SessionClosed, At: s.tick(), Server: 2, Session: sessionOf(1)})
	s.did(acquire(2, 3))
}

// refused is a call that the service says no to.
func (s *story) refused(op history.Op, code wire.Code) {
	op.Code = code
	s.told(s.asks(op), history.Fail)
}

// lastsAsLongAs is an ephemeral node of client 1, which is gone when the session of a client has ended.
func (s *story) lastsAsLongAs(client int) {
	s.did(call(1, 1, "create", "a", 0))
	s.Fact(history.Fact{Kind: history.NodeCreated, At: s.tick(), Server: 1, Session: sessionOf(1), Note: "/it"})
	s.expires(client)
	s.did(call(3, 1, "exists", "false", 0), call(3, 2, "create", "b", 0))
}

// multi does several things to one node, at once, and somebody reads what the last has made of it.
func (s *story) multi(does ...string) {
	all := call(1, 1, "multi", "", 0)
	all.Detail = &history.Detail{}
	for _, name := range does {
		all.Detail.Parts = append(all.Detail.Parts, history.Part{Name: name, Path: "/it", Text: name})
	}
	s.did(all, call(2, 1, "get", does[len(does)-1], 1))
}

func at(path wire.Path, op history.Op) history.Op { op.Path = path; return op }

// refusedIn is a client that is told that a node has children.
func refusedIn(s *story, has bool) {
	s.did(call(1, 1, "create", "a", 0), at("/it/x", call(1, 2, "create", "b", 0)))
	if !has {
		s.did(at("/it/x", call(1, 3, "delete", "", 0)))
	}
	op := call(1, 4, "delete", "", 0)
	op.Code = wire.NotEmpty
	s.told(s.asks(op), history.Fail)
}

// halves is a multi that writes two nodes, and somebody who sees it in one of them, and then not in the other.
func halves(s *story) {
	both := call(1, 3, "multi", "", 0)
	both.Detail = &history.Detail{Parts: []history.Part{{Name: "set", Path: "/it", Text: "c"}, {Name: "set", Path: "/it/x", Text: "d"}}}
	s.did(call(1, 1, "create", "a", 0), at("/it/x", call(1, 2, "create", "b", 0)), both, call(2, 1, "get", "c", 1), at("/it/x", call(2, 2, "get", "b", 0)))
}

// twice is what one client does, seen by another before and after a third has done something else.
func twice(s *story, disconnected bool, does, sees, other history.Op) {
	slow := s.asks(does)
	s.did(sees)
	if disconnected {
		s.did(cutOff(does.Client))
	}
	s.did(other, sees)
	s.told(slow, history.OK)
}

func opened(s *story, disconnected bool) {
	s.did(recipe(1, "shut", 0, 0))
	twice(s, disconnected, recipe(2, "open", 0, 0), recipe(3, "pass", 0, 0), recipe(1, "shut", 0, 0))
}

func republished(s *story, disconnected bool) {
	twice(s, disconnected, recipe(2, "publish", 1, 1), says(recipe(3, "read", 0, 0), "1"), recipe(3, "publish", 2, 1))
}

// setTo is a set that is answered with a version, and how often it was sent.
func setTo(s *story, version int64, tries int) {
	set := call(1, 2, "set", "b", version)
	set.Tries = tries
	s.did(call(1, 1, "create", "a", 0), set)
}

// setsAndDies is a client that does not live to be answered, and the version that another one reads then.
func (s *story) setsAndDies(cuts int, version int64) {
	s.did(call(1, 1, "create", "a", 0))
	s.asks(call(1, 0, "set", "b", -1))
	for range cuts {
		s.did(cutOff(1))
	}
	s.dies(1)
	s.did(cutOff(1)) // in its next life
	s.did(call(2, 1, "get", "b", version))
}

// countsAndDies is a leader that does not live to say what it has counted, and what the next one counts.
func (s *story) countsAndDies(next ...int64) {
	s.did(acquire(1, 1))
	s.asks(recipe(1, "count", 0, 0))
	s.dies(1)
	s.expires(1)
	s.did(acquire(2, 2))
	for _, count := range next {
		s.did(tokened(recipe(2, "count", count, 0), 2))
	}
}

// hands is a lock that is handed to a client, and to another one when the session of the first has ended, or without that; the
// first is told last.
func (s *story) hands(ends bool) {
	s.Fact(history.Fact{Kind: history.Applied, At: s.tick(), Server: 1, Zxid: 1, Session: sessionOf(1)})
	if ends {
		s.expires(1)
	}
	s.Fact(history.Fact{Kind: history.Applied, At: s.tick(), Server: 1, Zxid: 2, Session: sessionOf(2)})
	s.did(acquire(2, 2), acquire(1, 1))
}

// fillsLate is somebody who fills something in, is told that this failed, and is met.
func fillsLate(s *story, disconnected bool) {
	slow := s.asks(recipe(1, "fill", 5, 0))
	if disconnected {
		s.did(cutOff(1))
	}
	s.told(slow, history.Fail)
	s.did(recipe(2, "meet", 5, 0))
}

func TestModels(t *testing.T) {
	for _, c := range chapters {
		t.Run(c.judge.Name()+"/"+c.name, func(t *testing.T) {
			s := &story{}
			c.log(s)
			got := c.judge.Check(&s.Log)
			require.Positive(t, got.Examined)
			if c.found == "" {
				require.Equal(t, outcome.Pass, got.Verdict, "%v %s", got.Findings, got.Reason)
				return
			}
			require.Equal(t, outcome.Fail, got.Verdict, got.Reason)
			require.Contains(t, got.Findings[0].Signature, ": "+c.found)
			require.NotContains(t, got.Findings[0].Message, "%!")
			for _, position := range got.Findings[0].Evidence {
				require.True(t, there(&s.Log, position), "nothing is at position %d", position)
			}
		})
	}
}

// there reports whether a report finds something at a position.
func there(l *history.Log, position uint64) bool {
	for _, op := range l.Ops {
		if op.Call == position {
			return true
		}
	}
	for _, f := range l.Facts {
		if f.Seq == position {
			return true
		}
	}
	return false
}

func TestEachModelIsShownToFireAndToBeSilent(t *testing.T) {
	require.Len(t, All(), len(Rules()))
	for i, c := range All() {
		require.Equal(t, Rules()[i].Checker, c.Name())
		told := map[bool]bool{}
		for _, chapter := range chapters {
			if chapter.judge.Name() == c.Name() {
				told[chapter.found == ""] = true
			}
		}
		require.Len(t, told, 2, c.Name())
	}
}

// An operation that does not name its session is of that of its client's last call.
func TestWhoseSessionAnOperationIsOf(t *testing.T) {
	calls := sessions{1: {{Call: 1, Session: 7}}}
	require.EqualValues(t, 7, calls.line(&history.Op{Client: 1, Return: 5}).session)
	require.EqualValues(t, 8, calls.line(&history.Op{Client: 1, Return: 5, Session: 8}).session)
}
