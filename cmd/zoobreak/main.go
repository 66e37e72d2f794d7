package main

import (
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// The exit codes. Scripts rely on them.
const (
	exitNothing   = 0  // nothing found
	exitViolation = 1  // a rule is broken
	exitUnknown   = 2  // undecided, or there was nothing to look at
	exitUsage     = 64 // the command line, or a file that it names, is wrong; serve: an address or directory is taken
	exitInternal  = 70 // a deterministic scenario ran differently, or zoobreak itself failed
)

// exit is an error that carries an exit code. Without a sentence it is silent: what there
// is to say has been printed.
type exit struct {
	code     int
	sentence string
}

func (e exit) Error() string { return e.sentence }

// internal wraps what is zoobreak's fault, or the machine's, unless a worker says that it
// is the caller's.
func internal(err error) error {
	if err == nil {
		return nil
	}
	var refused *trial.RefusedError
	if errors.As(err, &refused) {
		return exit{exitUsage, printable.Line(refused.Why)}
	}
	if setup := new(history.SetupError); errors.As(err, &setup) {
		return exit{exitUsage, printable.Lines(setup.Error())}
	}
	return exit{exitInternal, err.Error()}
}

// usage is a mistake of the caller. Each argument stays on one line: it may be text from a user's file.
func usage(format string, args ...any) error {
	return exit{exitUsage, printable.Sprintf(format, args...)}
}

// usageWithOutput is usage, followed by what a tool has printed.
func usageWithOutput(output []byte, format string, args ...any) error {
	return exit{exitUsage, printable.Sprintf(format, args...) + "\n" + strings.TrimSpace(string(output))}
}

func main() {
	if os.Getenv(worker.Env) != "" {
		work()
		return
	}
	c := root()
	c.PersistentPreRunE = tryLargeInput // not in root, because only this program can run itself again
	c.SetOut(printable.NewWriter(os.Stdout))
	c.SetErr(printable.NewWriter(os.Stderr))
	err := c.Execute()
	if err == nil {
		return
	}
	var e exit
	if !errors.As(err, &e) {
		e = exit{exitUsage, err.Error()} // cobra's own complaints are about the command line
	}
	if e.sentence != "" {
		fmt.Fprintln(c.ErrOrStderr(), "zoobreak:", withProgramName(e.sentence))
	}
	os.Exit(e.code)
}

// work is this program as a worker. An interrupt is for the parent, who lets workers
// finish what they run.
func work() {
	signal.Ignore(os.Interrupt)
	inheritInvocation()
	if err := worker.Serve(worker.InFile(), worker.OutFile(), find); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(exitInternal)
	}
}

func root() *cobra.Command {
	cobra.EnableCommandSorting = false // each group is in the order of use
	c := &cobra.Command{
		Use: "zoobreak",
		Long: `zoobreak tests distributed systems by deterministic simulation with fault injection: ZooKeeper's recipes and
clients on a built-in ensemble, and unmodified servers and clusters that a scenario file describes.
A seed determines a whole run, so each failure comes back as a small plan that replays.

Start with one of:
  zoobreak hunt naive-b13               break a lock on the built-in ZooKeeper
  zoobreak hunt -- python3 worker.py    test your ZooKeeper client, in any language
  zoobreak test ./...                   run your Go tests that use the package zootest
  zoobreak hunt redis.yaml              test a server or a cluster; docs/systems.md describes the file`,
		SilenceErrors: true, SilenceUsage: true,
	}
	c.PersistentFlags().Bool("json", false, "print JSON lines instead of text")
	addGroup(c, "Everyday:", huntCommand(), testCommand(), takesProgramOfPlan(replayCommand()), takesProgram(runCommand()),
		plansCommand(), checkCommand(), mergeCommand(), listCommand(), explainCommand(), envCommand(), versionCommand())
	c.SetHelpCommandGroupID("Everyday:")
	addGroup(c, "Inspecting a finding:", uiCommand(), takesProgramOfPlan(inspectCommand()), takesProgramOfPlan(shrinkCommand()),
		takesProgramOfPlan(analyseCommand()), reportCommand(), exportCommand(), versionsCommand(), playCommand())
	addGroup(c, "Running a server:", serveCommand(), fsckCommand())
	addGroup(c, "For maintainers:", takesProgram(doctorCommand()), soakCommand(), zooCommand())
	c.CompletionOptions.DisableDefaultCmd = true
	return c
}

func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title})
	for _, c := range commands {
		c.GroupID = title
		root.AddCommand(c)
	}
}
