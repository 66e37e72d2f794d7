package reportdir

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/page"
	"github.com/zoobreak/zoobreak/reports/plots"
)

// Hunt writes the report of a hunt beside the directories of its findings: the data first, and then the page.
func Hunt(dir string, c *reports.Campaign) error {
	if err := hunt.SaveOverview(dir, c); err != nil {
		return err
	}
	return HuntPage(dir, c)
}

// HuntPage writes the page of a hunt, with its plots in it. It marks the findings whose reports are not there.
func HuntPage(dir string, c *reports.Campaign) (err error) {
	for i, f := range c.Findings {
		_, err := os.Stat(filepath.Join(dir, f.Dir, hunt.PageFile))
		c.Findings[i].Absent = err != nil
	}
	var p page.Plots
	if p.SVG, err = plots.Campaign(c, plots.Inline); err != nil {
		return err
	}
	if p.Font, err = plots.Font(); err != nil {
		return err
	}
	var b bytes.Buffer
	if err := page.Overview(&b, c, p); err != nil {
		return err
	}
	return ownfiles.Replace(filepath.Join(dir, reports.CampaignPage), b.Bytes())
}

// IsOfHunt reports whether the report of a hunt lies beside the directory of a finding, and lists it.
func IsOfHunt(dir string) bool {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return false
	}
	c, err := hunt.OpenOverview(filepath.Dir(dir))
	return err == nil && slices.ContainsFunc(slices.Concat(c.Findings, c.Planted), func(e reports.Entry) bool { return e.Dir == filepath.Base(dir) })
}
