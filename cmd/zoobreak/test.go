package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/progress"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/exact/overlay"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func testCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "test [--seeds FIRST..LAST] [--schedule ORDER] [--tier A|B] [go test arguments]",
		Short: "Run go test with one build, on the deterministic runtime",
		Long: `Under plain go test, a hunt builds a second binary on a patched Go runtime, in which the seed decides the order
of goroutines, map iteration and select. Test builds only that one, and runs all tests in it. The patch is
applied to a cached overlay, not to your Go installation.

  --seeds FIRST..LAST  the seeds that each zootest.Hunt runs
  --schedule ORDER     goroutine order: fifo, random:N, pct:N, random-fine:N or pct-fine:N
  --tier A|B           B fails if the patched runtime is unavailable; A uses the stock runtime

All other arguments go to go test, including -tags.`,
		Example:            `  zoobreak test -tags integration ./...`,
		DisableFlagParsing: true,
		RunE: func(c *cobra.Command, args []string) error {
			own, rest, err := split(args, "--seeds", "--schedule", "--tier")
			switch {
			case err != nil:
				return err
			case len(rest) > 0 && (rest[0] == "--help" || rest[0] == "-h"):
				return c.Help()
			}
			return goTest(own, rest)
		},
	}
}

// split takes out flags that are ours: the others belong to go test.
func split(args []string, names ...string) (own map[string]string, rest []string, err error) {
	own = map[string]string{}
	for i := 0; i < len(args); i++ {
		name, value, given := strings.Cut(args[i], "=")
		switch {
		case args[i] == "-args" || args[i] == "--args":
			return own, append(rest, args[i:]...), nil
		case !slices.Contains(names, name):
			rest = append(rest, args[i])
			continue
		case !given && i+1 == len(args):
			return nil, nil, usage("%s needs a value", name)
		case !given:
			i++
			value = args[i]
		}
		own[name] = value
	}
	return own, rest, nil
}

func goTest(own map[string]string, args []string) error {
	env, err := testEnv(own)
	if err != nil {
		return err
	}
	text, given := own["--tier"]
	if !given {
		text = os.Getenv(tierEnv)
	}
	t, err := parseTier(text)
	if err != nil {
		return err
	}
	if err := self.NeedGo(); err != nil {
		return usage("test runs go test: %v", err)
	}
	c := exec.Command("go", append([]string{"test"}, args...)...)
	if t == tierA {
		env = append(env, tierEnv+"="+string(tierA))
	} else if inTierB, why := exactGoTest(args); why == nil {
		c = inTierB
	} else if t == tierB { // otherwise each test builds its own copy, or says why it cannot
		return fallBack(t, why)
	}
	relay, stopRelay := progress.Relay(os.Stderr)
	defer stopRelay()
	c.Env = slices.Concat(c.Environ(), env, relay)
	c.Stdin, c.Stdout, c.Stderr = os.Stdin, os.Stdout, os.Stderr
	var ended *exec.ExitError
	if err := lifeline.RunInForeground(c); errors.As(err, &ended) {
		return exit{code: ended.ExitCode()}
	} else if err != nil {
		return usage("%v", err)
	}
	return nil
}

// exactGoTest returns go test in tier B. That tier's tag and overlay are in GOFLAGS, which flags of the same names replace.
func exactGoTest(args []string) (*exec.Cmd, error) {
	build, rest := cmdline.ParseBuild(args)
	if build.Overlay != "" {
		return nil, errors.New("-overlay would replace the overlay of the Go runtime")
	}
	if coversStandardLibrary(build.Dir, rest) {
		return nil, errors.New("-coverpkg includes the standard library, which zoobreak test patches; name only the packages under test")
	}
	toolchain, err := exactToolchain(build.Dir)
	if err != nil {
		return nil, err
	}
	build = build.KeepingTag(exact.Tag)
	if linker := build.Value("ldflags"); linker != "" {
		build.Flags = append(build.Flags, "-ldflags="+linker+" "+overlay.KeepSymbols)
	}
	prebuild(toolchain, "", build)
	return toolchain.Command("", slices.Concat([]string{"test"}, build.Args(), rest)...), nil
}

// testEnv is what the tests are told.
func testEnv(own map[string]string) (env []string, err error) {
	if seeds, given := own["--seeds"]; given {
		if _, err := scenarios.ParseSeeds(seeds); err != nil {
			return nil, usage("--seeds %v", err)
		}
		env = append(env, hunt.SeedsEnv+"="+seeds)
	}
	if schedule, given := own["--schedule"]; given {
		if _, err := guest.ParseSchedule(schedule); err != nil {
			return nil, usage("--schedule: %v", err)
		}
		env = append(env, hunt.ScheduleEnv+"="+schedule)
	}
	return append(env, self.CommandEnv+"="+string(self.Program())), nil
}

func envCommand() *cobra.Command {
	return &cobra.Command{
		Use: "env", Short: "Print the shell environment that makes go build as zoobreak test does", Args: cobra.NoArgs,
		Long: `Env prints the variables that make go test, dlv test and editors build as zoobreak test does:

  eval "$(zoobreak env)"

They put the build tag zoobreak_exact into GOFLAGS. If you pass -tags yourself, include that tag.`,
		RunE: func(c *cobra.Command, _ []string) error {
			t, err := exactToolchain("")
			if err != nil {
				return usage("%v", err)
			}
			vars := map[string]string{}
			for _, v := range t.Env {
				name, value, _ := strings.Cut(v, "=")
				vars[name] = value
				if !asJSON(c) {
					fmt.Fprintf(c.OutOrStdout(), "export %s='%s'\n", name, strings.ReplaceAll(value, "'", `'\''`))
				}
			}
			if asJSON(c) {
				return printJSON(c, vars)
			}
			return nil
		},
	}
}
