package deploy

import "slices"

// IsTarget reports whether a role is one of the user's own that faults may select. Without a system every role is.
func (s *System) IsTarget(role string) bool {
	return s == nil || slices.ContainsFunc(s.Roles, func(r Role) bool { return r.Name == role && !r.Spared && !r.Dependency })
}

// Exposed returns the numbers of the servers, or of the clients, that are not spared.
func (s *System) Exposed(servers bool) (numbers []int) {
	for _, r := range s.Roles {
		if r.Server == servers && !r.Spared {
			numbers = append(numbers, s.Numbers(r)...)
		}
	}
	return numbers
}

// IsNeeded reports whether a role of servers depends on the role. The system may be nil.
func (s *System) IsNeeded(role string) bool {
	return s != nil && slices.ContainsFunc(s.Roles, func(r Role) bool { return r.Server && slices.Contains(r.DependsOn, role) })
}
