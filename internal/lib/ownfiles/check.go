package ownfiles

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Check returns an error if one of the paths has something that zoobreak did not write, and so must not replace.
//
// It goes by content and not by the mark of the directory. A user may add files to a marked directory, and those of earlier
// releases, like the downloaded artifacts of a CI job, have no mark.
func Check(paths ...string) error {
	for _, path := range paths {
		info, err := os.Lstat(path)
		if err != nil { // nothing is there, or writing will say what is wrong
			continue
		}
		if isOurs := info.IsDir() && isResultDir(path) || isResultFile(path); !isOurs {
			return fmt.Errorf("%s exists, and zoobreak did not write it, so it is not replaced", path)
		}
	}
	return nil
}

// resultStart matches how each file begins that any release has written directly into an output directory, and the files that
// identify a finding or a run. The text has no white space.
var resultStart = regexp.MustCompile(`^(` + strings.Join([]string{
	`\{"version":\d+,"scenario":"`,          // a plan, or the record of a finding
	`\{"scenario":"[^"]*","seed":"`,         // an outcome
	`\{"version":\d+,"scenarios":(\[|null)`, // the data of a hunt's report
	`\{"hunted":(\[|null)`,                  // its progress
	`<!doctypehtml><htmllang="en"><head><metacharset="utf-8"><metahttp-equiv="Content-Security-Policy"content="default-src&#39;none&#39;`,
	`<\?xmlversion="1.0"\?><!--GeneratedbySVGoandPlotinumVG-->`,
	`mode:count(github\.com/zoobreak/zoobreak/|$)`, // the coverage of zoobreak's own packages
}, "|") + `)`)

func isResultFile(name string) bool {
	if stem, isPicture := strings.CutSuffix(name, ".png"); isPicture { // it names no author, but each has an SVG beside it
		return bytes.HasPrefix(head(name), []byte("\x89PNG")) && isResultFile(stem+".svg")
	}
	return resultStart.MatchString(withoutSpace(head(name)))
}

// isResultDir reports whether a directory is that of a finding or a run, or has nothing to lose.
func isResultDir(dir string) bool {
	has := func(name string) bool { return isResultFile(filepath.Join(dir, name)) }
	if slices.ContainsFunc([]string{"plan.json", "finding.json", "outcome.json"}, has) {
		return true
	}
	entries, err := os.ReadDir(dir)
	return err == nil && !slices.ContainsFunc(entries, func(e os.DirEntry) bool { return !isMarkOrTemporary(e.Name()) })
}

// Exists reports whether a path leads to a file or directory. A dangling link does not.
func Exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
