package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/exact/overlay"
	"github.com/zoobreak/zoobreak/sim/guest"
)

const mainPackage = self.Main

// tier is how exactly guests are to be run.
type tier string

// The tiers of --tier, and of the environment where there is no flag.
const (
	tierA   tier = "A" // on the stock Go runtime
	tierB   tier = "B" // exactly, or not at all
	anyTier tier = ""  // exactly if that is possible
	tierEnv      = self.TierEnv
)

// addTier gives a command the flag.
func addTier(c *cobra.Command) {
	c.Flags().String("tier", os.Getenv(tierEnv), "`tier` for unmodified Go clients: B is deterministic and needs Go; A uses the stock runtime (default: $"+tierEnv+", or B if possible)")
	c.Flags().Lookup("tier").DefValue = "" // or the help would name a second default
}

func parseTier(text string) (tier, error) {
	if t := tier(strings.ToUpper(strings.TrimSpace(text))); t == tierA || t == tierB || t == anyTier {
		return t, nil
	}
	return "", usage("--tier is %q; it must be A or B", text)
}

// exactly sees to it that guests, if there are any in the scenarios, run in tier B: a copy of this
// program that is built for it takes over. Where that is impossible it says why, and returns.
func exactly(c *cobra.Command, chosen ...*scenarios.Scenario) error {
	return exactlyAfter(func() {}, c, chosen...)
}

// exactlyAfter does something first if the copy has yet to be built, which takes up to a minute.
func exactlyAfter(first func(), c *cobra.Command, chosen ...*scenarios.Scenario) error {
	text, err := c.Flags().GetString("tier")
	if err != nil { // the command has no such flag
		text = os.Getenv(tierEnv)
	}
	t, err := parseTier(text)
	switch {
	case err != nil || !slices.ContainsFunc(chosen, (*scenarios.Scenario).HasInProcessGuests):
		return err
	case guest.Exact && t == tierA:
		return usage("--tier A: this program is built with the deterministic runtime")
	case guest.Exact || t == tierA:
		return nil
	}
	why := becomeExact(first)
	if err := fallBack(t, why); err != nil {
		return err
	}
	return withoutMode(tierBLost(why), chosen, func(x settings.Settings) bool { return x.Strict })
}

// onlyInTierB is what a program loses on the stock runtime.
const onlyInTierB = "exact replays, simulated net and os, and the pauses, kills, clock faults and slowness of Go programs"

// fallBack is the end of an attempt at tier B that failed.
func fallBack(t tier, why error) error {
	if t == tierB {
		return usage("--tier B: %v", why)
	}
	warnOfFallBack(why)
	return nil
}

func warnOfFallBack(why error) {
	warnNow(os.Stderr, warnings.MachineLimit, "running on the stock Go runtime, without %s: %v", onlyInTierB, why)
}

// tierBLost returns the warning of a hunt that falls back. It leaves out the compiler's errors, which fallBack prints once.
func tierBLost(why error) history.Warning {
	const mode, lost = "the deterministic runtime", "the test runs without " + onlyInTierB
	if unfit := new(overlay.UnfitError); errors.As(why, &unfit) {
		return warnings.ModeLost(mode, unfit.Release, lost, "select an earlier release of Go with GOTOOLCHAIN, or update zoobreak")
	}
	return warnings.ModeLost(mode, "this build", lost, printable.Line(why.Error()))
}

// exactToolchain returns the go command of a directory, set up to build for tier B.
func exactToolchain(dir string) (*overlay.Toolchain, error) {
	if err := self.NeedGo(); err != nil {
		return nil, fmt.Errorf("building the deterministic runtime needs Go, and %w", err)
	}
	return overlay.Prepare(dir)
}

// becomeExact returns only if it fails.
func becomeExact(first func()) error {
	t, err := exactToolchain("")
	if err != nil {
		return err
	}
	progress := watchBuild("the deterministic copy")
	t.Progress = progress
	file, err := t.Copy(mainPackage, func() {
		first()
		fmt.Fprintf(os.Stderr, "zoobreak: building a deterministic copy of zoobreak (with a patched runtime of %s); this is done once, and takes about a minute\n", t.Release)
		progress.restart()
	})
	progress.done()
	if err != nil {
		return err
	}
	os.Setenv(self.CommandEnv, string(self.Program()))
	syscall.Exec(file, append([]string{file}, os.Args[1:]...), os.Environ())
	return runInstead(file)
}

// runInstead is for systems on which a process cannot become another one.
func runInstead(file string) error {
	c := exec.Command(file, os.Args[1:]...)
	c.Stdin, c.Stdout, c.Stderr = os.Stdin, os.Stdout, os.Stderr
	err := c.Run()
	var ended *exec.ExitError
	if err == nil || errors.As(err, &ended) {
		os.Exit(c.ProcessState.ExitCode())
	}
	return err
}
