package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// stoppedLine is the JSON line of a replay that --at has stopped.
type stoppedLine struct {
	Type      string           `json:"type"`
	At        clock.Instant    `json:"at_ns"`
	Dir       string           `json:"dir"`
	Processes []stoppedProcess `json:"processes"`
}

type stoppedProcess struct {
	Host string   `json:"host"`
	Name string   `json:"host_name,omitempty"` // in the scenario file
	ID   int      `json:"id"`                  // that it has in the simulation
	PID  int      `json:"pid,omitempty"`       // the real one, with --wait
	Args []string `json:"args"`
}

// replayAt stops a replay, and saves what its hosts have then. A runtime must run to print its stacks, so --wait holds a second replay.
func (s saved) replayAt(c *cobra.Command, plan string, f replayFlags) error {
	if s.test != nil || s.scenario.HasInProcessGuests() || len(s.scenario.Commands()) == 0 {
		return usage("--at stops real processes, and %s has none; use --until, or for a Go test -zoobreak.break", s.scenario.Name)
	}
	at, err := s.instantOf(plan, f.at)
	if err != nil {
		return err
	}
	if err := hunt.MakeOut(f.out); err != nil {
		return usage("--out: %v", err)
	}
	l := stoppedLine{Type: "stopped", At: at, Dir: filepath.Join(f.out, fmt.Sprint(s.nameOf(), "-at-", at))}
	err = s.runUntil(at, func(hosts []trap.Host) (err error) {
		l.Processes, err = saveHosts(l.Dir, hosts)
		return err
	})
	switch {
	case err != nil:
		return err
	case f.wait:
		return s.runUntil(at, func(hosts []trap.Host) error { return hold(c, l, hosts) })
	}
	return internal(printStopped(c, l))
}

func (s saved) nameOf() string {
	if s.record == nil {
		return hunt.FileName(s.plan.Scenario + "-seed-" + s.plan.Seed)
	}
	found := hunt.Found{Scenario: s.scenario, Finding: s.record.Finding}
	return hunt.FileName(found.Name())
}

// instantOf reads --at: a virtual time, or the number of a step in the timeline.
func (s saved) instantOf(plan, text string) (clock.Instant, error) {
	step, err := strconv.Atoi(text)
	if err != nil {
		d, err := time.ParseDuration(text)
		if err != nil || d <= 0 {
			return 0, usage("--at %q is neither a time after the start, such as 12.5s, nor the number of a step in the timeline", text)
		}
		return clock.Instant(d), nil
	}
	f, err := hunt.Open(strings.TrimSuffix(hunt.PlanPath(plan), hunt.PlanFile) + ".")
	if err != nil || s.record == nil || hunt.Edited(s.plan, s.record.PlanSum) { // no timeline of this plan is saved
		o, err := s.pool.RunFresh(trial.New(s.scenario.Name, trial.Source{Plan: s.plan.JSON()}, trial.History))
		if err != nil {
			return 0, internal(err)
		}
		found, shown := s.findingIn(o)
		if !shown {
			return 0, usage("--at %d: the plan shows no finding, so it has no timeline; give a time, such as %[1]ds", step)
		}
		found.FindCause(s.pool)
		f = found.Report("")
	}
	steps := reports.Story(f)
	if step < 1 || step > len(steps) {
		return 0, usage("--at %d: the timeline has the steps 1 to %d; a time has a unit, as in %[1]ds", step, len(steps))
	}
	return max(steps[step-1].At, 1), nil
}

// runUntil runs the plan in this process, whose children a debugger can then be given.
func (s saved) runUntil(at clock.Instant, stopped func([]trap.Host) error) (err error) {
	reached := false
	o, _ := scenarios.Run(s.scenario, s.plan, scenarios.Options{History: true, Debugging: trap.Debugging{StopAt: at, Stopped: func(hosts []trap.Host) {
		reached, err = true, stopped(hosts)
	}}})
	switch {
	case o.Setup != nil:
		return internal(o.Setup)
	case !reached:
		return usage("--at: the run ends at %v, before %v", clock.Instant(o.VirtualNS), at)
	}
	return internal(err)
}

// saveHosts writes a directory for each host. All files are copied before any program runs again.
func saveHosts(dir string, hosts []trap.Host) (all []stoppedProcess, err error) {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	for _, h := range hosts {
		err = errors.Join(err, root.RemoveAll(h.FileName())) // what the user has put beside the hosts stays
		if len(h.Output) > 0 {                               // it has started
			err = errors.Join(err, writeBelow(root, h.FileName()+"/output.log", h.Secrets.Bytes(h.Output)), copyChanges(root, h))
		}
	}
	for _, h := range hosts {
		processes := secret.Without(h.Secrets, h.Stacks())
		if all = append(all, processesOf(h, processes, false)...); len(processes) > 0 {
			err = errors.Join(err, writeBelow(root, h.FileName()+"/stacks.txt", describeStacks(processes)))
		}
		alias(root, h.FileName(), h.HostName)
	}
	return all, err
}

