package main

import "fmt"

// benchCase is a bug, and the test that should find it.
type benchCase struct {
	name     string
	report   report
	want     []string // the bug is found if a finding matches one of these patterns, as in zootest.Expect
	affected target
	fixed    target // zero if no version has a fix
}

// target is a test at one release.
type target struct {
	release release
	test    string
	others  []defect // of this release, which the test also meets
}

func at(r release, test string, others ...defect) target { return target{r, test, others} }

// report is an issue or a pull request on GitHub.
type report struct {
	repository string
	number     int
}

func (r report) link() string {
	return fmt.Sprintf("[%s#%d](https://github.com/%[1]s/issues/%[2]d)", r.repository, r.number)
}

// reported are the bugs that users have reported. A case that is missed stays here.
var reported = []benchCase{
	{ // Credentials are not sent again after a reconnect.
		name: "auth-lost", report: report{"samuel/go-zookeeper", 139},
		want:     []string{"credentials-kept"},
		affected: at(samuel201504, "TestAuthenticatedReader", slowHandshake),
		fixed:    at(samuel2018, "TestAuthenticatedReader", slowHandshake, reauthDeadlock),
	},
	{ // If the connection breaks while credentials are sent again, the client waits for the reply for ever.
		name: "reauth-hang", report: report{"samuel/go-zookeeper", 181},
		want:     []string{"program-stuck: after the client stopped reconnecting"},
		affected: at(samuel2016, "TestAuthenticatedReaderWithoutResets", slowHandshake),
		fixed:    at(samuel2018, "TestAuthenticatedReaderWithoutResets", slowHandshake),
	},
	{ // If restoring the watches fails, their channels stay silent.
		name: "watches-not-restored", report: report{"samuel/go-zookeeper", 83},
		want:     []string{"view-converges"},
		affected: at(samuel201508, "TestChildrenWatcher", slowHandshake),
		fixed:    at(samuel2018, "TestChildrenWatcher", slowHandshake),
	},
	{ // A server that hangs up during an election makes the client abandon a live session, whose nodes disappear later.
		name: "session-abandoned", report: report{"samuel/go-zookeeper", 72},
		want:     []string{"registered-once: not registered"},
		affected: at(samuel201508, "TestMember", slowHandshake),
		fixed:    at(samuel2018, "TestMember", slowHandshake),
	},
	{ // A call after Close never returns.
		name: "request-after-close", report: report{"samuel/go-zookeeper", 125},
		want:     []string{"program-stuck: after the session was closed"},
		affected: at(samuel, "TestShutdownWithPoller", slowHandshake, queuedCall),
		fixed:    at(goZK, "TestShutdownWithPoller"),
	},
	{ // A second Close panics.
		name: "close-twice", report: report{"samuel/go-zookeeper", 148},
		want:     []string{"guest-panic"},
		affected: at(samuel, "TestTwoOwners", slowHandshake),
		fixed:    at(goZK, "TestTwoOwners"),
	},
	{ // Close blocks when the queue of requests is full.
		name: "close-blocks", report: report{"samuel/go-zookeeper", 211},
		want:     []string{"program-stuck: waits in zk.(*Conn).queueRequest"},
		affected: at(samuel, "TestShutdownUnderLoad", requestAfterClose),
		fixed:    at(goZK, "TestShutdownUnderLoad"),
	},
	{ // Lock returns an error and leaves its node, behind which every client then waits.
		name: "lock-orphan", report: report{"samuel/go-zookeeper", 229},
		want:     []string{"program-stuck: behind a node that its owner did not delete"},
		affected: at(samuel, "TestLock", slowHandshake, lostCreate),
	},
	{ // Close does not end a call that waits for a server which accepts connections and says nothing.
		name: "close-in-outage", report: report{"go-zookeeper/zk", 79},
		want:     []string{"program-stuck: waits in zk.(*Conn).request"},
		affected: at(goZK102, "TestHealthCheck"),
		fixed:    at(goZK, "TestHealthCheck"),
	},
	{ // After the ensemble has lost its data, the client offers its old zxid for ever.
		name: "state-lost", report: report{"go-zookeeper/zk", 36},
		want:     []string{"client-recovers: its handshakes fail"},
		affected: at(goZK, "TestRedeployedServers"),
	},
	{ // Names are resolved once, so the client never finds servers that have moved. A fork has a host provider that does.
		name: "dns-move", report: report{"go-zookeeper/zk", 107},
		want:     []string{"client-recovers: its dials fail"},
		affected: at(goZK, "TestMovedServers"),
		fixed:    at(zDivision, "TestMovedServers", slowHandshake),
	},
	{ // If the write of the credentials fails, the connection's loop blocks on a full channel.
		name: "reauth-deadlock", report: report{"go-zookeeper/zk", 163},
		want:     []string{"program-stuck: after the client stopped reconnecting"},
		affected: at(goZK, "TestAuthenticatedReader", slowHandshake),
	},
	{ // Watches do not fire while the client is cut off, however long ago its session expired.
		name: "isolated-leader", report: report{"go-zookeeper/zk", 83},
		want:     []string{"leader-notified: it is partitioned"},
		affected: at(goZK, "TestLeaderWatchesItsNode", slowHandshake),
	},
	{ // A call after Close never returns.
		name: "call-after-close", report: report{"dubbogo/go-zookeeper", 3},
		want:     []string{"program-stuck: after the session was closed"},
		affected: at(dubbogo101, "TestShutdownWithPoller", slowHandshake, queuedCall),
		fixed:    at(dubbogo, "TestShutdownWithPoller", slowHandshake, queuedCall),
	},
	{ // A watch stays open and silent while every handshake ends in EOF.
		name: "watch-after-eof", report: report{"vitessio/vitess", 17136},
		want:     []string{"client-recovers: its handshakes fail"},
		affected: at(zDivision, "TestChildrenWatcher", slowHandshake),
	},
	{ // Watch reads and sets its watch in two calls, and loses a change between them.
		name: "libkv-watch", report: report{"docker/libkv", 157},
		want:     []string{"view-converges: stale data"},
		affected: at(libkv, "TestWatch", slowHandshake),
		fixed:    at(kvtools, "TestWatch"),
	},
	{ // The channel that says that a lock is lost never closes, so Swarm had two primary managers.
		name: "libkv-two-leaders", report: report{"docker/libkv", 156},
		want:     []string{"leader-notified: its node is gone"},
		affected: at(libkv, "TestElection", slowHandshake),
		fixed:    at(kvtools, "TestElection"),
	},
	{ // WatchTree does not deliver a new value of a child. The report is on libkv; its successor has the same code.
		name: "watch-tree", report: report{"docker/libkv", 109},
		want:     []string{"view-converges: stale data"},
		affected: at(kvtools, "TestWatchTree"),
	},
	{ // Two nodes join and the manager sees one. The report is on Swarm, which used this package.
		name: "swarm-node-missing", report: report{"docker-archive/classicswarm", 2575},
		want:     []string{"view-converges: stale children"},
		affected: at(docker, "TestNodesJoin"),
	},
	{ // After a session expiry the watcher spins on closed channels.
		name: "confd-spin", report: report{"kelseyhightower/confd", 463},
		want:     []string{"busy-loop: in zookeeper.(*Client).watch"},
		affected: at(confd, "TestWatchMode", slowHandshake),
	},
	{ // Each change of several keys leaves goroutines blocked in a send.
		name: "confd-leak", report: report{"kelseyhightower/confd", 550},
		want:     []string{"goroutine-leak: piles up in zookeeper.(*Client).watch"},
		affected: at(confd, "TestTwoKeysChange"),
	},
	{ // A change between reading the values and watching them is missed.
		name: "confd-missed-change", report: report{"kelseyhightower/confd", 713},
		want:     []string{"view-converges: stale data"},
		affected: at(confd, "TestRenderedValue"),
	},
	{ // Unlock fails during an outage, the node stays, and no Vault becomes active again.
		name: "vault-stepdown", report: report{"hashicorp/vault", 4491},
		want:     []string{"program-stuck: behind a node whose delete failed"},
		affected: at(vault0101, "TestStepDown", slowHandshake, lockOrphan, lostCreate, staleGrant, vaultOldSession),
		fixed:    at(vault0104, "TestStepDown", slowHandshake, lockOrphan, lostCreate, staleGrant, vaultOldSession, failedAttempt),
	},
	{ // After Close the event handler spins on a closed channel.
		name: "gost-spin", report: report{"dubbogo/gost", 102},
		want:     []string{"busy-loop"},
		affected: at(gost111, "TestClose", slowHandshake),
		fixed:    at(gost, "TestClose", slowHandshake),
	},
	{ // Each reload leaves a connection and its goroutines.
		name: "prometheus-reload", report: report{"prometheus/prometheus", 5093},
		want:     []string{"connection-leak"},
		affected: at(prometheus2, "TestReloads", leakedWithConnections),
		fixed:    at(prometheus, "TestReloads", retryLeak),
	},
	{ // An instance is registered beside its service's node, not below it.
		name: "gokit-wrong-path", report: report{"go-kit/kit", 849},
		want:     []string{"registered-once: not registered"},
		affected: at(goKit08, "TestRegister", slowHandshake),
		fixed:    at(goKit, "TestRegister"),
	},
	{ // The Registrar only logs a failure, so the service runs unregistered.
		name: "gokit-silent-failure", report: report{"go-kit/kit", 780},
		want:     []string{"registered-once: not registered"},
		affected: at(goKit, "TestRegistrar"),
	},
	{ // Each disconnect leaves a connection, which reconnects by itself.
		name: "vitess-leak", report: report{"vitessio/vitess", 17076},
		want:     []string{"connection-leak"},
		affected: at(vitess21, "TestPoll", slowHandshake, leakedWithConnections),
		fixed:    at(vitess, "TestPoll", slowHandshake, closeWhileDialing),
	},
}

