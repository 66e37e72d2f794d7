package deployment

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
)

// learned has the secrets of a scenario, with those that its run has revealed so far.
type learned struct {
	set *secret.Set // from source files and variables
	// live also has the logins in the traffic that has been read. One that is still being sent may be incomplete, so this is only
	// for what is written while the run goes on.
	live    *secret.Set
	traffic capture.Follower
	// streamed says that something was written with the suspects masked. They are then masked in all that the run leaves.
	streamed bool
}

func (l *learned) add(logins []string) { l.set, l.live = l.set.With(logins), l.live.With(logins) }

func (d *Deployment) beginSecrets() {
	d.secrets.set, d.secrets.live = d.scenario.Secrets, d.scenario.Secrets
	if d.scenario.GoClients || d.scenario.Kinds.HasInProcess() {
		for _, file := range gotest.Sources() {
			d.secrets.add(secret.LoginsInFile(file))
		}
	}
}

// Secrets returns all that are known by now.
func (d *Deployment) Secrets() *secret.Set {
	all := d.secrets.set.After(d.Sent())
	if d.secrets.streamed {
		return all.WithSuspects()
	}
	return all
}

// liveMask returns the mask for what is written now, while the run goes on.
func (d *Deployment) liveMask() *secret.Mask {
	if d.sent != nil {
		d.secrets.live = d.secrets.live.After(d.secrets.traffic.Next(d.sent))
	}
	d.secrets.streamed = true
	return d.secrets.live.Cautious()
}

// LearnVariables adds the secrets in variables that a Go program has set. An entry is NAME=VALUE.
func (d *Deployment) LearnVariables(entries []string) {
	values := secret.FromInherited(entries)
	d.secrets.set, d.secrets.live = d.secrets.set.WithValues(values), d.secrets.live.WithValues(values)
}

// learnFromInput adds the secrets in the source or the settings of a file that a program has opened. Every run must know them, because the
// signature of a finding is printed and stored before any source is quoted.
func (d *Deployment) learnFromInput(in recorded.Input) {
	var sources []string
	switch extension := path.Ext(in.Path); {
	case extension == ".class":
		sources = processes.StartProject().SourcesNamedAfter(strings.TrimSuffix(path.Base(in.Path), extension))
	case slices.Contains(scriptExtensions, extension) && !installedCode.MatchString(in.Path):
		sources = []string{in.Path}
	case !installedCode.MatchString(in.Path):
		d.secrets.add(secret.InSettingsFile("/"+in.Name, in.Path))
	}
	for _, file := range sources {
		d.secrets.add(secret.LoginsInFile(file))
	}
}

var (
	scriptExtensions = []string{".py", ".js", ".mjs", ".cjs", ".ts", ".rb", ".pl", ".php", ".lua", ".sh", ".java"}
	// installedCode matches the files of runtimes and libraries, whose passwords are examples.
	installedCode = regexp.MustCompile(`/usr/(local/)?(lib|lib64|share)/|/lib/(python\d|ruby/)|-packages/|/node_modules/|/vendor/`)
)
