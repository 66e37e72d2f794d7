//go:build zoobreak_exact

package services

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

const processes = 3

// hunt runs a service with the advised settings, and with the mistake that the variable MISTAKE names.
func hunt(t *testing.T, service func(Process, Mistake), properties ...zootest.Option) {
	mistake := Mistake(os.Getenv("MISTAKE"))
	if mistake != "" && !slices.Contains(Mistakes, mistake) {
		t.Fatalf("MISTAKE: there is no %q; see mistakes.go", mistake)
	}
	options := append(properties, zootest.Thorough())
	world := zootest.World{Clients: processes, Kills: true, Pauses: true}
	zootest.Hunt(t, world, func(p *zootest.Process) { service(p, mistake) }, options...)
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