// newest are the hunts of newest releases that the cases above do not include. One that wants a finding shows a defect of
// DEFECTS.md.
var newest = []benchCase{
	{name: "slow-handshake", want: slowHandshake.patterns, affected: at(goZK, "TestProtectedCreate", doubleCreate)},
	{name: "double-create", want: doubleCreate.patterns, affected: at(goZK, "TestProtectedCreate", slowHandshake)},
	{name: "lock-leaves-node", want: lockOrphan.patterns, affected: at(goZK, "TestLock", lostCreate, staleGrant)},
	{name: "lost-create", want: lostCreate.patterns, affected: at(goZK, "TestLock", lockOrphan, staleGrant)},
	{name: "queued-call", want: queuedCall.patterns, affected: at(dubbogo, "TestShutdownWithPoller", slowHandshake)},
	{name: "kvtools-expiry", want: []string{"view-converges: stale data"}, affected: at(kvtools, "TestWatchAcrossSessions")},
	{name: "gokit-expiry", want: []string{"registered-once: not registered"}, affected: at(goKit, "TestRegisterAcrossSessions")},
	{name: "gokit-instancer", want: []string{"view-converges: stale children"}, affected: at(goKit, "TestInstancer")},
	{name: "vault-newest", affected: at(vault, "TestStepDown", lockOrphan, lostCreate, staleGrant, vaultOldSession, failedAttempt)},
	{name: "vault-retry-leak", want: []string{"goroutine-leak"}, affected: at(vault, "TestRepeatedExpiry", lockOrphan, lostCreate)},
	{name: "treecache", affected: at(prometheus, "TestTreeCache", retryLeak, stopHangs)},
	{name: "treecache-retry-leak", want: retryLeak.patterns, affected: at(prometheus, "TestReloads")},
	{name: "treecache-stop", want: stopHangs.patterns, affected: at(prometheus, "TestTreeCache", retryLeak)},
	{name: "vitess-election", affected: at(vitess, "TestElection", slowHandshake, closeWhileDialing, oldSession)},
	{name: "vitess-old-session", want: oldSession.patterns, affected: at(vitess, "TestElection", slowHandshake, closeWhileDialing)},
}

