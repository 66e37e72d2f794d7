package main

import (
	"fmt"
	"os"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/sim/host/inputs"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// hostLine is the JSON line of doctor --host. It has all that a bug report about real processes needs to say of a machine.
type hostLine struct {
	Type       string      `json:"type"`
	Zoobreak   string      `json:"zoobreak"`
	Platform   string      `json:"platform"`
	Kernel     string      `json:"kernel"`
	Processor  string      `json:"processor"`
	Processors int         `json:"processors"`
	PageSize   int         `json:"page_size"`
	Checks     []hostCheck `json:"checks"`
}

type hostCheck struct {
	Name   string `json:"name"`
	Detail string `json:"detail,omitempty"`
	Error  string `json:"error,omitempty"`
}

func describeHost() hostLine {
	v := self.Version()
	kernel, _ := os.ReadFile("/proc/sys/kernel/osrelease") // only Linux has it
	return hostLine{
		Type: "host", Zoobreak: strings.Join(strings.Fields(v.Version+" "+v.Revision+" "+v.Go), " "), Platform: thisPlatform,
		Kernel: strings.TrimSpace(string(kernel)), Processor: inputs.Processor(), Processors: runtime.NumCPU(), PageSize: os.Getpagesize(),
	}
}

func doctorHost(c *cobra.Command, args []string) error {
	if len(args) > 0 {
		return usage("--host takes no scenario and no plan")
	}
	host, w, failed := describeHost(), c.OutOrStdout(), 0
	if !asJSON(c) { // before the checks, in case one of them never ends
		printable.Fprintf(w, "zoobreak %s\nplatform: %s, kernel %s, pages of %d KiB\nprocessors: %d of %s\n",
			host.Zoobreak, host.Platform, host.Kernel, host.PageSize>>10, host.Processors, host.Processor)
	}
	for _, x := range trap.CheckHost() {
		check, result := hostCheck{Name: x.Name, Detail: x.Detail}, strings.TrimSuffix("ok: "+x.Detail, ": ")
		if x.Err != nil {
			check.Error, result = x.Err.Error(), "FAILED: "+x.Err.Error()
			failed++
		}
		host.Checks = append(host.Checks, check)
		if !asJSON(c) {
			printable.Fprintf(w, "%s: %s\n", check.Name, result)
		}
	}
	if asJSON(c) {
		if err := printJSON(c, host); err != nil {
			return internal(err)
		}
	}
	if failed > 0 {
		return exit{exitInternal, fmt.Sprintf("%s failed, so real processes cannot be trusted on this machine", count(failed, "check"))}
	}
	return nil
}
