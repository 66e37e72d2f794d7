package main

import (
	"io"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

func printNeverHeld(w io.Writer, d outcome.Declared) {
	for _, line := range regression.NeverHeld(d) {
		printable.Fprintf(w, "%s\n", line)
	}
}
