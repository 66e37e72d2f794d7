package ui

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	_ "embed"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/reports/page"
)

var (
	//go:embed ui.html
	layout string
	//go:embed ui.css
	style string
	//go:embed ui.js
	script string
)

// Server shows one directory. It hands out files of findings, and nothing else that is there.
type Server struct {
	root  *os.Root
	name  string // of the directory, as people know it
	token string
	// beside are pages of others, by the first part of their address. They may take commands.
	beside map[string]http.Handler
}

// New returns a server for a directory of findings. Close ends it.
func New(dir string) (*Server, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	return &Server{root: root, name: dir, token: rand.Text(), beside: map[string]http.Handler{}}, nil
}

// Add serves pages of somebody else's at NAME/, for those who may read the findings. Call it before Serve.
func (s *Server) Add(name string, pages http.Handler) { s.beside[name] = pages }

// Close lets go of the directory.
func (s *Server) Close() error { return s.root.Close() }

// URL is where to find the page if the server listens at an address. Who knows it may read.
func (s *Server) URL(at net.Addr) string { return "http://" + at.String() + "/" + s.token + "/" }

// Serve answers until ctx ends. Pages that are open then are told nothing more.
func (s *Server) Serve(ctx context.Context, l net.Listener) error {
	h := &http.Server{Handler: s, ReadHeaderTimeout: 10 * time.Second, BaseContext: func(net.Listener) context.Context { return ctx }}
	stop := context.AfterFunc(ctx, func() { h.Close() })
	defer stop()
	if err := h.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer") // the token is in the address
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cache-Control", "no-store")
	token, what, below := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	first, _, inside := strings.Cut(what, "/")
	switch {
	case !byNumber(r.Host):
		http.Error(w, "zoobreak ui: use the address that was printed, not a host name", http.StatusMisdirectedRequest)
	case !sameOrigin(r):
		http.Error(w, "zoobreak ui: cross-origin requests are refused", http.StatusForbidden)
	case subtle.ConstantTimeCompare([]byte(token), []byte(s.token)) != 1:
		http.Error(w, "zoobreak ui: the token is missing or wrong; use the address that was printed", http.StatusForbidden)
	case inside && s.beside[first] != nil:
		http.StripPrefix("/"+token+"/"+first, s.beside[first]).ServeHTTP(w, r)
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		http.Error(w, "zoobreak ui: this server is read-only", http.StatusMethodNotAllowed)
	case !below:
		http.Redirect(w, r, "/"+s.token+"/", http.StatusMovedPermanently)
	default:
		s.answer(w, r, what)
	}
}

// policy lets the page run its own script and talk to this server, and makes the browser refuse to take
// any text for markup.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; " +
	"frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"

// byNumber reports whether a host was named by its address. A page from elsewhere can give a name of its
// own the address of this machine, and would then be taken for ours.
func byNumber(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	_, err := netip.ParseAddr(strings.Trim(host, "[]"))
	return err == nil || host == "localhost"
}

// sameOrigin reports whether a request comes from one of our pages, or from no page. Our referrer policy makes some
// browsers send "null", as sandboxed pages also do; Sec-Fetch-Site, which no page can set, tells the two apart.
func sameOrigin(r *http.Request) bool {
	switch origin := r.Header.Get("Origin"); origin {
	case "":
		return true
	case "null":
		return r.Header.Get("Sec-Fetch-Site") == "same-origin"
	default:
		return origin == "http://"+r.Host
	}
}

func (s *Server) answer(w http.ResponseWriter, r *http.Request, what string) {
	switch what {
	case "":
		send(w, "text/html", layout)
	case "ui.css":
		send(w, "text/css", page.Style()+style)
	case "ui.js":
		send(w, "text/javascript", script)
	case "events":
		s.events(w, r)
	default:
		s.file(w, r, what)
	}
}

func send(w http.ResponseWriter, kind, text string) {
	w.Header().Set("Content-Type", kind+"; charset=utf-8")
	io.WriteString(w, text) // who does not listen any more misses nothing
}
