package deploy

import (
	"slices"

	"github.com/zoobreak/zoobreak/sim/host/container"
)

// Compose describes a Compose file that has been read.
type Compose struct {
	Roles   []string // those that it has made
	Ignored []string // the keys that have no effect
	Bare    bool     // no scenario file adds to it

	Replicas    []string // the roles that the workload calls besides its own
	LikelyStore string   // the role to suggest for a workload
}

// CalledRoles returns the roles that the workload calls, with its own first. The system may be nil, or have no workload.
func (s *System) CalledRoles() []string {
	if s.ReadyWorkload() == nil {
		return nil
	}
	roles := []string{s.Workload.Servers}
	if s.Compose != nil {
		roles = append(roles, s.Compose.Replicas...)
	}
	return roles
}

// MayBeUnreadReplica reports whether the workload leaves out a role that has the image of the servers that it calls.
func (s *System) MayBeUnreadReplica(role string) bool {
	called := s.CalledRoles()
	if called == nil || slices.Contains(called, role) {
		return false
	}
	own, other := s.ContainersOf(role).Of(1), s.ContainersOf(called[0]).Of(1)
	return own != nil && other != nil && own.Image.Digest == other.Image.Digest
}

// ContainersOf returns the containers of a role, if it has any. The system may be nil.
func (s *System) ContainersOf(role string) container.Group {
	if s == nil {
		return nil
	}
	for _, r := range s.Roles {
		if r.Name == role {
			return r.Containers
		}
	}
	return nil
}

// HasContainerServers reports whether a role of servers has an image. The system may be nil.
func (s *System) HasContainerServers() bool {
	return s != nil && slices.ContainsFunc(s.Roles, func(r Role) bool { return r.Server && r.Containers != nil })
}

// Images returns all that the system uses. It may be nil.
func (s *System) Images() (all []*container.Image) {
	if s == nil {
		return nil
	}
	containers := slices.Clone(s.Tools)
	for _, r := range s.Roles {
		containers = slices.Concat(containers, r.Containers, r.PreviousContainers)
	}
	for _, c := range containers {
		if !slices.Contains(all, c.Image) {
			all = append(all, c.Image)
		}
	}
	return all
}

// Digests returns those of the images by their names, or nil.
func (s *System) Digests() (all map[string]string) {
	for _, m := range s.Images() {
		if all == nil {
			all = map[string]string{}
		}
		all[m.Name] = m.Digest
	}
	return all
}
