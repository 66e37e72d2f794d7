package page

import (
	"encoding/base64"
	"fmt"
	"html/template"
	"slices"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// source is the code around one call of a step's stack.
type source struct {
	recorded.Line
	Lines []line // none if the run could not read the file
}

// maxSources is how many calls of a stack show their code.
const maxSources = 4

// Sources returns the code of a step's call site, innermost call first.
func (v view) Sources(s travel.Step) (all []source) {
	a := v.F.Outcome.History.Annotations
	stack := a.Stack(s.Stack)
	for _, l := range stack[:min(len(stack), maxSources)] {
		all = append(all, source{l, codeAround(a, l.File, l.Number)})
	}
	return all
}

// Culprit returns the code around the line to look at first, or nil.
func (v view) Culprit() *source {
	file, number := v.F.Line()
	if file == "" {
		return nil
	}
	return &source{recorded.Line{File: file, Number: number}, codeAround(v.F.Outcome.History.Annotations, file, number)}
}

func codeAround(a *recorded.Annotations, file string, number int) (all []line) {
	i := slices.IndexFunc(a.Sources, func(x recorded.Excerpt) bool { return x.Around.File == file && x.Around.Number == number })
	if i < 0 {
		return nil
	}
	for j, text := range a.Sources[i].Text {
		n := a.Sources[i].First + j
		all = append(all, line{Text: fmt.Sprintf("%4d  %s\n", n, text)})
		if n == number {
			all[j].Kind = "here"
		}
	}
	return all
}

// Plot returns the timeline's plot as the source of an image, in which no script runs. It is empty without one.
func (v view) Plot() template.URL {
	if len(v.F.Plot) == 0 {
		return ""
	}
	return template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(v.F.Plot))
}
