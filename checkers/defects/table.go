package defects

import "github.com/zoobreak/zoobreak/history/warnings"

var (
	kazoo   = Library{"kazoo", "2.8 and 2.11"}
	curator = Library{"Curator", "5.4 and 5.9"}
	goZK    = Library{"go-zookeeper/zk", "1.0.4"}
)

// The defects for which the table of excuses finds the evidence.
const (
	KazooSilentServer = "kazoo/silent-server"
	GoDoubleCreate    = "go-zookeeper/double-create"
	GoEventLost       = "go-zookeeper/event-lost"
	GoSlowHandshake   = "go-zookeeper/slow-handshake"
	GoBlockedFlush    = "go-zookeeper/blocked-flush"
	GoReauthDeadlock  = "go-zookeeper/reauth-deadlock"
)

var (
	kazooLocks    = []string{"kazoo/recipe/lock.py"}
	kazooBarriers = []string{"kazoo/recipe/barrier.py"}
	kazooQueues   = []string{"kazoo/recipe/queue.py"}
	curatorQueues = []string{"/SimpleDistributedQueue.java", "/DistributedQueue.java"}
	goLock        = []string{currentZK + "/lock.go"}
)

const (
	twoNodes   = "After a lost reply it creates a second node. The first stays, and blocks all waiters until the session ends."
	oldSession = "If the session is replaced during the call, it grants the lock on the old session's node, so two clients can hold it."
	itemIsLost = "If the reply to its delete is lost, the queue drops an item without an error."
	ownClaim   = "If a reply is lost, the queue takes its own lock on an item for another consumer's. The item waits until the session ends."
)

const (
	timeOutAndClose  = "acquire a lock with a timeout, and close the client when that runs out"
	timeOutAndRepeat = "give the call a timeout, and repeat it"
	compareSessions  = "compare the session's id before and after acquiring, and close the client if it has changed"
	closeAfterError  = "after any error of a lock, close the client and go on with a new one"
	hideWriteErrors  = "let the connections of your dialer close themselves at a failed write, and return no error"

	noTimeout      = "the calls of DoubleBarrier take no timeout, and cannot be cancelled"
	itemIsUnseen   = "the queue deletes the item before the program has seen it; use a queue that locks its items"
	roundIsUnknown = "the exception does not say whether the others have passed, so a second call may wait for ever"

	kazooLockExample = "examples/kazoo/workaround/lock.py"
	kazooWaitExample = "examples/kazoo/workaround/wait.py"
	curatorExample   = "examples/curator/workaround/Workaround.java"
	goExample        = "examples/go-zookeeper/workaround_test.go"
)

