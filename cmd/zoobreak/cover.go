package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/codecov"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// pool returns the workers of a hunt, and the tally of their code coverage if there is any. An instrumented zoobreak
// measures it unless told not to.
func (f huntFlags) pool(c *cobra.Command, hunted []*scenarios.Scenario) (*worker.Pool, *codecov.Tally, error) {
	wanted := f.set.Cover || codecov.Instrumented() && f.set.Origin("cover").Name == ""
	// For a user's programs, zoobreak's own code matters only as the guide of a strategy.
	guides := f.set.Strategy != "" && len(f.test.folders) == 0 && c.Flags().Changed("cover")
	if wanted && (guides || !f.coversProcesses(hunted)) {
		pool, tally, err := instrumentedPool(f.set.Workers)
		if err == nil {
			return pool, tally, nil
		}
		warnNow(c.ErrOrStderr(), warnings.MachineLimit, "no code coverage, so only server states guide the search: %v", err)
		asked := func(settings.Settings) bool { return c.Flags().Changed("cover") }
		if err := withoutMode(history.Warning{Kind: warnings.ToolchainLimit, Subject: "cover"}, hunted, asked); err != nil {
			return nil, nil, err
		}
	}
	pool, err := newPool(f.set.Workers)
	return pool, nil, err
}

func instrumentedPool(workers int) (*worker.Pool, *codecov.Tally, error) {
	program, err := os.Executable()
	if !codecov.Instrumented() {
		program, err = instrumentedCopy()
	}
	if err != nil {
		return nil, nil, err
	}
	pool := poolOf(program, workers)
	metadata, err := pool.CoverageMetadata()
	if err != nil {
		return nil, nil, err
	}
	source, built := self.BuiltIn()
	if !built {
		source, _ = self.Source() // without it the report says that it cannot list branches
	}
	tally, err := codecov.NewTally(metadata, source)
	return pool, tally, err
}

// instrumentedCopy returns this program, built with coverage counters in the server, the client and the recipes.
func instrumentedCopy() (file string, err error) {
	if err := self.NeedGo(); err != nil {
		return "", err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	goCommand := self.GoCommand(self.StockGo)
	if guest.Exact {
		t, err := exactToolchain("")
		if err != nil {
			return "", err
		}
		goCommand = t.Command
	} else if flags, _ := goCommand("", "env", "GOFLAGS").Output(); bytes.Contains(flags, []byte("-overlay")) {
		return "", errors.New("GOFLAGS has an -overlay, which go build -cover would ignore")
	}
	release, err := goCommand("", "env", "GOVERSION").Output() // it need not be the one that has built this program
	if err != nil {
		return "", fmt.Errorf("go env: %w", err)
	}
	if err := codecov.Supported(string(bytes.TrimSpace(release))); err != nil {
		return "", err
	}
	progress := watchBuild("with coverage counters")
	defer progress.done()
	return self.Rebuild{
		Main: mainPackage, BuiltBy: goCommand, Go: goCommand, Progress: progress,
		Flags: []string{"-covermode=count", "-coverpkg=" + codecov.Own + "," + mainPackage, "-ldflags=-s -w"},
		Cache: filepath.Join(cache, "zoobreak", "cover"), Keep: 24 * time.Hour, // each edit of the source makes another copy
		Building: func() {
			fmt.Fprintln(os.Stderr, "zoobreak: building a worker with coverage counters, once for each change of the source; --cover=false skips this")
			progress.restart()
		},
	}.Copy()
}

// coversStandardLibrary reports whether the -coverpkg among go test's arguments matches a package of the standard library.
// Go instruments a file as it is on disk, so that would undo tier B's overlay.
func coversStandardLibrary(dir string, args []string) bool {
	var patterns string
	for i, arg := range args {
		name, value, joined := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		if name == "args" {
			break
		}
		if name == "coverpkg" && !joined && i+1 < len(args) {
			patterns = args[i+1]
		} else if name == "coverpkg" {
			patterns = value
		}
	}
	if patterns == "" {
		return false
	}
	out, _ := self.StockGo(dir, append([]string{"list", "-e", "-f", "{{.Standard}}"}, strings.Split(patterns, ",")...)...).Output()
	return slices.Contains(strings.Fields(string(out)), "true")
}

// briefBranches is how many unreached error-handling branches the summary lists without -v.
const briefBranches = 10

func printCode(w io.Writer, code *reports.CodeCoverage, branches int) {
	if code != nil {
		fmt.Fprintln(w)
		code.WriteText(w, branches)
	}
}

// profile leaves the input of go tool cover next to the hunt's report.
func (p *printer) profile(tally *codecov.Tally) {
	file := filepath.Join(p.dir, reports.ProfileFile)
	if tally != nil && hunt.MakeOut(p.dir) == nil { // writing the report says why the directory cannot be used
		if err := ownfiles.Replace(file, tally.Profile()); err != nil {
			warnNow(p.c.ErrOrStderr(), warnings.MachineLimit, "the coverage profile is not saved: %v", err)
		}
	}
}
