package ui

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

// state is what the page shows.
type state struct {
	Dir      string            `json:"dir"`
	Hunt     *reports.Progress `json:"hunt"` // none if no hunt has left word
	Findings []finding         `json:"findings"`
	Overview bool              `json:"overview"` // a hunt has left its report
}

// finding is one of them, in the order in which they were found.
type finding struct {
	Dir       string    `json:"dir"`
	Found     time.Time `json:"found"`
	Headline  string    `json:"headline"`
	Kind      string    `json:"kind"`
	Rule      string    `json:"rule"`
	Signature string    `json:"signature"`
	Message   string    `json:"message"`
	Quote     string    `json:"quote"`
	Confirmed string    `json:"confirmed"`
	Shrunk    string    `json:"shrunk"`
	Files     []string  `json:"files"`
}

// pause is how long the directory is left alone between two looks.
const pause = 300 * time.Millisecond

// events tells the page what there is, whenever that is something else.
func (s *Server) events(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/event-stream")
	again := time.NewTicker(pause)
	defer again.Stop()
	var told []byte
	for {
		now, err := json.Marshal(s.look())
		if err != nil {
			panic("ui: a state cannot be encoded: " + err.Error())
		}
		if !bytes.Equal(now, told) {
			told = now
			if _, err := fmt.Fprintf(w, "data: %s\n\n", now); err != nil {
				return
			}
			http.NewResponseController(w).Flush()
		}
		select {
		case <-r.Context().Done():
			return
		case <-again.C:
		}
	}
}

// look reads the directory. What is being written is there the next time.
func (s *Server) look() state {
	now := state{Dir: reports.Printable(s.name), Hunt: s.progress(), Findings: []finding{}, Overview: s.isOverview(reports.CampaignPage)}
	all, _ := fs.ReadDir(s.root.FS(), ".") // the page shows that there is nothing
	for _, d := range all {
		if f, ok := s.finding(d.Name()); ok {
			now.Findings = append(now.Findings, f)
		}
	}
	sorting.Stable(now.Findings, func(a, b finding) int { return cmp.Or(a.Found.Compare(b.Found), strings.Compare(a.Dir, b.Dir)) })
	return now
}

func (s *Server) progress() *reports.Progress {
	var p reports.Progress
	if !s.read(reports.ProgressFile, &p) {
		return nil
	}
	for i := range p.Hunted {
		p.Hunted[i] = reports.Printable(p.Hunted[i])
	}
	lines := strings.Split(p.Account, "\n")
	for i := range lines {
		lines[i] = reports.Printable(lines[i])
	}
	p.Account = strings.Join(lines, "\n")
	return &p
}

func (s *Server) read(name string, into any) bool {
	b, err := s.root.ReadFile(name)
	return err == nil && (&jsonplace.Decoder{IgnoreCase: true, IgnoreUnknown: true}).Decode(b, into) == nil
}

func (s *Server) finding(dir string) (f finding, ok bool) {
	if !s.isFinding(dir) {
		return f, false
	}
	var r reports.Record
	info, err := s.root.Stat(dir + "/" + recordFile)
	if err != nil || !s.read(dir+"/"+recordFile, &r) {
		return f, false
	}
	x := reports.Finding{Record: r, Outcome: &outcome.Outcome{Scenario: r.Scenario, Exact: r.Exact, Tier: r.Tier}}
	return finding{
		Dir: dir, Found: info.ModTime(), Signature: r.Finding.Signature, Files: s.files(dir),
		Headline: reports.Printable(x.Headline()), Kind: reports.Printable(x.Kind()), Rule: reports.Printable(r.Finding.Rule),
		Message: reports.Printable(r.Finding.Message), Quote: reports.Printable(r.Finding.Quote),
		Confirmed: reports.Printable(x.Confirmed()), Shrunk: x.Shrunk(),
	}, true
}
