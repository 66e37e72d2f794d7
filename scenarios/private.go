package scenarios

import "github.com/zoobreak/zoobreak/internal/lib/private"

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type scenarioPrivate = private.Field[moduleMethods]

// moduleMethods has the methods of Scenario that our other packages need, and users do not.
type moduleMethods struct{}

// Restrict is Scenario.restrict.
func (moduleMethods) Restrict(s *Scenario, p *Plan) { s.restrict(p) }