// Table has every known defect. The first that explains a finding names it. docs/reference/library-defects.md lists them too.
var Table = []Defect{
	{
		Name: "kazoo/double-create", Library: kazoo, Effect: twoNodes, recognize: createdTwice(kazooLockNode), recipe: kazooLocks,
		Remedy: Remedy{timeOutAndClose, kazooLockExample},
	},
	{
		Name: "kazoo/stale-grant", Library: kazoo, Effect: oldSession, recognize: staleGrant(kazooGrantNode), recipe: kazooLocks,
		Remedy: Remedy{compareSessions, kazooLockExample},
	},
	{
		Name: "kazoo/double-barrier-wait", Library: kazoo, recognize: doubleBarrierWait, recipe: kazooBarriers,
		blocks:   true,
		Effect:   "A disconnect drops the watch of DoubleBarrier.enter or leave. The call never returns, and the other parties wait too.",
		NoRemedy: noTimeout,
	},
	{
		Name: "kazoo/double-barrier-retry", Library: kazoo, recognize: entersAgain, recipe: kazooBarriers, blocks: true,
		Effect:   "After a disconnect, DoubleBarrier.enter starts again. If another party has begun to leave by then, it never returns.",
		NoRemedy: noTimeout,
	},
	{
		Name: "kazoo/barrier-wait", Library: kazoo, recognize: barrierWait, recipe: kazooBarriers, blocks: true,
		Effect: "A disconnect drops the watch of Barrier.wait, which then never returns.",
		Remedy: Remedy{timeOutAndRepeat, kazooWaitExample},
	},
	{
		Name: "kazoo/queue-wait", Library: kazoo, recognize: lockingQueueWait, recipe: kazooQueues, blocks: true,
		Effect: "A disconnect drops the watches of LockingQueue.get, which stays blocked while items are free.",
		Remedy: Remedy{timeOutAndRepeat, kazooWaitExample},
	},
	{
		Name: "kazoo/queue-own-lock", Library: kazoo, Effect: ownClaim, recognize: unknownClaim(kazooItem), recipe: kazooQueues,
		Remedy: Remedy{"give get a timeout, and start a new session after that or an error", kazooWaitExample},
	},
	{
		Name: "kazoo/queue-lost-item", Library: kazoo, Effect: itemIsLost, recognize: lostItem(kazooItem), recipe: kazooQueues,
		NoRemedy: itemIsUnseen,
	},
	{
		Name: "kazoo/failed-lookup", Library: Library{"kazoo", "2.8"}, recognize: failedLookup,
		Effect: "If no server's name resolves during a reconnect, the client closes itself and never connects again.",
		Remedy: Remedy{"upgrade to kazoo 2.9 or later", "examples/kazoo/README.md"},
	},
	{
		Name: "kazoo/children-watch", Library: kazoo, recognize: childrenWatchStops, recipe: []string{"kazoo/recipe/watchers.py"},
		Effect:   "If the connection breaks again just after a reconnect, ChildrenWatch misses all changes until the next reconnect.",
		NoRemedy: "the recipe neither reports that it has stopped, nor can be told to read again",
	},
	{
		Name: "kazoo/start-timeout", Library: kazoo, recognize: startTimesOut,
		Effect: "If the first connection breaks at once, start raises a timeout without waiting.",
		Remedy: Remedy{"call start_async().wait()", kazooLockExample},
	},
	{
		Name: KazooSilentServer, Library: kazoo,
		Effect: "A client that keeps sending never notices a silent server, so it leads on after its session has expired.",
		Remedy: Remedy{"wait for each reply with a timeout, and step down if none comes", "examples/kazoo/workaround/leader.py"},
	},

	{
		Name: "curator/null-path", Library: curator, recognize: nullPath,
		Effect: "If the connection breaks twice during a protected create, that returns null, and acquire throws an unchecked exception.",
		Remedy: Remedy{closeAfterError, curatorExample},
	},
	{
		Name: "curator/double-create", Library: curator, Effect: twoNodes, recognize: createdTwice(curatorNode),
		Remedy: Remedy{timeOutAndClose, curatorExample},
	},
	{
		Name: "curator/abandoned-node", Library: curator, recognize: abandonedNode,
		Effect: "A protected create fails, and its cleanup misses the node. That blocks all waiters until the session ends.",
		Remedy: Remedy{closeAfterError, curatorExample},
	},
	{
		Name: "curator/stale-grant", Library: curator, Effect: oldSession, recognize: staleGrant(curatorNode),
		recipe: []string{"/LockInternals.java", "/InterProcessSemaphoreV2.java"},
		Remedy: Remedy{compareSessions, curatorExample},
	},
	{
		Name: "curator/semaphore-no-node", Library: curator, recognize: leasesAreGone,
		Effect: "If the session expires during a semaphore's acquire, and the empty directory is removed, the call throws NoNode.",
		Remedy: Remedy{closeAfterError, curatorExample},
	},
	{
		Name: "curator/semaphore-deadlock", Library: Library{"Curator", "5.9"}, recognize: leasesBlockEachOther,
		recipe: []string{"/InterProcessSemaphoreV2.java"}, blocks: true,
		Effect: "If the session expires during a semaphore's acquire, two clients can each create a lease and wait for the other's.",
		Remedy: Remedy{timeOutAndClose, curatorExample},
	},
	{
		Name: "curator/latch-reset", Library: curator, recognize: latchReset, recipe: []string{"/LeaderLatch.java"},
		Effect:   "After a reconnect, LeaderLatch creates a second node and deletes the first while it leads, so two clients lead.",
		NoRemedy: "the latch reports no loss of leadership; only a fencing token limits the harm",
	},
	{
		Name: "curator/queue-own-lock", Library: curator, Effect: ownClaim, recognize: unknownClaim(curatorItem), recipe: curatorQueues,
		NoRemedy: "the queue skips the item on a thread of its own, so the program cannot tell when to end its session",
	},
	{
		Name: "curator/queue-lost-item", Library: curator, Effect: itemIsLost, recognize: lostItem(curatorItem), recipe: curatorQueues,
		NoRemedy: itemIsUnseen,
	},
	{
		Name: "curator/double-barrier-retry", Library: curator, recognize: barrierRetry,
		Effect:   "After a lost reply, DistributedDoubleBarrier repeats its create or delete, and throws NodeExists or NoNode.",
		NoRemedy: roundIsUnknown,
	},
	{
		Name: "curator/double-barrier-no-node", Library: Library{"Curator", "5.9"}, recognize: barrierIsGone,
		Effect:   "If the session expires during DistributedDoubleBarrier.enter, and the empty directory is removed, the call throws NoNode.",
		NoRemedy: roundIsUnknown,
	},
	{
		Name: "curator/double-barrier-wait", Library: curator, recognize: enterMissesReady,
		recipe: []string{"/DistributedDoubleBarrier.java"}, blocks: true,
		Effect:   "After a reconnect, DistributedDoubleBarrier.enter misses that the barrier opens, and ignores its timeout.",
		NoRemedy: "the call ignores its timeout, and the others have passed when it is interrupted",
	},
	{
		Name: "curator/double-barrier-early", Library: curator, recognize: entersEarly, recipe: []string{"/DistributedDoubleBarrier.java"},
		Effect:   "DistributedDoubleBarrier.enter takes a reconnect for the opening of the barrier, and returns before all have arrived.",
		NoRemedy: "the call returns exactly as if the barrier had opened",
	},

	{
		Name: GoDoubleCreate, Library: goZK, Effect: twoNodes, recognize: goCreatedTwice,
		Remedy: Remedy{"close the connection if Lock takes too long", goExample},
	},
	{
		Name: "go-zookeeper/abandoned-node", Library: goZK, recognize: failedLock, recipe: goLock,
		Effect: "Lock returns an error and leaves its node, which blocks all waiters until the session ends.",
		Remedy: Remedy{closeAfterError, goExample},
	},
	{
		Name: "go-zookeeper/stale-grant", Library: goZK, Effect: oldSession, recognize: staleGrant(goLockNode), recipe: goLock,
		Remedy: Remedy{compareSessions, goExample},
	},
	{
		Name: "go-zookeeper/unlock-stuck", Library: goZK, recognize: unlockIsStuck, recipe: goLock,
		Effect: "Once its node is gone, a Lock can be neither unlocked nor locked again.",
		Remedy: Remedy{closeAfterError, goExample},
	},
	{
		Name: GoEventLost, Library: goZK,
		Effect: "If the connection breaks again during a reconnect, a watch misses a change.",
		Remedy: Remedy{"read each watched node again after every event of the connection", goExample},
	},
	{
		Name: GoSlowHandshake, Library: goZK, Note: warnings.SlowFailover,
		Effect: "If a server falls silent during the handshake, all calls wait for almost seven session timeouts, and the session expires.",
		Remedy: Remedy{"shorten the first read deadline of each connection in your dialer", goExample},
	},
	{
		Name: GoBlockedFlush, Library: goZK, Note: warnings.Excused,
		Effect: "If the connection breaks during Close, a goroutine stays for ever.",
		Remedy: Remedy{hideWriteErrors, goExample},
	},
	{
		Name: GoReauthDeadlock, Library: goZK,
		Effect: "If the credentials cannot be sent after a reconnect, the client blocks for ever.",
		Remedy: Remedy{hideWriteErrors, goExample},
	},
}
