package main

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

func main() {
	var b bench
	flag.StringVar(&b.binary, "zoobreak", "zoobreak", "the `binary` to measure")
	flag.IntVar(&b.first, "first", 1, "the first seed")
	flag.IntVar(&b.seeds, "seeds", 20, "how many seeds each form runs")
	flag.IntVar(&b.safeSeeds, "safe", 200, "how many seeds the safe server must pass with built-in calls; 0 leaves that out")
	flag.Parse()
	if err := b.measure(flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "calls:", err)
		os.Exit(1)
	}
}

type bench struct {
	binary, dir             string
	first, seeds, safeSeeds int
}

// measure prints the table for the stores with some names, or for all.
func (b *bench) measure(names []string) (err error) {
	chosen := slices.DeleteFunc(slices.Clone(stores), func(s store) bool { return len(names) > 0 && !slices.Contains(names, s.name) })
	if len(chosen) < len(names) {
		return fmt.Errorf("the stores are redis and http, not %v", names)
	}
	b.dir, err = os.MkdirTemp("", "bench-calls")
	if err != nil {
		return err
	}
	defer os.RemoveAll(b.dir)
	if err := os.WriteFile(filepath.Join(b.dir, "store.py"), pythonStore, 0o644); err != nil {
		return err
	}
	fmt.Println("| store | calls | seeds | operations | seeds that pass | seeds with SET-lost | CPU s | times as fast |")
	fmt.Println("|---|---|--:|--:|--:|--:|--:|--:|")
	for _, s := range chosen {
		if err := cmp.Or(b.compare(s, true), b.compare(s, false), b.checkSafe(s)); err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
	}
	return nil
}

// compare hunts a server in both forms. The times of one that loses writes include confirming and saving the findings.
func (b *bench) compare(s store, loses bool) error {
	name, arguments := s.name+", safe", s.safe
	if loses {
		name, arguments = s.name, s.lossy
	}
	commands, err := b.hunt(s.file(arguments, s.commands), b.seeds)
	if err != nil {
		return err
	}
	commands.print(name, "commands", "")
	builtIn, err := b.hunt(s.file(arguments, s.builtIn), b.seeds)
	if err != nil {
		return err
	}
	builtIn.print(name, "built in", fmt.Sprintf("%.1f", commands.cpu.Seconds()/builtIn.cpu.Seconds()))
	if loses && (commands.lost == 0 || builtIn.lost == 0) {
		return fmt.Errorf("a form has not found the loss in %d seeds", b.seeds)
	}
	return nil
}

func (b *bench) checkSafe(s store) error {
	if b.safeSeeds == 0 {
		return nil
	}
	safe, err := b.hunt(s.file(s.safe, s.builtIn), b.safeSeeds)
	if err != nil {
		return err
	}
	safe.print(s.name+", safe", "built in", "")
	if safe.exitCode != 0 {
		return fmt.Errorf("the hunt of the safe server exits with %d", safe.exitCode)
	}
	return nil
}
