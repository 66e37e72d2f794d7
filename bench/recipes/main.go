package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/bench/recipes/coord"
	"github.com/zoobreak/zoobreak/bench/recipes/services"
)

// shortSeeds is how many seeds go test -short runs.
const shortSeeds = 20

func main() {
	names := flag.String("names", "orders,billing,search", "the names of subtests; each draws other plans from the same seeds")
	only := flag.String("mistakes", "", "hunt only the mistakes that match this regular expression")
	seeds := flag.Int("seeds", 200, "how many seeds a mistake gets at most")
	ofServices := flag.Bool("services", false, "the binaries are tests of package services, and not of coord")
	shrinks := flag.Bool("shrink", false, "shrink each finding, count its faults, and replay its plan on the correct form")
	processes := flag.Bool("processes", false, "also hunt with each client in a process of its own, with the first binary")
	keep := flag.String("keep", "", "copy the findings into this new `folder`, for bench/leads")
	together := flag.Int("together", 0, "with -services: hunt so many combinations of three mistakes, which each name draws anew")
	faults := flag.String("faults", "", "hunt no mistakes, but count the faults of each pattern in the `tests` that match this regular expression")
	flag.Parse()
	log.SetFlags(0)
	pattern, err := regexp.Compile(*only)
	if err != nil {
		log.Fatal("recipes: -mistakes: ", err)
	}
	if flag.NArg() == 0 {
		log.Fatal("usage: recipes [flags] TEST-BINARY...")
	}
	var columns []*hunter
	for _, binary := range flag.Args() {
		for name := range strings.SplitSeq(*names, ",") {
			columns = append(columns, &hunter{binary: binary, name: name, seeds: *seeds, shrinks: *shrinks, keep: *keep})
		}
	}
	for _, h := range columns { // which does not see those that are appended
		if *processes && h.binary == flag.Arg(0) {
			apart := *h
			apart.processes = true
			columns = append(columns, &apart)
		}
	}
	mistakes := coord.Mistakes
	if *ofServices {
		mistakes = services.Mistakes
	}
	mistakes = slices.DeleteFunc(slices.Clone(mistakes), func(m coord.Mistake) bool { return !pattern.MatchString(m.Name) })
	switch {
	case *faults != "":
		err = measureFaults(columns, *faults)
	case *together == 0:
		err = measure(columns, mistakes)
	case *ofServices:
		err = measureTogether(columns, mistakes, *together)
	default:
		err = errors.New("-together needs -services")
	}
	if err != nil {
		log.Fatal("recipes: ", err)
	}
}

// measure prints a Markdown table with the first failing seed of each mistake.
func measure(columns []*hunter, mistakes []coord.Mistake) error {
	fmt.Print("| mistake |")
	for _, h := range columns {
		fmt.Printf(" %s, %s |", h.label(), h.name)
	}
	fmt.Printf(" rules |\n%s|\n", strings.Repeat("|---", len(columns)+2))
	early, found, small := make([]int, len(columns)), make([]int, len(columns)), make([]int, len(columns))
	for _, m := range mistakes {
		label := m.Name
		if m.Catalogue != "" {
			label += " (" + m.Catalogue + ")"
		}
		fmt.Printf("| %s |", label)
		var rules []string
		for i, h := range columns {
			f, err := h.find(m)
			if err != nil {
				return fmt.Errorf("%s: %w", m.Name, err)
			}
			if f == nil {
				fmt.Print(" missed |")
				continue
			}
			if h.processes && f.Tier != "process" {
				fmt.Print(" needs shared memory |")
				continue
			}
			fmt.Printf(" %s |", h.cell(f))
			if len(f.Plan.Faults) <= 1 {
				small[i]++
			}
			rules = append(rules, f.Rule)
			found[i]++
			if f.Plan.Seed <= shortSeeds {
				early[i]++
			}
		}
		slices.Sort(rules)
		fmt.Printf(" %s |\n", strings.Join(slices.Compact(rules), ", "))
	}
	fmt.Print("| CPU s |")
	for _, h := range columns {
		fmt.Printf(" %.0f |", h.cpu.Seconds())
	}
	fmt.Println(" |")
	fmt.Printf("\nOf %d mistakes, the first %d seeds found %v, and all seeds %v.\n", len(mistakes), shortSeeds, early, found)
	if columns[0].shrinks {
		fmt.Printf("Of those, %v were shrunk to at most one fault. The correct forms pass every shrunk plan.\n", small)
	}
	return nil
}

func (h *hunter) label() string {
	if h.processes {
		return "processes"
	}
	return filepath.Base(h.binary)
}

func (h *hunter) cell(f *finding) string {
	if h.shrinks {
		return fmt.Sprintf("%d; faults: %d", f.Plan.Seed, len(f.Plan.Faults))
	}
	return fmt.Sprint(f.Plan.Seed)
}
