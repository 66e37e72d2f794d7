package services

import (
	"slices"

	"github.com/zoobreak/zoobreak/bench/recipes/coord"
)

// Mistakes lists those of both services.
var Mistakes []coord.Mistake

func define(test, name string) coord.Mistake {
	m := coord.Mistake{Test: test, Name: name}
	Mistakes = append(Mistakes, m)
	return m
}

func (c *Config) makes(m coord.Mistake) bool { return slices.Contains(c.Mistakes, m) }

var (
	// A member does not register again after its session has expired.
	registersOnce = define("TestShards", "shards-registers-once")
	// A member that once claimed a shard never looks at the claim again.
	remembersClaims = define("TestShards", "shards-remembers-claims")
	// A member serves a shard only if its claim was acknowledged, although a claim whose reply was lost is its own too.
	missesOwnClaim = define("TestShards", "shards-misses-own-claim")
	// The next owner finds the previous one's claim, and does not watch it.
	skipsHandover = define("TestShards", "shards-skips-handover")
	// A member gives up a shard by deleting the claim, whoever has it by then.
	releasesBlindly = define("TestShards", "shards-releases-blindly")
	// An append does not check in its transaction that the member still owns the shard.
	appendsUnfenced = define("TestShards", "shards-appends-unfenced")
	// A coordinator that was elected once writes plans for ever.
	coordinatesForever = define("TestShards", "shards-coordinates-forever")
	// The coordinator's loop ends at its first error, while its session and its claim live on.
	stopsAtError = define("TestShards", "shards-stops-at-error")
	// The coordinator reads the number of shards without a watch.
	ignoresResize = define("TestShards", "shards-ignores-resize")
	// The coordinator moves only shards that have no member, so one that joins gets none.
	movesOnlyOrphans = define("TestShards", "shards-moves-only-orphans")

	// An order and its entry in the queue are created by two requests.
	submitsInTwoSteps = define("TestOrders", "orders-submits-in-two-steps")
	// An order is acknowledged after a connection loss, as if the library would send it again.
	acknowledgesUnknown = define("TestOrders", "orders-acknowledges-unknown")
	// An order that is submitted again is overwritten.
	overwritesOrder = define("TestOrders", "orders-overwrites-order")
	// The stock and the order are changed by two requests.
	reservesInTwoSteps = define("TestOrders", "orders-reserves-in-two-steps")
	// The stock is written without its version.
	overwritesStock = define("TestOrders", "orders-overwrites-stock")
	// A worker relies on its claim, and writes the order without its version.
	trustsClaim = define("TestOrders", "orders-trusts-claim")
	// A payment is recorded before its step commits, so a repeated step pays again.
	paysBeforeCommit = define("TestOrders", "orders-pays-before-commit")
	// A repeated cancellation returns the item to the stock again.
	cancelsTwice = define("TestOrders", "orders-cancels-twice")
	// A worker marks an order as handled before it has finished, and skips it after an error.
	skipsAfterError = define("TestOrders", "orders-skips-after-error")
	// A worker sets its watch on the queue only after it has worked through its list.
	watchesLate = define("TestOrders", "orders-watches-late")
)
