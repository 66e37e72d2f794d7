package tidy

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// idsPage has the numbered list of protocol invariants. A comment cites each, as A28 and its
// number, where the code enforces it.
const idsPage = "docs/design/ids.md"

var (
	pointRow = regexp.MustCompile(`(?m)^\| A28\.(\d+) \| (.+) \|$`)
	pointer  = regexp.MustCompile(`A28\.(\d+)`)
)

// checkPointers complains about points to which no comment of the servers points, and about
// comments that point to none.
func checkPointers(packages []*Package, document string) (all []Complaint) {
	points := map[int]bool{}
	rows := pointRow.FindAllStringSubmatch(document, -1)
	for i, row := range rows {
		if row[1] != strconv.Itoa(i+1) {
			all = append(all, Complaint{idsPage, "pointers", fmt.Sprintf("A28.%s is row %d of the points: they are numbered from 1, without gaps", row[1], i+1)})
		}
		n, _ := strconv.Atoi(row[1])
		points[n] = false
	}
	for _, p := range packages {
		if p.Path == "node" || strings.HasPrefix(p.Path, "node/") {
			all = append(all, p.pointsTo(points)...)
		}
	}
	for i, row := range rows {
		if !points[i+1] {
			all = append(all, Complaint{idsPage, "pointers", fmt.Sprintf("no comment in node points to A28.%d (%s): point to where it is taken care of", i+1, row[2])})
		}
	}
	return sorted(all)
}

// pointsTo marks the points to which comments of the package point.
func (p *Package) pointsTo(points map[int]bool) (all []Complaint) {
	for _, f := range p.Files {
		if f.IsTest() {
			continue // a test that names a point takes no care of it
		}
		for _, group := range f.Syntax.Comments {
			for _, found := range pointer.FindAllStringSubmatch(group.Text(), -1) {
				n, _ := strconv.Atoi(found[1])
				if _, ok := points[n]; !ok {
					all = append(all, Complaint{f.Name, "pointers", "a comment points to A28." + found[1] + ", which " + idsPage + " does not list"})
					continue
				}
				points[n] = true
			}
		}
	}
	return all
}
