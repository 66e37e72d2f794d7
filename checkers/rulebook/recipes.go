package rulebook

import "github.com/zoobreak/zoobreak/checkers/recipes"

// users says where the promises of recipes come from.
const users = "what programs count on when they use a recipe"

// ofRecipes is what a recipe may promise. Not every one does.
var ofRecipes = []Promise{
	{"At each moment one client at most owns a lock, as the service knows it.", users, []string{"lock-linearizable", "LIN-lock", recipes.FIFORule}},
	{"No two clients believe at one time that they hold the same lock.", users, []string{"ME-belief"}},
	{"Nobody who runs, and has been told that it may have lost a lock, believes in it when the next one does.", users, []string{recipes.MELiveRule}},
	{"A resource that checks tokens accepts none older than it has seen, and loses no update.", users, []string{"ME-effect-fenced"}},
	{"When all faults are over, whoever waits gets what it waits for in a bounded time.", users, []string{recipes.LiveRule}},
	{"In the end each node belongs to somebody who wants it.", users, []string{recipes.OrphanRule, "U7-orphan-node"}},
	{"Grants follow the order in which clients came.", users, []string{recipes.FIFORule}},
	{"A release wakes a bounded number of clients.", users, []string{recipes.HerdRule}},
	{"Who enters a double barrier does so when enough have come.", users, []string{recipes.EnterRule}},
	{"Who leaves a double barrier does so when all are leaving, or gone.", users, []string{recipes.LeaveRule}},
	{"No more hold a semaphore than it has permits.", users, []string{recipes.PermitsRule, recipes.RoomRule}},
	{"Nobody writes under a lock while another reads or writes.", users, []string{recipes.RWRule, recipes.RWEffectRule}},
	{"What is taken from a priority queue is overtaken by few that matter more.", users, []string{recipes.PriorityRule}},
	{"In the end a cache shows what is there, and it never goes back.", users, []string{recipes.CacheRule, recipes.CachePastRule}},
	{"A fault costs few leaders, and moves few parts.", users, []string{recipes.StableRule, recipes.MovesRule}},
	{"Counters, values and queues behave as if one did everything, one after the other.", users, []string{"LIN-counter", "LIN-value", "LIN-queue", recipes.CounterRule, recipes.ValueRule, recipes.QueueOrderRule}},
}
