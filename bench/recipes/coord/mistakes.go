package coord

// Mistake switches on one bug. The zero value gives the correct recipes.
type Mistake struct {
	Test      string // the test of its recipe
	Name      string
	Catalogue string // the nearest naive recipe of zoobreak list recipes
}

// Mistakes lists all of them.
var Mistakes []Mistake

func define(test, name, catalogue string) Mistake {
	m := Mistake{Test: test, Name: name, Catalogue: catalogue}
	Mistakes = append(Mistakes, m)
	return m
}

var (
	lockRetriesCreate      = define("TestLock", "lock-retries-create", "B01")
	lockKeepsNodeOnTimeout = define("TestLock", "lock-keeps-node-on-timeout", "B10")
	lockCleansUpOnce       = define("TestLock", "lock-cleans-up-once", "B11")
	lockUnlocksOnce        = define("TestLock", "lock-unlocks-once", "B12")
	lockLacksFencing       = define("TestLock", "lock-lacks-fencing", "B13")
	lockTrustsItsNode      = define("TestLock", "lock-trusts-its-node", "B20")
	lockAwaitsOnlyDeletion = define("TestLock", "lock-awaits-only-deletion", "B26")
	lockTrustsOneEvent     = define("TestLock", "lock-trusts-one-event", "B29")
	lockAwaitsMissingNode  = define("TestLock", "lock-awaits-missing-node", "B30")
	lockSortsWholeNames    = define("TestLock", "lock-sorts-whole-names", "B38")

	readerSeesOnlyPredecessor = define("TestReadWriteLock", "reader-sees-only-predecessor", "B40")
	readerAwaitsLaterWriters  = define("TestReadWriteLock", "reader-awaits-later-writers", "B69a")
	writerIgnoresReaders      = define("TestReadWriteLock", "writer-ignores-readers", "B69d")

	electionMissesOwnNode      = define("TestElection", "election-misses-own-node", "B04")
	leaderIgnoresDisconnect    = define("TestElection", "leader-ignores-disconnect", "B14")
	leaderCountsFromDisconnect = define("TestElection", "leader-counts-from-disconnect", "B17")
	electionStopsAtExpiry      = define("TestElection", "election-stops-at-expiry", "B22")
	electionTrustsOneEvent     = define("TestElection", "election-trusts-one-event", "B29")
	electionStopsAtError       = define("TestElection", "election-stops-at-error", "B52")

	memberRetriesCreate = define("TestGroup", "member-retries-create", "B01")
	memberRegistersOnce = define("TestGroup", "member-registers-once", "B22")
	groupDropsWatch     = define("TestGroup", "group-drops-watch", "B32")
	groupStopsAtError   = define("TestGroup", "group-stops-at-error", "B52")

	watcherReadsFirst        = define("TestWatcher", "watcher-reads-first", "B25b")
	watcherAwaitsOnlyChanges = define("TestWatcher", "watcher-awaits-only-changes", "B26")
	watcherDropsWatch        = define("TestWatcher", "watcher-drops-watch", "B32")

	barrierRetriesCreate   = define("TestBarrier", "barrier-retries-create", "B01")
	barrierArrivalExpires  = define("TestBarrier", "barrier-arrival-expires", "B22")
	barrierOpensAtExpiry   = define("TestBarrier", "barrier-opens-at-expiry", "B29")
	barrierReusesDirectory = define("TestBarrier", "barrier-reuses-directory", "B55")
	barrierCleansUpEarly   = define("TestBarrier", "barrier-cleans-up-early", "B56")

	queueMissesOwnClaim    = define("TestQueue", "queue-misses-own-claim", "B04b")
	queueClaimsByDelete    = define("TestQueue", "queue-claims-by-delete", "B06")
	queueRetriesPut        = define("TestQueue", "queue-retries-put", "B09")
	queueItemsExpire       = define("TestQueue", "queue-items-expire", "B57")
	queueClaimsMissingItem = define("TestQueue", "queue-claims-missing-item", "B62")
)

// These need no fault, only a rival that acts between two requests.
var (
	herdListsThenWatches    = define("TestHerdLock", "herd-lists-then-watches", "B25b")
	inboxListsThenWatches   = define("TestInbox", "inbox-lists-then-watches", "B25b")
	subscriberReadsFirst    = define("TestPublisher", "subscriber-reads-first", "B25b")
	barrierMissesReady      = define("TestReadyBarrier", "barrier-misses-ready", "B30")
	readerWatchesLastWriter = define("TestBusyLock", "reader-watches-last-writer", "B69a")
	counterIgnoresVersion   = define("TestCounter", "counter-ignores-version", "B08")
	counterForcesRetry      = define("TestCounter", "counter-forces-retry", "B08")
	counterReadsWithoutSync = define("TestCounter", "counter-reads-without-sync", "B36")
)
