package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/container/store"
)

// pullFlag implements pflag.Value. Its value is in the environment, where the reader of scenario files finds it.
type pullFlag struct{}

func (pullFlag) Type() string   { return "string" }
func (pullFlag) String() string { return cmp.Or(os.Getenv(store.PullEnv), string(store.Missing)) }

func (pullFlag) Set(value string) error {
	if err := store.Pull(value).Validate(); err != nil {
		return err
	}
	return os.Setenv(store.PullEnv, value)
}

func addPullFlag(c *cobra.Command) {
	c.Flags().Var(pullFlag{}, "pull", "`when` container images are pulled: missing, never or always")
}

// describeCompose says what has become of a Compose file, if the scenario has one.
func describeCompose(w io.Writer, s *scenarios.Scenario, verbose bool) {
	if s.System == nil || s.System.Compose == nil {
		return
	}
	for _, r := range s.System.Roles {
		if !slices.Contains(s.System.Compose.Roles, r.Name) {
			continue
		}
		var services []string
		for _, c := range r.Containers {
			services = append(services, c.Name)
		}
		kind := "clients"
		if slices.Contains(s.System.CalledRoles(), r.Name) {
			kind = "servers, called by the workload"
		} else if r.Server {
			kind = "servers"
		} else if r.Task != nil {
			kind = "runs once"
		}
		printable.Fprintf(w, "role %s (%s): %s\n", r.Name, kind, strings.Join(services, ", "))
	}
	if ignored := s.System.Compose.Ignored; verbose && len(ignored) > 0 {
		printable.Fprintf(w, "keys of the Compose file that have no effect here: %s\n", strings.Join(ignored, ", "))
	}
}

// suggestWorkload prints the scenario file that would check the data of a bare Compose file.
func suggestWorkload(w io.Writer, s *scenarios.Scenario) {
	d, fromFile := source(s)
	if !fromFile || s.System == nil || s.System.Compose == nil || !s.System.Compose.Bare {
		return
	}
	printable.Fprintf(w, `Only crashes and recovery are checked. To check the data too, hunt a scenario file beside it (docs/compose.md):
    compose: %q
    workload:
      kind: set
      image: %s
      commands:    # or http or redis, which zoobreak sends itself (docs/data-workloads.md)
        add: COMMAND that stores $VALUE on $HOST
        read: COMMAND that prints all values on $HOST
`, filepath.Base(d.file.Compose.File[0]), s.System.Compose.LikelyStore)
}

// changedImages says how the images of a scenario differ from those that a finding ran.
func changedImages(s *scenarios.Scenario, r *hunt.Saved) (notes []string) {
	now := s.System.Digests()
	for _, name := range sorting.Keys(r.Images) {
		if then := r.Images[name]; now[name] != "" && now[name] != then {
			notes = append(notes, fmt.Sprintf("the image %s differs: it is %.19s, and the finding ran %.19s", name, now[name], then))
		} else if !slices.Contains(slices.Collect(maps.Values(now)), then) {
			notes = append(notes, fmt.Sprintf("the images differ: the finding ran %s, which was %.19s", name, then))
		}
	}
	return notes
}

// writeContainers writes what a scenario has from its images and its Compose file, for a checksum.
func writeContainers(w io.Writer, s *scenarios.Scenario) {
	if digests := s.System.Digests(); digests != nil {
		fmt.Fprint(w, digests)
		for _, r := range s.System.Roles {
			json.NewEncoder(w).Encode(r.Containers)
		}
	}
}
