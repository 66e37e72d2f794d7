package services

// Mistake names a bug that can be switched on. The empty one leaves a service correct.
type Mistake string

// Mistakes lists those of all services.
var Mistakes []Mistake

func define(name Mistake) Mistake {
	Mistakes = append(Mistakes, name)
	return name
}

var (
	// Recovery seals a segment with the number of entries that it had before the fence.
	countsBeforeFence = define("journal-counts-before-fence")
	// A failed read of the previous segment is taken for one that has been trimmed, and so needs no recovery.
	errorMeansTrimmed = define("journal-error-means-trimmed")
	// Recovery leaves a fenced segment to whoever has fenced it.
	trustsOtherRecovery = define("journal-trusts-other-recovery")
	// The reads that tell whether a refused append was written earlier are not retried, so their failure means no.
	asksOnce = define("journal-asks-once")
	// Only the create of a segment guards its number, but a trimmed segment can be created again.
	createGuardsNumber = define("journal-create-guards-number")
	// The indexer lists the entries first, and then sees that the segment is sealed.
	listsBeforeState = define("journal-lists-before-state")

	// A teller sees that its transfer is pending, and only then reads the account.
	checksBeforeAccount = define("transfers-checks-before-account")
	// Only the list of transfers is watched, which does not change when a dead teller's session ends.
	tellerUnwatched = define("transfers-teller-unwatched")
	// The record of a committed transfer is deleted before the accounts are tidied.
	forgetsRecordFirst = define("transfers-forgets-record-first")
	// A transfer whose teller has lost its session is aborted without a version.
	abortsBlindly = define("transfers-aborts-blindly")

	// The controller relies on the version of a partition, and does not check in its transaction that it is still elected.
	controlsUnfenced = define("replicas-controls-unfenced")
	// A leader trusts its own copy of a partition until the epoch changes, also after a write in doubt.
	trustsOwnCopy = define("replicas-trusts-own-copy")
	// After a conflict a leader adds the replica to the new state, and does not check that it still leads.
	mergesAfterConflict = define("replicas-merges-after-conflict")
	// A candidate is recognized by the session in its name, although the library may have created it in the next session.
	sessionInName = define("replicas-session-in-name")

	// A biller that starts takes a final invoice for one that has been sent.
	finalMeansSent = define("meters-final-means-sent")
	// A gateway that starts reads its meter, and does not fence the writes of its previous life.
	startsUnfenced = define("meters-starts-unfenced")
	// One read decides that a batch in doubt has failed, although it may still commit.
	readSettlesDoubt = define("meters-read-settles-doubt")
	// A biller that starts discards an unfinished invoice, whose batches are already deleted.
	discardsDraft = define("meters-discards-draft")
)
