package spec

import (
	"errors"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/scenarios"
)

// ReadWithClients reads a scenario file or a Compose file that has servers, and adds clients that are Go functions. They start
// when the system is ready, and reach a server by its host name. The file's faults.roles and faults.spare may name them.
//
//	s, err := spec.ReadWithClients("postgres.yaml", zootest.Role{Name: "worker", Count: 3, Run: worker})
//	if err != nil {
//		t.Fatal(err)
//	}
//	zootest.HuntScenario(t, s)
func ReadWithClients(name string, clients ...scenarios.Role) (*scenarios.Scenario, error) {
	s, _, err := readFile(name, additions{goClients: clients})
	return s, err
}

// addGoClients puts them after the file's own roles.
func (f *File) addGoClients(clients []scenarios.Role) error {
	for _, c := range clients {
		if err := c.Validate(); err != nil {
			return err
		}
		if err := f.goClientFlaw(c); err != nil {
			return fmt.Errorf("the Go client %q: %w", c.Name, err)
		}
		f.Roles = append(f.Roles, role{Name: c.Name, Count: &c.Count, inGo: &c})
	}
	return nil
}

func (f *File) goClientFlaw(c scenarios.Role) error {
	switch {
	case !f.hasServers():
		return errors.New("the file needs a role with server: true; for clients of ZooKeeper use zootest.Hunt")
	case c.Run == nil:
		return errors.New("it needs a Run; a command belongs in the file")
	case c.Count < 1 || c.Count > 64:
		return fmt.Errorf("its Count, %d, is not 1 to 64", c.Count)
	case f.hasRole(c.Name):
		return errors.New("another role has that name")
	case slices.ContainsFunc(f.Roles, func(r role) bool { return slices.Contains(r.DependsOn, c.Name) }):
		return errors.New("no role can depend on it, because it starts when the system is ready")
	}
	return nil
}

// forScenario is convert for a role that may be a Go function.
func (r role) forScenario(dir string) scenarios.Role {
	if r.inGo != nil {
		return *r.inGo
	}
	return r.convert(dir)
}

func (f *File) hasGoClients() bool {
	return slices.ContainsFunc(f.Roles, func(r role) bool { return r.inGo != nil })
}
