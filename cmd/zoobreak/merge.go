package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

func mergeCommand() *cobra.Command {
	var result, out string
	c := &cobra.Command{
		Use: "merge FILE...", Short: "Combine the results of a sharded hunt",
		Long: `Merge combines files from hunt --result. It prints the summary, and exits with the code, of one hunt over all
their seeds. Files may overlap and may be merged again: each run counts once.`,
		RunE: func(c *cobra.Command, files []string) error { return merge(c, files, result, out) },
	}
	c.Flags().StringVar(&result, "result", "", "write the combined result to this `file`")
	c.Flags().StringVar(&out, "out", defaultOut, "`directory` for the combined report and copies of the findings")
	return c
}

func merge(c *cobra.Command, files []string, result, out string) error {
	if len(files) == 0 {
		return usage("merge needs the files that hunt --result has written")
	}
	all, err := mergeFiles(files)
	if err != nil {
		return err
	}
	for _, err := range all.Gather(out) { // the verdict stands without them
		printable.Fprintf(c.ErrOrStderr(), "zoobreak: %v\n", err)
	}
	renderCopies(c, all.Table(), out)
	if result != "" {
		if err := all.Save(result); err != nil {
			return internal(err)
		}
	}
	s := all.Summary()
	if asJSON(c) {
		err = printMerged(c, s, all.Table())
	} else {
		printSummary(c.OutOrStdout(), all.Program, effort(s, len(files)), s, all.Table())
	}
	if err != nil {
		return internal(err)
	}
	leaveOverview(c, out, overviewOf(all.Program, s, all.Table()))
	return exitWith(s.Results()...)
}

// renderCopies writes the reports of gathered findings again, because their commands name the shard's directory.
func renderCopies(c *cobra.Command, found []hunt.Told, out string) {
	for _, f := range found {
		if f.Out != out { // it could not be copied, which was reported
			continue
		}
		dir := filepath.Join(out, f.Dir)
		if _, err := renderReports(dir, dir, whereabouts{ofHunt: true}, reportdir.Plots); err != nil {
			printable.Fprintf(c.ErrOrStderr(), "zoobreak: %v\n", err)
		}
	}
}

func mergeFiles(files []string) (all *hunt.Result, err error) {
	for _, file := range files {
		r, err := hunt.LoadResult(file)
		if err != nil {
			return nil, usage("%v", err)
		}
		if all == nil {
			all = r
			continue
		}
		all, err = hunt.Merge(all, r)
		var mismatch *hunt.MismatchError
		switch {
		case errors.As(err, &mismatch):
			return nil, exit{exitInternal, fmt.Sprintf("%s: %v", file, err)}
		case err != nil:
			return nil, usage("%s: %v", file, err)
		}
	}
	return all, nil
}

func effort(s hunt.Summary, files int) string {
	return fmt.Sprintf("%s from %s, %v of running, %s", regression.Extent(s), count(files, "file"), time.Duration(s.WallNS).Round(time.Millisecond), count(s.Findings, "distinct finding"))
}

func printMerged(c *cobra.Command, s hunt.Summary, found []hunt.Told) error {
	for _, f := range found {
		if err := printJSON(c, lineOf(f, f.Dir)); err != nil {
			return err
		}
	}
	return printJSON(c, lineOfSummary(s))
}
