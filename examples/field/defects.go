package main

// defect is a bug that was confirmed in a library's source. Hunts for another bug of that library accept it.
type defect struct {
	name     string   // of its case, of its section in DEFECTS.md, or in docs/reference/library-defects.md
	patterns []string // as in zootest.Accept
}

var (
	slowHandshake     = defect{"slow-handshake", []string{"program-stuck: the handshake is not answered"}}
	queuedCall        = defect{"queued-call", []string{"program-stuck: after the client stopped reconnecting"}}
	reauthDeadlock    = defect{"reauth-deadlock", []string{"program-stuck: after the client stopped reconnecting"}}
	requestAfterClose = defect{"request-after-close", []string{"goroutine-leak: left in zk.(*Conn).request after close", "goroutine-leak: piles up in zk.(*Conn).queueRequest"}}
	lockOrphan        = defect{"lock-orphan", []string{"program-stuck: behind a node that its owner did not delete"}}
	lostCreate        = defect{"lost-create", []string{"program-stuck: behind a node whose create reply was lost"}}
	staleGrant        = defect{"stale-grant", []string{"go-zookeeper/stale-grant", "grant-is-live: its node was gone before its turn"}}
	doubleCreate      = defect{"double-create", []string{"registered-once: registered more than once"}}
	closeWhileDialing = defect{"close-while-dialing", []string{"connection-leak: a session is left open after a disconnect", "leader-elected: no leader; the first candidate does not lead"}}
	oldSession        = defect{"vitess-old-session", []string{"grant-is-live: its node is of a replaced session", "one-holder: overlap after closing its own session"}}
	retryLeak         = defect{"treecache-retry-leak", []string{"goroutine-leak: left in treecache.(*ZookeeperTreeCache).loop after close", "goroutine-leak: piles up in treecache.(*ZookeeperTreeCache).loop"}}
	stopHangs         = defect{"treecache-stop", []string{"program-stuck: waits in prometheus.TestTreeCache.func1"}}
	failedAttempt     = defect{"vault-failed-attempt", []string{"program-stuck: behind a node whose delete failed"}}

	vaultOldSession = defect{"vault-old-session", []string{
		"ME-belief: overlap after session loss; which the holder knew of",
		"one-holder: overlap after session loss; which the holder knew of",
		"grant-is-live: its node is of a replaced session",
	}}

	// The goroutines that pile up with leaked connections belong to the same bug. Shrinking each of them is slow.
	leakedWithConnections = defect{"goroutines of the leaked connections", []string{"goroutine-leak"}}
)
