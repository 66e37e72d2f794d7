package rulebook

import "github.com/zoobreak/zoobreak/checkers/recipes"

// users says where the promises of recipes come from.
const users = "what users of a recipe expect"

// ofRecipes is what a recipe may promise. Not every one does.
var ofRecipes = []Promise{
	{"At most one client owns a lock at a time, as the service sees it.", users, []string{"lock-linearizable", "LIN-lock", recipes.FIFORule}},
	{"No two clients believe at the same time that they hold the same lock.", users, []string{"ME-belief"}},
	{"A running holder that is notified of a possible loss stops before the next holder starts.", users, []string{recipes.MELiveRule}},
	{"A resource that checks tokens accepts none older than it has seen, and loses no update.", users, []string{"ME-effect-fenced"}},
	{"After the last fault, every wait ends within a bounded time.", users, []string{recipes.LiveRule}},
	{"Eventually each node belongs to a client that still needs it.", users, []string{recipes.OrphanRule, "U7-orphan-node"}},
	{"Grants follow the order of the requests.", users, []string{recipes.FIFORule}},
	{"A release wakes a bounded number of clients.", users, []string{recipes.HerdRule}},
	{"A client enters a double barrier only when enough have arrived.", users, []string{recipes.EnterRule}},
	{"A client leaves a double barrier only when all others are leaving or gone.", users, []string{recipes.LeaveRule}},
	{"A semaphore has no more holders than permits.", users, []string{recipes.PermitsRule, recipes.RoomRule}},
	{"No client writes under a lock while another reads or writes.", users, []string{recipes.RWRule, recipes.RWEffectRule}},
	{"An element taken from a priority queue overtakes a bounded number of more urgent ones.", users, []string{recipes.PriorityRule}},
	{"A cache converges to the true state, and never returns to an older one.", users, []string{recipes.CacheRule, recipes.CachePastRule}},
	{"A fault causes few leader changes, and moves few partitions.", users, []string{recipes.StableRule, recipes.MovesRule}},
	{"Counters, values and queues are linearizable.", users, []string{"LIN-counter", "LIN-value", "LIN-queue", recipes.CounterRule, recipes.ValueRule, recipes.QueueOrderRule}},
}
