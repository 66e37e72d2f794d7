package main

import (
	"errors"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/zoo"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/plots"
)

// plotZoo draws a curve for each strategy: how many of the bugs its hunts had found, in the median, after how much
// processor time. A second file, NAME-by-bug, has that time for each bug.
func plotZoo(file string, all zoo.Results) error {
	g := plots.Graph{
		Title: "Bugs found", X: plots.Axis{Label: "CPU time of one hunt (s)", Log: true, Least: 0.01}, Y: plots.Axis{Label: "bugs"},
	}
	for _, name := range search.Names() {
		if line := foundBy(name, all); len(line) > 0 {
			g.Series = append(g.Series, plots.Series{Name: name, Points: line, Line: true})
		}
	}
	ext, each := filepath.Ext(file), byBug(all, g.X)
	return errors.Join(saveGraph(file, 8, g), saveGraph(strings.TrimSuffix(file, ext)+"-by-bug"+ext, plots.ListHeight(len(each.Y.Names)+1), each))
}

func saveGraph(file string, height float64, g plots.Graph) error {
	picture, err := plots.Graphs(plots.Format(strings.TrimPrefix(filepath.Ext(file), ".")), height, []plots.Graph{g})
	if err != nil {
		return err
	}
	return ownfiles.WriteNamed(file, picture)
}

// byBug has a line for each bug, and on it a point for each strategy that found it in most hunts.
func byBug(all zoo.Results, x plots.Axis) plots.Graph {
	g := plots.Graph{Title: "Time to the first failure: median and range; a miss counts as its budget", X: x, Y: plots.Axis{Label: "bug"}}
	for _, r := range slices.Backward(all) {
		if !slices.Contains(g.Y.Names, string(r.Bug)) {
			g.Y.Names = append(g.Y.Names, string(r.Bug))
		}
	}
	for i, name := range search.Names() {
		s, apart := plots.Series{Name: name}, 0.3-0.12*float64(i)
		for _, r := range all {
			if t := r.Seconds(); r.Strategy == name && !math.IsInf(t.Median, 1) {
				s.Points = append(s.Points, plots.Point{X: t.Median, Y: float64(slices.Index(g.Y.Names, string(r.Bug))) + apart, Low: t.Least, High: min(t.Most, r.Budget.Seconds())})
			}
		}
		if len(s.Points) > 0 {
			g.Series = append(g.Series, s)
		}
	}
	return g
}

func foundBy(strategy string, all zoo.Results) (line []plots.Point) {
	var seconds []float64
	for _, r := range all {
		if s := r.Seconds().Median; r.Strategy == strategy && !math.IsInf(s, 1) {
			seconds = append(seconds, s)
		}
	}
	sorting.Values(seconds)
	for i, s := range seconds {
		line = append(line, plots.Point{X: s, Y: float64(i + 1)})
	}
	return line
}
