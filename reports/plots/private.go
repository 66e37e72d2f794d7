package plots

import (
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/reports"
)

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type graphPrivate = private.Field[moduleFunctions]

// moduleFunctions has the functions of this package that our other packages need, and users do not.
type moduleFunctions struct{}

// Timeline is timelineOf.
func (moduleFunctions) Timeline(finding reports.Finding, f Format) ([]byte, error) {
	return timelineOf(finding, f)
}
