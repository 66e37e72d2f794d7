package spec

import (
	"cmp"
	"fmt"
	"strings"
)

// aimWorkload decides which servers the workload calls. A Compose file has no first role, which would be the default.
func (f *File) aimWorkload() error {
	w := f.Workload
	if w == nil {
		return nil
	}
	if r, _ := f.roleOrService(cmp.Or(w.Role, w.Image, f.Image)); r.Server {
		w.Role = r.Name
	}
	if w.Role == "" {
		candidates := f.callableRoles()
		if len(candidates) != 1 {
			return fmt.Errorf(`say which servers it calls: add a line such as "role: %s" to it; the choices are %s`, f.project.LikelyStore(), strings.Join(candidates, ", "))
		}
		w.Role = candidates[0]
	}
	if g := f.project.Group(w.Role); g != nil {
		f.replicas = g.Replicas
	}
	return nil
}

// callableRoles returns the roles of servers, without the replicas of another.
func (f *File) callableRoles() (names []string) {
	for _, r := range f.Roles {
		if r.Server && !f.project.IsReplica(r.Name) {
			names = append(names, r.Name)
		}
	}
	return names
}

// strangerWarnings finds a workload that may write to one database and read from another, which would look like lost writes.
func (f *File) strangerWarnings() []warning {
	if f.Workload == nil {
		return nil
	}
	g := f.project.Group(f.Workload.Role)
	if g == nil || g.Stranger() == "" {
		return nil
	}
	const text = "it expects the same data in all services of the role %s, but %s seems unrelated to the others; say with compose.groups which belong together"
	return []warning{{"workload", fmt.Errorf(text, g.Name, g.Stranger())}}
}
