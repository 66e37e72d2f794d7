package zootest

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// replayCommand returns the command that runs one plan of this test again, in the form s: a file, a zb1: line, or inlineName.
//
// A test cannot learn the directory in which go test was typed, so the command names the package by its import path, which
// works anywhere in the module. The plan's file is relative to the package, where go test runs the test.
func (h *goTest) replayCommand(s *scenarios.Scenario, plan string) cmdline.Command {
	args := scenarios.Secrets(s, nil).Mask().Words(forwarded())
	g := cmdline.GoTest{Build: thisBuild(), Test: h.t.Name(), Package: thisPackage(), Args: withFlags(args, h.flags)}
	if plan != inlineName {
		g.Flags = []string{"-zoobreak.plan=" + filepath.ToSlash(plan)}
	}
	for _, e := range s.Settings.ForReplay() {
		if !given(e.Name) && (h.flags == nil || e.Name != processesSetting) {
			g.Flags = append(g.Flags, "-zoobreak."+e.Name+"="+e.Value)
		}
	}
	switch zoobreak := os.Getenv(self.CommandEnv); {
	case guest.Exact && zoobreak != "":
		g.Zoobreak = cmdline.Program(zoobreak)
	case guest.Exact: // by the environment of zoobreak env; in a shell without it the command must not pass for tier B
		g.Build, g.Flags = g.Build.KeepingTag(exact.Tag), append(g.Flags, "-zoobreak.exact")
	}
	return g.Command()
}

// plansCommand returns the command that classifies the saved plans of this package.
func plansCommand(flags ...string) cmdline.Command {
	return self.ProgramForTest().With("plans").With(flags...).With(thisPackage())
}

// thisBuild returns the flags that build this test again. Those that the binary does not record, such as -modfile, are
// known only where the go command's own arguments can be read.
func thisBuild() cmdline.Build {
	b, _ := cmdline.ParseBuild(argumentsOfGoTest())
	b.Tags = buildTags()
	if buildSetting("-race") == "true" && !slices.Contains(b.Flags, "-race") {
		b.Flags = append(b.Flags, "-race")
	}
	return b
}

// argumentsOfGoTest returns those of the go test that started this process, on systems with a /proc.
func argumentsOfGoTest() []string {
	text, err := os.ReadFile(path.Join("/proc", strconv.Itoa(os.Getppid()), "cmdline"))
	args := strings.Split(strings.TrimSuffix(string(text), "\x00"), "\x00")
	if err != nil || filepath.Base(args[0]) != "go" || !slices.Contains(args, "test") {
		return nil
	}
	return args[1:]
}

// buildTags returns the user's build tags, or nil if there are none.
func buildTags() (tags []string) {
	for _, tag := range cmdline.SplitTags(buildSetting("-tags")) {
		if tag != exact.Tag {
			tags = append(tags, tag)
		}
	}
	return tags
}

func buildSetting(key string) string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if s.Key == key {
				return s.Value
			}
		}
	}
	return ""
}

// thisPackage returns the import path of the package under test.
func thisPackage() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		if pkg := strings.TrimSuffix(info.Path, ".test"); pkg != "" && pkg != "command-line-arguments" {
			return pkg
		}
	}
	return packageOfDirectory() // go test was given files
}

var moduleLine = regexp.MustCompile(`(?m)^\s*module\s+"?([^\s"]+)`)

// packageOfDirectory returns the import path of the current directory, or "." if that is in no module.
func packageOfDirectory() string {
	dir, err := os.Getwd()
	for below := ""; err == nil && dir != filepath.Dir(dir); dir, below = filepath.Dir(dir), path.Join(filepath.Base(dir), below) {
		text, _ := os.ReadFile(filepath.Join(dir, "go.mod"))
		if m := moduleLine.FindSubmatch(text); m != nil {
			return path.Join(string(m[1]), below)
		}
	}
	return "."
}
