package campaign

import "github.com/zoobreak/zoobreak/internal/lib/private"

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type reproPrivate = private.Field[reproMethods]

// reproMethods has the methods of Repro that the commands and zootest need, and users do not: see regression.go and keep.go.
type reproMethods struct{}