// maxCopy is the size of the largest file that is copied. A sparse one may claim terabytes.
const maxCopy = 1 << 30

// copyChanges copies the regular files that a host has changed, and lists all its changes. It makes no link.
func copyChanges(root *os.Root, h trap.Host) error {
	var list strings.Builder
	for _, c := range h.ChangedFiles() {
		var what string
		switch kind := c.Mode & fs.TypeMask; {
		case c.Removed:
			what = "removed"
		case kind == fs.TypeDirectory:
			what = "directory"
		case kind == fs.TypeSymlink:
			what = "link to " + h.RealPath(c.Target) + ", not copied"
		case kind != fs.TypeRegular:
			what = "FIFO or socket, not copied"
		default:
			what = fmt.Sprintf("%d bytes, mode %04o", c.Size, c.Mode&^fs.TypeMask)
			if err := copyFile(root, h, c); errors.Is(err, syscall.ENOSPC) {
				return err
			} else if err != nil {
				what += ", not copied: " + err.Error()
			}
		}
		printable.Fprintf(&list, "%s: %s\n", h.RealPath(c.Path), what)
	}
	return writeBelow(root, h.FileName()+"/changes.txt", []byte(h.Secrets.Text(list.String())))
}

func copyFile(root *os.Root, h trap.Host, c fs.Change) error {
	if c.Size > maxCopy {
		return syscall.EFBIG
	}
	content, errno := h.ReadChangedFile(c.Path)
	if errno != 0 {
		return errno
	}
	return writeBelow(root, path.Join(h.FileName(), "files", h.Secrets.Text(h.RealPath(c.Path))), h.Secrets.Bytes(content))
}

func describeStacks(all []trap.Process) []byte {
	var b strings.Builder
	for _, p := range all {
		fmt.Fprintf(&b, "process %d: %s\n  %s\n\n", p.ID, commandOf(p.Args), strings.Join(p.Threads, "\n  "))
		if len(p.Stacks) == 0 {
			p.Stacks = []string{"Its runtime prints no stacks. With --wait, gdb can show them."}
		}
		b.WriteString(strings.Join(p.Stacks, "\n") + "\n\n")
	}
	return []byte(b.String())
}

func commandOf(args []string) string { return strings.TrimSpace(cmdline.Command{Args: args}.String()) }

func processesOf(h trap.Host, processes []trap.Process, real bool) (all []stoppedProcess) {
	for _, p := range processes {
		if all = append(all, stoppedProcess{Host: h.Name, Name: h.HostName, ID: p.ID, Args: p.Args}); real {
			all[len(all)-1].PID = p.RealID
		}
	}
	return all
}

// hold prints the real processes, and keeps them until an interrupt.
func hold(c *cobra.Command, l stoppedLine, hosts []trap.Host) error {
	interrupted, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	l.Processes = nil
	for _, h := range hosts {
		processes, err := h.Hold()
		if err != nil {
			warnNow(c.ErrOrStderr(), warnings.MachineLimit, "a debugger may be unable to attach to %s: %v", cmp.Or(h.HostName, h.Name), err)
		}
		l.Processes = append(l.Processes, processesOf(h, secret.Without(h.Secrets, processes), true)...)
	}
	if err := printStopped(c, l); err != nil || len(l.Processes) == 0 {
		return err
	}
	fmt.Fprintln(c.ErrOrStderr(), "zoobreak: the processes hold still; Ctrl-C ends the run")
	<-interrupted.Done()
	return nil
}

func printStopped(c *cobra.Command, l stoppedLine) error {
	if asJSON(c) {
		return printJSON(c, l)
	}
	w := c.OutOrStdout()
	printable.Fprintf(w, "stopped before %v; the stacks, output and changed files of each host are in %s\n", l.At, l.Dir)
	for _, p := range l.Processes {
		attach := ""
		if p.PID != 0 {
			attach = fmt.Sprintf("gdb -p %-7d  # ", p.PID)
		}
		printable.Fprintf(w, "  %s%s, process %d: %.100s\n", attach, cmp.Or(p.Name, p.Host), p.ID, commandOf(p.Args))
	}
	return nil
}
