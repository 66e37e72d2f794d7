package trap

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// A program that uses one of Antithesis's SDKs writes its assertions to the file that the first variable names. One without
// an SDK writes them to sdk.jsonl in the directory that the second names.
const (
	sdkFileVariable = "ANTITHESIS_SDK_LOCAL_OUTPUT"
	sdkDirVariable  = "ANTITHESIS_OUTPUT_DIR"

	sdkDir  = "/dev/antithesis" // a private directory in memory
	sdkFile = "sdk.jsonl"
)

// variable returns the value that the role gives a variable, or "".
func (g *Guest) variable(name string) string {
	for _, entry := range g.config.Program.Env {
		if value, is := strings.CutPrefix(entry, name+"="); is {
			return g.paths().SimulatedText(value)
		}
	}
	return ""
}

// environment returns the variables of a program or a step, and those of the SDKs unless the role sets them.
func (g *Guest) environment(p *program.Program) []string {
	env := g.withPreemptionSignal(slices.Clone(p.Env))
	if !g.config.Rules.JVMOptionsInEnvironment {
		env = program.WithoutToolOptions(env)
	}
	for _, v := range [][2]string{{sdkFileVariable, sdkDir + "/" + sdkFile}, {sdkDirVariable, sdkDir}} {
		if !g.config.Rules.NoAntithesisSDK && !slices.ContainsFunc(env, func(entry string) bool { return strings.HasPrefix(entry, v[0]+"=") }) {
			env = append(env, v[0]+"="+v[1])
		}
	}
	return env
}

// sdkStream returns the reader for a file that has just been opened, or nil if that is no output of an SDK.
func (g *Guest) sdkStream(name string) *lines.SDKStream {
	isOutput := name == path.Clean(g.variable(sdkFileVariable)) ||
		path.Base(name) == sdkFile && (path.Dir(name) == sdkDir || path.Dir(name) == path.Clean(g.variable(sdkDirVariable)))
	if !isOutput || g.config.Rules.NoAntithesisSDK {
		return nil
	}
	return &lines.SDKStream{}
}

// wroteSDK takes bytes that were written to a file. The stream is nil for an ordinary one.
func (g *Guest) wroteSDK(s *lines.SDKStream, b []byte) {
	if s == nil {
		return
	}
	for _, line := range s.Write(g.reader, b) {
		g.apply(line)
	}
}

// withPreemptionSignal removes the variable with which package program turns that signal off, except for the plans that ran so.
func (g *Guest) withPreemptionSignal(env []string) []string {
	if g.config.Rules.OnlyCyclesAreParked {
		return env
	}
	return slices.DeleteFunc(env, func(entry string) bool { return entry == "GODEBUG=asyncpreemptoff=1" })
}