// replays are the tests of DEFECTS.md. Each has its plan inline, and must show its defect.
var replays = []benchCase{
	{name: "slow-handshake", want: slowHandshake.patterns, affected: at(goZK, "TestDefectSlowHandshake")},
	{name: "lock-leaves-node", want: lockOrphan.patterns, affected: at(goZK, "TestDefectLockLeavesNode")},
	{name: "lost-create", want: lostCreate.patterns, affected: at(goZK, "TestDefectLostCreate")},
	{name: "queued-call", want: queuedCall.patterns, affected: at(dubbogo, "TestDefectQueuedCall")},
	{name: "kvtools-expiry", want: []string{"view-converges: stale data"}, affected: at(kvtools, "TestDefectKvtoolsExpiry")},
	{name: "gokit-expiry", want: []string{"registered-once: not registered"}, affected: at(goKit, "TestDefectGokitExpiry")},
	{name: "gokit-instancer", want: []string{"view-converges: stale children"}, affected: at(goKit, "TestDefectGokitInstancer")},
	{name: "vault-retry-leak", want: []string{"goroutine-leak"}, affected: at(vault, "TestDefectVaultRetryLeak")},
	{name: "vault-failed-attempt", want: failedAttempt.patterns, affected: at(vault, "TestDefectVaultFailedAttempt")},
	{name: "vault-old-session", want: vaultOldSession.patterns, affected: at(vault, "TestDefectVaultOldSession")},
	{name: "treecache-retry-leak", want: retryLeak.patterns, affected: at(prometheus, "TestDefectTreecacheRetryLeak")},
	{name: "treecache-stop", want: stopHangs.patterns, affected: at(prometheus, "TestDefectTreecacheStop")},
	{name: "close-while-dialing", want: closeWhileDialing.patterns, affected: at(vitess, "TestDefectCloseWhileDialing")},
	{name: "vitess-old-session", want: oldSession.patterns, affected: at(vitess, "TestDefectVitessOldSession")},
}
