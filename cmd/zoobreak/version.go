package main

import (
	"fmt"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/self"
)

func versionCommand() *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version, and whether zoobreak test is available", Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			v := self.Version()
			if asJSON(c) {
				return printJSON(c, map[string]string{"type": "version", "version": v.Version, "revision": v.Revision, "go": v.Go})
			}
			w := c.OutOrStdout()
			fmt.Fprintf(w, "zoobreak %s %s %s\nplatform: %s/%s\n", v.Version, v.Revision, v.Go, runtime.GOOS, runtime.GOARCH)
			if t, err := exactToolchain(""); err != nil {
				printable.Fprintf(w, "zoobreak test: unavailable: %v\n", err)
			} else {
				printable.Fprintf(w, "zoobreak test: available, with %s\n", t.Release)
			}
			return nil
		},
	}
}
