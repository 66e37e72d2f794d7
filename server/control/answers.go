package control

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/server/faults"
	"github.com/zoobreak/zoobreak/wire"
)

// faultState is a fault, and what came of it.
type faultState struct {
	ID int `json:"id"`
	faults.Spec
	Of      sessionID     `json:"session,omitzero"`
	Fired   bool          `json:"fired"`
	Seen    int           `json:"seen"`
	Firings []firingState `json:"firings"`
	Text    string        `json:"text"`
}

type firingState struct {
	Server  int       `json:"server"`
	Session sessionID `json:"session"`
	What    string    `json:"what"`
	Path    wire.Path `json:"path"`
	Zxid    string    `json:"zxid,omitempty"`
}

func describeFault(f *faults.Fault) faultState {
	s := faultState{ID: f.ID, Spec: f.Spec, Of: sessionID(f.Spec.Session), Seen: f.Seen(), Firings: []firingState{}, Text: f.String()}
	for _, x := range f.Firings() {
		state := firingState{Server: x.Server, Session: sessionID(x.Session), What: x.What, Path: x.Path}
		if x.Zxid != 0 {
			state.Zxid = hex(x.Zxid)
		}
		s.Firings = append(s.Firings, state)
	}
	s.Fired = len(s.Firings) > 0
	return s
}

func hex(z wire.Zxid) string { return fmt.Sprintf("0x%x", uint64(z)) }

type sessionState struct {
	Session    sessionID   `json:"session"`
	Timeout    clock.Span  `json:"timeout"`
	Client     string      `json:"client"` // empty: it is not connected
	Ephemerals []wire.Path `json:"ephemerals"`
}

func (h handler) sessions(*http.Request) (any, error) {
	all, err := h.Sessions()
	states := []sessionState{}
	for _, s := range all {
		states = append(states, sessionState{sessionID(s.ID), clock.Span(s.Timeout), s.Client, append([]wire.Path{}, s.Ephemerals...)})
	}
	return map[string]any{"sessions": states}, err
}

type znodeState struct {
	Path       wire.Path `json:"path"`
	Data       string    `json:"data"`
	DataBase64 string    `json:"data_base64,omitempty"` // instead of Data, if that is no text
	Version    int32     `json:"version"`
	Ephemeral  sessionID `json:"ephemeral_owner,omitzero"`
	Container  bool      `json:"container,omitempty"`
	TTL        string    `json:"ttl,omitempty"`
	Czxid      string    `json:"czxid"`
	Mzxid      string    `json:"mzxid"`
	Mtime      time.Time `json:"mtime"`
}

// tree answers with the whole tree, or what is at and below ?path=.
func (h handler) tree(r *http.Request) (any, error) {
	path := r.URL.Query().Get("path")
	if path == "" {
		path = "/"
	}
	if !strings.HasPrefix(path, "/") || path != "/" && strings.HasSuffix(path, "/") {
		return nil, fmt.Errorf("path=%q is not the path of a node, such as /app/config", path)
	}
	t, err := h.Tree()
	if err != nil {
		return nil, err
	}
	if _, ok := t.Find(path); !ok {
		return nil, notFound{fmt.Errorf("there is no node %s", path)}
	}
	t = t.Below(path)
	znodes := []znodeState{}
	for _, z := range t.Znodes {
		znodes = append(znodes, describeZnode(z))
	}
	return map[string]any{"zxid": hex(t.Zxid), "text": t.String(), "znodes": znodes}, nil
}

func describeZnode(z Znode) znodeState {
	s := znodeState{
		Path: z.Path, Version: z.Stat.Version, Ephemeral: sessionID(z.Stat.EphemeralOwner), Container: z.Container,
		Czxid: hex(z.Stat.Czxid), Mzxid: hex(z.Stat.Mzxid), Mtime: time.UnixMilli(z.Stat.Mtime).UTC(),
	}
	if z.TTL != 0 {
		s.TTL = z.TTL.String()
	}
	if utf8.Valid(z.Data) {
		s.Data = string(z.Data)
	} else {
		s.DataBase64 = base64.StdEncoding.EncodeToString(z.Data)
	}
	return s
}
