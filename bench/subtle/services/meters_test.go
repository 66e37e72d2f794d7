package services

import (
	"fmt"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

// The gateways also state a deadline for each call that they have recorded.
func TestMeters(t *testing.T) {
	hunt(t, Meters,
		zootest.Always("a call is billed once", callsAreBilledOnce),
		empties("all usage is billed", "/usage"))
}

func callsAreBilledOnce(t *zootest.Tree) error {
	var calls []string
	for _, n := range t.Children("/invoices") {
		calls = append(calls, decode[invoice](n.Data()).Calls...)
	}
	for _, n := range t.Children("/usage") {
		calls = append(calls, strings.Fields(n.Data())...)
	}
	seen := map[string]bool{}
	for _, call := range calls {
		if seen[call] {
			return fmt.Errorf("the call %s is there twice", call)
		}
		seen[call] = true
	}
	return nil
}
