package guest

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// Loop is a goroutine that runs without end at one instant of virtual time.
type Loop struct {
	Client int            // 0: not known
	Stack  []history.Site // it begins at the line that loops
}

// spinner returns the samples of the goroutine that was most often able to run, or none. Of several it prefers one that was seen
// at different instructions: the others may only be waiting for the processor.
func spinner(samples [][]goroutine) (best []goroutine) {
	seen := map[int][]goroutine{}
	for _, g := range slices.Concat(samples...) {
		if (g.state == "running" || g.state == "runnable") && !g.culprit().ours() {
			seen[g.id] = append(seen[g.id], g)
		}
	}
	for _, gs := range seen {
		if best == nil || cmp.Or(
			cmp.Compare(min(moves(gs), 1), min(moves(best), 1)), cmp.Compare(len(gs), len(best)),
			cmp.Compare(best[0].culprit().function, gs[0].culprit().function), cmp.Compare(best[0].id, gs[0].id)) > 0 {
			best = gs
		}
	}
	return best
}

// moves counts the samples in which a goroutine was not where it was first seen.
func moves(samples []goroutine) (n int) {
	for _, g := range samples {
		if !slices.EqualFunc(g.frames, samples[0].frames, func(a, b frame) bool { return a.function == b.function && a.offset == b.offset }) {
			n++
		}
	}
	return n
}

// loopIn finds the loop in stacks of one goroutine. It is in one of the calls that all of them share: the innermost
// whose line is in a for statement, or without the sources just the innermost.
func loopIn(stacks [][]frame) []history.Site {
	shared := sharedCalls(stacks)
	own := func(f frame) bool { return f.origin() == history.InLibrary || f.origin() == history.InTest }
	i := slices.IndexFunc(shared, func(f frame) bool { return own(f) && inLoop(f.file, f.line) })
	if i < 0 {
		i = max(slices.IndexFunc(shared, own), 0)
	}
	return sites(shared[i:])
}

// sharedCalls returns the outer calls that are in all stacks, innermost first. The first has its most frequent line.
func sharedCalls(stacks [][]frame) (shared []frame) {
	for depth := 1; ; depth++ {
		var calls []frame
		lines := map[int]int{}
		for _, s := range stacks {
			if depth > len(s) || s[len(s)-depth].function != stacks[0][len(stacks[0])-depth].function {
				return shared
			}
			calls = append(calls, s[len(s)-depth])
			lines[s[len(s)-depth].line]++
		}
		shared = slices.Insert(shared, 0, slices.MaxFunc(calls, func(a, b frame) int { return cmp.Or(lines[a.line]-lines[b.line], b.line-a.line) }))
		if len(lines) > 1 {
			return shared
		}
	}
}

// inLoop reports whether a line of a source file is in a for statement of its function.
func inLoop(file string, line int) (loops bool) {
	files := token.NewFileSet()
	source, err := parser.ParseFile(files, file, nil, parser.SkipObjectResolution)
	if err != nil {
		return false
	}
	ast.Inspect(source, func(n ast.Node) bool {
		if n == nil || line < files.Position(n.Pos()).Line || files.Position(n.End()).Line < line {
			return false
		}
		switch n.(type) {
		case *ast.ForStmt, *ast.RangeStmt:
			loops = true
		case *ast.FuncLit:
			loops = loops && line == files.Position(n.Pos()).Line
		}
		return true
	})
	return loops
}
