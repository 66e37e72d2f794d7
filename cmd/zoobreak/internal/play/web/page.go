package web

import (
	_ "embed"
	"encoding/json"
	"io"
	"net/http"
	"sync"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/play"
	"github.com/zoobreak/zoobreak/reports/page"
)

var (
	//go:embed page.html
	layout string
	//go:embed page.css
	style string
	//go:embed page.js
	script string
)

// Page is one game, whoever has it open.
type Page struct {
	report func() string
	mu     sync.Mutex
	game   *play.Game
	ending string // of the game as it is; making it saves the plan, so that is done once
}

// New returns the page of a game. Report returns where the report is of what was broken last, as a link from
// this page; empty if there is none.
func New(g *play.Game, report func() string) *Page { return &Page{game: g, report: report} }

// told is what the page shows.
type told struct {
	Task   []string
	Rows   []play.Row // none if it has ended
	Said   string     // the answer to the command, if it changed nothing
	Ending string     // how the game has ended, for as long as it stays so
	Who    []string   // things can happen to
	Report string     `json:",omitempty"`
}

// longest is more than anybody types.
const longest = 1000

// ServeHTTP implements http.Handler. A command is posted to do, as a line.
func (p *Page) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	switch {
	case r.URL.Path == "/do" && r.Method == http.MethodPost:
		line, err := io.ReadAll(http.MaxBytesReader(w, r.Body, longest))
		if err != nil {
			http.Error(w, err.Error(), http.StatusRequestEntityTooLarge)
			return
		}
		h.Set("Content-Type", "application/json")
		json.NewEncoder(w).Encode(p.do(string(line))) // who does not listen any more misses nothing
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		http.Error(w, "zoobreak play: only a command can be sent", http.StatusMethodNotAllowed)
	case r.URL.Path == "/":
		h.Set("Content-Type", "text/html; charset=utf-8")
		io.WriteString(w, layout)
	case r.URL.Path == "/page.css":
		h.Set("Content-Type", "text/css; charset=utf-8")
		io.WriteString(w, page.Style()+style)
	case r.URL.Path == "/page.js":
		h.Set("Content-Type", "text/javascript; charset=utf-8")
		io.WriteString(w, script)
	default:
		http.NotFound(w, r)
	}
}

// look is the command that changes nothing: a page that was opened asks for it.
const look = "look"

func (p *Page) do(line string) told {
	p.mu.Lock()
	defer p.mu.Unlock()
	said, over := "", false
	if line != look {
		said, over = p.game.Act(line)
	}
	if over {
		said = "Close the page when you like; Ctrl-C ends the program.\n"
	}
	t := told{Task: p.game.Task(), Rows: p.game.Rows(), Said: said, Who: p.game.Who()}
	if t.Rows != nil {
		p.ending = ""
		return t
	}
	if p.ending == "" || line != look && said == "" {
		p.ending = p.game.Look()
	}
	t.Ending, t.Report = p.ending, p.report()
	return t
}
