//go:build linux && (amd64 || arm64)

package trap

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

var rewrite = flag.Bool("rewrite", false, "write the reference page of system calls")

const callsPage = "../../../docs/reference/system-calls.md"

const callsIntroduction = `# System calls

What a [real process](../programs.md) gets for each system call. arm64 lacks the oldest, such as ` + "`open`" + `. A newer call is refused.
` + "`make docs`" + ` generates this page from [the table of calls](../../sim/host/trap/calltable.go).
`

var sections = []struct {
	support               support
	title, intro, heading string
}{
	{isSimulated, "Simulated", "The simulated host answers these.", "what is missing"},
	{isPassed, "Made by the real kernel", "These concern only the caller's own memory and signal handlers, [even as root](simulated-linux.md#what-reaches-the-real-kernel).", "note"},
	{isIgnored, "Without effect", "These succeed, and change nothing.", "note"},
	{isAbsent, "Absent", "These fail with `ENOSYS`, as on an older kernel. A run names one if the program fails with that error.", "why"},
	{isRefused, "Refused", "These fail with `ENOSYS`, and the run names them.", "why"},
}

// byNote groups the names of the calls with one level of support. The notes are in the order of the table.
func byNote(s support) (notes []string, names map[string][]string) {
	names = map[string][]string{}
	for _, c := range callTable() {
		if c.name == "" || c.support != s {
			continue
		}
		if names[c.note] == nil && c.note != "" {
			notes = append(notes, c.note)
		}
		names[c.note] = append(names[c.note], "`"+c.name+"`")
	}
	return notes, names
}

func referencePage() string {
	var b strings.Builder
	b.WriteString(callsIntroduction)
	list := func(names []string) string { return strings.Join(slices.Sorted(slices.Values(names)), ", ") }
	for _, s := range sections {
		notes, names := byNote(s.support)
		fmt.Fprintf(&b, "\n## %s\n\n%s\n", s.title, s.intro)
		if len(names[""]) > 0 {
			fmt.Fprintf(&b, "\n%s\n", list(names[""]))
		}
		if len(notes) > 0 {
			fmt.Fprintf(&b, "\n| calls | %s |\n|---|---|\n", s.heading)
		}
		for _, note := range notes {
			fmt.Fprintf(&b, "| %s | %s |\n", list(names[note]), note)
		}
	}
	return b.String()
}

func TestReferencePageIsCurrent(t *testing.T) {
	if *rewrite {
		require.NoError(t, os.WriteFile(callsPage, []byte(referencePage()), 0o644))
	}
	page, err := os.ReadFile(callsPage)
	require.NoError(t, err)
	require.True(t, string(page) == referencePage(), "the table of calls has changed: run make docs")
}

func TestEveryCallThatFailsSaysWhy(t *testing.T) {
	for _, c := range callTable() {
		if c.name != "" && (c.support == isRefused || c.support == isAbsent) {
			require.NotEmpty(t, c.note, c.name)
		}
	}
}

func TestEveryCallOfTheArchitectureHasItsRow(t *testing.T) {
	for number, name := range abi.CallNames() {
		require.Equal(t, name, calls[number].name, number)
	}
	require.Equal(t, "futex", calls[syscall.SYS_FUTEX].name)
	require.Equal(t, "memfd_create", calls[abi.SysMemfdCreate].name)
	require.Equal(t, "close_range", calls[436].name)
}
