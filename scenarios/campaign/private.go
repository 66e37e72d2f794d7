package campaign

import "github.com/zoobreak/zoobreak/internal/lib/private"

type reproPrivate = private.Field[reproMethods]

// reproMethods has the methods of Repro that the commands and zootest need, and users do not: see regression.go and keep.go.
type reproMethods struct{}
