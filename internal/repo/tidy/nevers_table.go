package tidy

// Nevers is what no row may bring about.
var Nevers = []Never{
	{From: "node/...", To: "sim/...", Reason: "a server does not know which world it is in"},
	{From: "client/...", To: "sim/...", Reason: "a client does not know which world it is in"},
	{From: "recipes/...", To: "sim/...", Reason: "a recipe does not know which world it is in"},
	{From: "sim/...", To: "node/...", Reason: "a service enters as sim.Server, so that others can be simulated"},
	{From: "workloads/...", To: "checkers/...", Reason: "what drives the system must not know how it is judged"},
	{From: "checkers/...", To: "sim/...", Reason: "evidence from a real cluster is judged by the same checkers"},
	{From: "checkers/...", To: "node/...", Reason: "a judge that shares code with the accused shares its mistakes"},
	{From: "checkers/...", To: "scenarios/...", Reason: "results are defined below the checkers, in history/outcome"},
	{From: "reports/...", To: "scenarios/...", Reason: "results are defined below the reports, in history/outcome"},
	{From: "reports/...", To: "sim/...", Reason: "reports render and never run anything again"},
	{From: "reports/...", To: "checkers/...", Reason: "reports render and never decide"},
}
