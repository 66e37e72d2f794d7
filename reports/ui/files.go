package ui

import (
	"io/fs"
	"net/http"
	"path"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

// kinds are the files that are handed out, by how their names end.
var kinds = map[string]string{
	".html": "text/html; charset=utf-8", ".svg": "image/svg+xml", ".png": "image/png", ".pcapng": "application/x-pcapng",
	".md": plain, ".txt": plain, ".json": plain, ".jsonl": plain, ".dot": plain, ".log": plain, ".mmd": plain, ".edn": plain,
}

const plain = "text/plain; charset=utf-8"

// reportPolicy is for pages that come from the directory, whoever has written them: they are as if from
// another site, cannot talk to anybody, and cannot read what else there is here. A report forbids itself
// more than that. Without allow-downloads, a browser silently drops a file that it cannot show, such as a capture.
const reportPolicy = "sandbox allow-scripts allow-modals allow-downloads; default-src 'none'; font-src data:; img-src data:; style-src 'unsafe-inline'; script-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// recordFile is what makes a directory that of a finding.
const recordFile = "finding.json"

// file hands out DIR/FILE, if that is a file of a finding, and the report of the campaign.
func (s *Server) file(w http.ResponseWriter, r *http.Request, name string) {
	dir, file := path.Split(name)
	dir = strings.TrimSuffix(dir, "/")
	kind := kinds[path.Ext(file)]
	if finding, below, _ := strings.Cut(dir, "/"); strings.HasPrefix(below+"/", reports.OutputDir+"/") { // a program has chosen its name
		dir, kind = finding, plain
	}
	if kind == "" || !fs.ValidPath(name) || strings.Contains(dir, "/") || !s.isFinding(dir) && !s.isOverview(name) {
		http.NotFound(w, r)
		return
	}
	f, err := s.root.Open(name)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", kind)
	w.Header().Set("Content-Security-Policy", reportPolicy)
	http.ServeContent(w, r, "", info.ModTime(), f)
}

// isOverview reports whether a file is the page of a campaign, and not somebody else's of that name.
func (s *Server) isOverview(name string) bool {
	_, err := s.root.Stat(reports.CampaignFile)
	return name == reports.CampaignPage && err == nil
}

func (s *Server) isFinding(dir string) bool {
	if dir == "" || strings.HasPrefix(dir, ".") {
		return false
	}
	info, err := s.root.Stat(dir + "/" + recordFile)
	return err == nil && info.Mode().IsRegular()
}

// files names what people and other programs can read of a finding, the report first.
func (s *Server) files(dir string) (names []string) {
	all, _ := fs.ReadDir(s.root.FS(), dir) // one that is gone has none
	for _, f := range all {
		if f.Type().IsRegular() && kinds[path.Ext(f.Name())] != "" {
			names = append(names, f.Name())
		}
	}
	sorting.Stable(names, func(a, b string) int { return rank(a) - rank(b) })
	return names
}

// rank puts what is made for people before data.
func rank(name string) int {
	for i, ext := range []string{".html", ".txt", ".md", ".svg", ".png"} {
		if path.Ext(name) == ext {
			return i
		}
	}
	return len(kinds)
}
