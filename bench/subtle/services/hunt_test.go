package services

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

const processes = 3

// hunt runs a service with no setting, and with the mistake that the variable MISTAKE names.
func hunt(t *testing.T, service func(Process, Mistake), properties ...zootest.Option) {
	mistake := Mistake(os.Getenv("MISTAKE"))
	if mistake != "" && !slices.Contains(Mistakes, mistake) {
		t.Fatalf("MISTAKE: there is no %q; see mistakes.go", mistake)
	}
	zootest.Hunt(t, zootest.World{Clients: processes}, func(p *zootest.Process) { service(p, mistake) }, properties...)
}

// empties is the property that a directory ends without children.
func empties(name, dir string) zootest.Option {
	return zootest.Eventually(name, func(t *zootest.Tree) error {
		if left := t.Children(dir); len(left) > 0 {
			return fmt.Errorf("%s is left", left[0].Path())
		}
		return nil
	})
}
