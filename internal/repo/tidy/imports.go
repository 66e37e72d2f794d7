package tidy

import (
	"fmt"
	"slices"
	"strings"
)

// folders is the order of the top folders, from the bottom up. A package imports only from its own row and from earlier ones.
var folders = [][]string{
	{"internal/lib"},
	{"net", "disk", "clock", "wire"},
	{"history"},
	{"recipes", "node", "client"},
	{"sim"},
	{"server"},
	{"checkers"},
	{"workloads"},
	{"reports"},
	{"scenarios"},
	{"hunt"},
	{"cmd", "zootest", "zooserver"},
	{"internal/testkit", "internal/repo", "examples", "bench", "docs", strings.TrimSuffix(modulePrefix, "/")}, // not the product
}

// rowOf returns the row of a package in folders, or -1.
func rowOf(path string) int {
	return slices.IndexFunc(folders, func(row []string) bool {
		return slices.ContainsFunc(row, func(folder string) bool { return matchesPattern(path, folder+"/...") })
	})
}

// checkFolders complains about each import that points up, and about packages outside the folders.
func checkFolders(packages []*Package) (all []Complaint) {
	for _, p := range packages {
		row := rowOf(p.Path)
		if row < 0 {
			all = append(all, Complaint{p.Path, "folders", "the package is in no folder of the design: see ARCHITECTURE.md"})
			continue
		}
		for _, path := range p.Imports {
			if own, ok := strings.CutPrefix(path, modulePrefix); ok && rowOf(own) > row {
				all = append(all, Complaint{p.Path, "folders", "the import of " + own + " points up"})
			}
		}
	}
	return sorted(all)
}

// Never forbids that From reaches To, however many packages lie between. A pattern that ends in "/..." means the package and
// everything below it.
type Never struct {
	From, To string
	Except   []string
	Reason   string
}

// Nevers are imports that the order of the folders would allow.
var Nevers = []Never{
	{From: "sim/...", To: "node/...", Reason: "a service enters as sim.Server, so that others can be simulated"},
	{From: "checkers/...", To: "node/...", Reason: "a checker that shares code with the server shares its mistakes"},
	{From: "checkers/...", To: "sim", Reason: "the history of a real cluster gets the same checkers"},
	{From: "workloads", To: "checkers/...", Reason: "the built-in clients must not know how they are checked"},
	{From: "workloads/drill", To: "checkers/...", Reason: "the same"},
	{From: "reports/...", To: "sim/...", Reason: "reports never run anything"},
	{
		From: "reports/...", To: "checkers/...", Reason: "reports never decide, and only describe anomalies, defects and declarations",
		Except: []string{"checkers/isolation", "checkers/defects", "checkers/declared"},
	},
}

// isStandard reports whether a full import path is of the standard library: only there
// does the first element have no dot.
func isStandard(path string) bool {
	first, _, _ := strings.Cut(path, "/")
	return !strings.Contains(first, ".")
}

func relative(path string) string { return strings.TrimPrefix(path, modulePrefix) }

// checkNevers complains about every forbidden pair that is connected in any way.
func checkNevers(packages []*Package, nevers []Never) (all []Complaint) {
	for _, p := range packages {
		for _, n := range nevers {
			if !matchesPattern(p.Path, n.From) {
				continue
			}
			for _, d := range n.reached(p) {
				all = append(all, Complaint{p.Path, "never", fmt.Sprintf("package %s reaches %s, directly or through others, and never may: %s", p.Path, d, n.Reason)})
			}
		}
	}
	return sorted(all)
}

func (n Never) reached(p *Package) (found []string) {
	for _, d := range p.Deps {
		if own, ok := strings.CutPrefix(d, modulePrefix); ok && matchesPattern(own, n.To) && !slices.Contains(n.Except, own) {
			found = append(found, own)
		}
	}
	return found
}

func matchesPattern(path, pattern string) bool {
	base, below := strings.CutSuffix(pattern, "/...")
	return path == base || below && strings.HasPrefix(path, base+"/")
}
