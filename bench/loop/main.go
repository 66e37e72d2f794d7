package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	beforeFlag = flag.String("before", "", "the `directory` of the older checkout, or a commit; both sides run its recipes")
	afterFlag  = flag.String("after", "..", "the `directory` of the newer checkout")
	rowsFlag   = flag.String("rows", "defaults,lock,mistakes,redis,java,module,curator,services,passing,correct,build", "what to measure")
	onlyFlag   = flag.String("only", "", "measure only the cases whose names match this regular `expression`")
	nameFlag   = flag.String("name", "orders", "the name of the recipes' subtests, which decides what their seeds draw")
	seedsFlag  = flag.Int("seeds", 200, "how many seeds each correct recipe passes")
	keepFlag   = flag.String("keep", "", "keep the older checkout's results in this `file`, and use those that it has")
)

func main() {
	flag.Parse()
	log.SetFlags(0)
	if *beforeFlag == "" || flag.NArg() > 0 {
		log.Fatal("usage: loop -before CHECKOUT [flags]")
	}
	if err := run(); err != nil {
		log.Fatal("loop: ", err)
	}
}

// comparison measures cases with both checkouts.
type comparison struct {
	before, after *checkout
	only          *regexp.Regexp
	kept          map[string]sample // of the older checkout, by the name of the case
	differing     []string          // the cases whose exit codes differ
}

func run() error {
	if err := adoptOrphans(); err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "loop")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	c, err := newComparison(scratch)
	if err != nil {
		return err
	}
	var selected []row
	for name := range strings.SplitSeq(*rowsFlag, ",") {
		r, known := rows(c.before)[name]
		if !known {
			return fmt.Errorf("-rows: there is no %q; the rows are %s", name, flag.Lookup("rows").DefValue)
		}
		selected = append(selected, r)
	}
	fmt.Println("| case | CPU s before | after | ratio | peak MiB | exit codes, or faults/operations/clients of the plan |\n|---|---|---|---|---|---|")
	for _, r := range selected {
		if err := c.compare(r); err != nil {
			return err
		}
	}
	if len(c.differing) > 0 {
		return fmt.Errorf("the verdicts differ for %s", strings.Join(c.differing, ", "))
	}
	return nil
}

func newComparison(scratch string) (c *comparison, err error) {
	c = &comparison{kept: map[string]sample{}}
	if c.only, err = regexp.Compile(*onlyFlag); err != nil {
		return nil, fmt.Errorf("-only: %w", err)
	}
	older := *beforeFlag
	if _, err := os.Stat(older); err != nil {
		older = filepath.Join(scratch, "release")
		if err := extract(*beforeFlag, older); err != nil {
			return nil, fmt.Errorf("-before is neither a directory nor a commit: %w", err)
		}
	}
	recipes := os.DirFS(filepath.Join(older, "bench", "recipes"))
	if c.before, err = newCheckout(older, filepath.Join(scratch, "before"), recipes); err != nil {
		return nil, fmt.Errorf("-before: %w", err)
	}
	if c.after, err = newCheckout(*afterFlag, filepath.Join(scratch, "after"), recipes); err != nil {
		return nil, fmt.Errorf("-after: %w", err)
	}
	if c.kept, err = readJSON(*keepFlag, c.kept); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("-keep: %w", err)
	}
	return c, nil
}

// compare prints a line for each case, and one for their sum if the row has one.
func (c *comparison) compare(r row) error {
	var sumBefore, sumAfter sample
	var plans, larger int
	for _, m := range r.cases {
		if !c.only.MatchString(m.name) {
			continue
		}
		before, after, err := c.measure(m, r)
		if err != nil {
			return err
		}
		sizes := fmt.Sprintf("%d, then %d", before.Exit, after.Exit)
		if before.Exit != after.Exit {
			c.differing = append(c.differing, m.name)
			log.Printf("%s, before:\n%s\nafter:\n%s", m.name, before.output, after.output)
		}
		if before.Plan != nil && after.Plan != nil {
			sizes = fmt.Sprintf("%v, then %v", before.Plan, after.Plan)
			plans++
			if after.Plan.exceeds(before.Plan) {
				larger++
			}
		}
		printLine(m.name, before, after, sizes)
		sumBefore, sumAfter = sumBefore.plus(before), sumAfter.plus(after)
	}
	switch {
	case r.sum == "" || sumBefore.CPU == 0:
	case plans > 0:
		printLine(r.sum, sumBefore, sumAfter, fmt.Sprintf("%d of %d are no larger", plans-larger, plans))
	default:
		printLine(r.sum, sumBefore, sumAfter, "")
	}
	return nil
}

func (s sample) plus(other sample) sample {
	return sample{CPU: s.CPU + other.CPU, Memory: max(s.Memory, other.Memory)}
}

func printLine(name string, before, after sample, plans string) {
	fmt.Printf("| %s | %.1f | %.1f | %.3f | %d, then %d | %s |\n", name, before.CPU, after.CPU, after.CPU/before.CPU, before.Memory, after.Memory, plans)
}

func (c *comparison) measureBefore(m benchCase) (sample, error) {
	if s, known := c.kept[m.name]; known {
		return s, nil
	}
	s, err := m.measure(c.before)
	if err != nil || *keepFlag == "" {
		return s, err
	}
	c.kept[m.name] = s
	data, err := json.MarshalIndent(c.kept, "", "  ")
	if err != nil {
		return s, err
	}
	return s, os.WriteFile(*keepFlag, data, 0o666)
}

// readJSON returns value with what the file has.
func readJSON[T any](file string, value T) (T, error) {
	data, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(data, &value)
	}
	return value, err
}
