package main

import (
	"embed"
	"flag"
	"fmt"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

//go:embed store
var sources embed.FS

// bugs are the values of the store's variable BUG, apart from the control.
const bugs = "partial-read,snap-no-fsync,compact-before-snap,local-read,truncate-dup,no-noop-read,torn-tail,dedup-not-in-snap," +
	"uptodate-length,commit-no-min,vote-not-persisted,ack-before-fsync,lease-wallclock,fsync-ignored,figure8,stale-reply"

func main() {
	var h hunter
	flag.StringVar(&h.zoobreak, "zoobreak", "zoobreak", "the binary that hunts")
	flag.IntVar(&h.first, "first", 30001, "the first seed")
	flag.IntVar(&h.seeds, "seeds", 150, "how many seeds a bug gets at most")
	flag.IntVar(&h.workers, "workers", 1, "how many runs happen at a time")
	chosen := flag.String("bugs", bugs, "the bugs to hunt; none is the correct store")
	files := flag.String("scenarios", "default,declared", "the scenario files to hunt them with")
	flag.Parse()
	log.SetFlags(0)
	if err := measure(h, strings.Split(*chosen, ","), strings.Split(*files, ",")); err != nil {
		log.Fatal("raft: ", err)
	}
}

// measure prints a Markdown table, with a row for each bug and a column for each scenario.
func measure(h hunter, bugs, scenarios []string) (err error) {
	if h.dir, err = os.MkdirTemp("", "raft"); err != nil {
		return err
	}
	defer os.RemoveAll(h.dir)
	if err := buildStore(h.dir); err != nil {
		return err
	}
	printRow("bug", scenarios)
	fmt.Println(strings.Repeat("|---", 1+len(scenarios)) + "|")
	found := make([]int, len(scenarios))
	for _, bug := range bugs {
		var cells []string
		for i, scenario := range scenarios {
			r, err := h.find(scenario, bug)
			if err != nil {
				return err
			}
			if r.rule != "" {
				found[i]++
			}
			cells = append(cells, r.String())
		}
		printRow(bug, cells)
	}
	var totals []string
	for _, n := range found {
		totals = append(totals, fmt.Sprintf("%d of %d", n, len(bugs)))
	}
	printRow("found", totals)
	return nil
}

func printRow(name string, cells []string) {
	fmt.Printf("| %s | %s |\n", name, strings.Join(cells, " | "))
}

// buildStore puts the store's programs and scenario files into a directory.
func buildStore(dir string) error {
	store, err := fs.Sub(sources, "store")
	if err != nil {
		return err
	}
	if err := os.CopyFS(dir, store); err != nil {
		return err
	}
	for _, program := range [][]string{{"server", "main.c", "network.c", "raft.c", "storage.c"}, {"driver", "driver.c"}} {
		cc := exec.Command("cc", append([]string{"-O2", "-Wall", "-Wno-dangling-else", "-o"}, program...)...)
		cc.Dir, cc.Stderr = dir, os.Stderr
		if err := cc.Run(); err != nil {
			return fmt.Errorf("compiling %s: %w", filepath.Join("store", program[0]), err)
		}
	}
	return nil
}
