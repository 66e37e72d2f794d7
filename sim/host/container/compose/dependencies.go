package compose

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// loadProject is options.LoadProject, except that compose-go checks the services without their dependencies. Its search for
// a cycle follows every path, and 32 services with three dependencies each have a hundred million.
func loadProject(options *cli.ProjectOptions) (*types.Project, error) {
	if err := cli.WithConsistency(false)(options); err != nil {
		return nil, err
	}
	file, err := options.LoadProject(context.Background())
	if err != nil {
		return nil, err
	}
	return file, cmp.Or(checkServices(file), checkDependencies(file))
}

// checkServices reads the files again, because compose-go runs its checks only while it converts its untyped model.
func checkServices(file *types.Project) error {
	details := types.ConfigDetails{
		ConfigFiles: types.ToConfigFiles(file.ComposeFiles), WorkingDir: file.WorkingDir, Environment: file.Environment,
	}
	var used *loader.Options
	model, err := loader.LoadModelWithContext(context.Background(), details, func(o *loader.Options) {
		o.SetProjectName(file.Name, true)
		o.Profiles, o.SkipResolveEnvironment, o.SkipValidation = file.Profiles, true, true
		used = o
	})
	if err != nil {
		return err
	}
	services, _ := model["services"].(map[string]any)
	for _, service := range services {
		keys, _ := service.(map[string]any)
		delete(keys, "depends_on")
	}
	_, err = loader.ModelToProject(model, used, details)
	return err
}

// checkDependencies finds a missing service or a cycle. It visits each service once.
func checkDependencies(file *types.Project) error {
	checked := map[string]bool{}
	var visit func(path []string, name string) error
	visit = func(path []string, name string) error {
		if checked[name] {
			return nil
		}
		if i := slices.Index(path, name); i >= 0 {
			return fmt.Errorf("dependency cycle detected: %s -> %s", strings.Join(path[i:], " -> "), name)
		}
		for _, needed := range sorting.Keys(file.Services[name].DependsOn) {
			if err := checkDependency(file, name, needed); err != nil {
				return err
			}
			if err := visit(append(path, name), needed); err != nil {
				return err
			}
		}
		checked[name] = true
		return nil
	}
	for _, name := range file.ServiceNames() {
		if err := visit(nil, name); err != nil {
			return err
		}
	}
	return nil
}

func checkDependency(file *types.Project, name, needed string) error {
	_, exists := file.Services[needed]
	_, isDisabled := file.DisabledServices[needed]
	switch {
	case !exists && !isDisabled:
		return fmt.Errorf("service %q depends on undefined service %q", name, needed)
	case isDisabled && file.Services[name].DependsOn[needed].Required:
		return fmt.Errorf("service %q depends on %q, whose profile is not turned on", name, needed)
	}
	return nil
}
