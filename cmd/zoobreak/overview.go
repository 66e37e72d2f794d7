package main

import (
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/plots"
	"github.com/zoobreak/zoobreak/scenarios"
)

// overviewOf returns the page of a hunt.
func overviewOf(p hunt.Program, s hunt.Summary, found []hunt.Told) *reports.Campaign {
	if areBuiltIn(p.Scenarios) {
		return s.WholeOverview(p, found)
	}
	return s.Overview(p, found)
}

// areBuiltIn reports whether a hunt is about zoobreak's own servers and recipes, and no user's.
func areBuiltIn(names []string) bool {
	known := everything()
	return !slices.ContainsFunc(names, func(name string) bool {
		i := slices.IndexFunc(known, func(s *scenarios.Scenario) bool { return s.Name == name })
		if i < 0 {
			return !isApache(name)
		}
		_, isFile := source(known[i])
		return isFile || known[i].Test != nil
	})
}

// leaveOverview writes the report of a campaign, data first, and says where to read on. If that fails the verdict
// stands: a clean hunt in a directory that cannot be written is still clean.
func leaveOverview(c *cobra.Command, dir string, o *reports.Campaign) {
	err := reportdir.Hunt(dir, o)
	switch file := filepath.Join(dir, reports.CampaignPage); {
	case err != nil:
		printable.Fprintf(c.ErrOrStderr(), "zoobreak: cannot write the hunt's report: %v; choose another --out\n", err)
	case asJSON(c):
	case len(o.Findings) == 0 || o.Findings[0].Absent:
		printable.Fprintf(c.OutOrStdout(), "\nreport:  %s\n", file)
	default:
		printable.Fprintf(c.OutOrStdout(), "\nfirst finding:  %s\nwhole hunt:     %s\nin a browser:   %s\n", filepath.Join(dir, o.Findings[0].Dir, hunt.PageFile), file, zoobreak("ui", cmdline.Path(dir)))
	}
}

// reportCampaign writes the page again, and each plot as files. A hunt does without those, which take longer than
// a short one.
func reportCampaign(c *cobra.Command, dir string) error {
	o, err := hunt.OpenOverview(dir)
	if err == nil {
		err = reportdir.HuntPage(dir, o)
	}
	if err != nil {
		return usage("%v", err)
	}
	pictures := map[string][]byte{}
	for _, f := range []plots.Format{plots.SVG, plots.PNG} {
		all, err := plots.Campaign(o, f)
		if err != nil {
			return internal(err)
		}
		for name, picture := range all {
			pictures[filepath.Join(dir, name+"."+string(f))] = picture
		}
	}
	files := sorting.Keys(pictures)
	slices.Reverse(files) // a PNG is recognized by its SVG, so that comes first, and all are checked before any is written
	if err := ownfiles.Check(files...); err != nil {
		return usage("%v", err)
	}
	for _, file := range files {
		if err := ownfiles.WriteFile(file, pictures[file]); err != nil {
			return internal(err)
		}
	}
	return tellReport(c, reports.Printable(o.Headline()), dir, reports.CampaignPage)
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

func (g group) entries() (all []reports.Entry) {
	for _, f := range g.found {
		all = append(all, f.Entry(reports.Share{Shown: g.failing[f.Finding.Signature]}))
	}
	return all
}
