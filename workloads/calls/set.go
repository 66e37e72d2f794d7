package calls

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Set is the calls of a workload. It does not change once they are added, so runs can share it.
type Set struct {
	kind   workload.Kind
	env    map[string]string
	login  redisLogin
	byName map[string]definition
}

// definition is how one call is made.
type definition interface {
	start(*attempt)
	describe(variables) string
	templates() []template
}

// NewSet returns a set without calls. Env has the variables that they may use.
func NewSet(kind workload.Kind, env map[string]string) *Set {
	return &Set{kind: kind, env: env, byName: map[string]definition{}}
}

// EmptyVariables returns the user's variables that have no value, sorted. S may be nil.
func (s *Set) EmptyVariables() []string {
	if s == nil {
		return nil
	}
	return slices.DeleteFunc(sorting.Keys(s.env), func(name string) bool { return s.env[name] != "" })
}

// NamesHost reports whether a call goes to the server that the client has chosen.
func (s *Set) NamesHost(call string) bool {
	d := s.byName[call]
	return d != nil && uses(d, hostVariable)
}

// Describe returns a call for people. It has no headers, no login, and only the names of the user's variables.
func (s *Set) Describe(c workload.Call, host string) string {
	d := s.byName[c.Name]
	if d == nil { // the final read of jobs sends nothing
		return c.Name
	}
	return d.describe(variables{call: c, host: host, forPeople: true})
}

// excerpt returns the start of a reply as one line.
func excerpt(reply string) string {
	return strings.Join(strings.Fields(strings.ToValidUTF8(fmt.Sprintf("%.250s", reply), "?")), " ")
}

// add checks that a call passes on its arguments. One that drops any would look like a server that loses writes.
func (s *Set) add(name string, d definition) error {
	for _, variable := range []string{keyVariable, oldVariable, valueVariable} {
		has, used := s.hasArgument(name, variable), uses(d, variable)
		if used && !has {
			return fmt.Errorf("the %s of a %s has no $%s", name, s.kind, variable)
		}
		if has && !used && name != workload.Ack {
			return fmt.Errorf("it must use $%s", variable)
		}
	}
	s.byName[name] = d
	return nil
}

func (s *Set) hasArgument(call, variable string) bool {
	switch variable {
	case keyVariable:
		return s.kind == workload.Register
	case oldVariable:
		return call == workload.CompareAndSet
	}
	return !returnsValues(call)
}

func returnsValues(call string) bool { return call == workload.Read || call == workload.Dequeue }

func hasResult(call string) bool { return returnsValues(call) || call == workload.Append }

func uses(d definition, variable string) bool {
	return slices.ContainsFunc(slices.Concat(d.templates()...), func(p part) bool { return p.variable == variable })
}
