package main

import (
	"fmt"
	"os"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/disk/osdisk"
	"github.com/zoobreak/zoobreak/node/txnlog"
	"github.com/zoobreak/zoobreak/node/zkdata"
	"github.com/zoobreak/zoobreak/server"
)

func fsckCommand() *cobra.Command {
	return &cobra.Command{
		Use: "fsck DIR", Short: "Check a stopped server's data directory", Args: cobra.ExactArgs(1),
		Long: `Fsck reads every file of a server's data directory (dataDir), explains what it holds, and changes nothing.
Stop the server first: fsck does not wait for writes in progress. Exit codes:

  0  nothing is wrong, beyond what a crash may leave
  1  durable data is damaged
  2  the directory is unreadable, or holds only Apache ZooKeeper's files`,
		RunE: func(c *cobra.Command, args []string) error { return fsck(c, args[0]) },
	}
}

func fsck(c *cobra.Command, dir string) error {
	apache, hasApache := zkdata.Find(dir)
	if in, err := os.Stat(server.FilesDir(dir)); err == nil && in.IsDir() {
		dir = server.FilesDir(dir)
	} else if hasApache {
		return exit{exitUnknown, fmt.Sprintf("%s holds files of Apache ZooKeeper, which were not checked; to load them, run: zoobreak serve --dev --import DIR", apache)}
	}
	files, err := osdisk.Look(dir)
	if err != nil {
		return exit{exitUnknown, err.Error()}
	}
	defer files.Close()
	r, err := txnlog.Check(files)
	if err != nil {
		return exit{exitUnknown, err.Error()}
	}
	if hasApache {
		r.Findings = append(r.Findings, txnlog.Finding{File: apache, Severity: txnlog.Unchecked, Text: "holds files of Apache ZooKeeper"})
	}
	if err := printReport(c, r); err != nil {
		return err
	}
	if r.Worst == txnlog.Damage {
		return exit{exitViolation, ""}
	}
	return nil
}

func printReport(c *cobra.Command, r txnlog.Report) error {
	if asJSON(c) {
		return printJSON(c, struct {
			Type string `json:"type"`
			txnlog.Report
		}{"fsck", r})
	}
	w := tabwriter.NewWriter(c.OutOrStdout(), 0, 0, 2, ' ', 0)
	for _, f := range r.Findings {
		fmt.Fprintf(w, "%s\t%s\t%s\n", f.File, f.Severity, f.Text)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	fmt.Fprintln(c.OutOrStdout(), r.Start)
	return nil
}
