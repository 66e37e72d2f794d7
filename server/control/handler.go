package control

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/server/faults"
	"github.com/zoobreak/zoobreak/wire"
)

// handler answers requests.
type handler struct{ *Control }

// endpoints is what there is, for who asks for something else.
const endpoints = "POST /expire, /disconnect, /lose-reply, /delay-watch, /pause, /resume; GET /tree, /sessions, /faults, /faults/ID; DELETE /faults/ID"

func (h handler) routes() http.Handler {
	mux := http.NewServeMux()
	for path, do := range map[string]func(*http.Request) (any, error){
		"POST /expire": h.expire, "POST /disconnect": h.disconnect, "POST /pause": h.pause, "POST /resume": h.resumeAll,
		"POST /lose-reply": h.loseReply, "POST /delay-watch": h.delayWatch,
		"GET /tree": h.tree, "GET /sessions": h.sessions,
		"GET /faults": h.list, "GET /faults/{id}": h.show, "DELETE /faults/{id}": h.withdraw,
	} {
		mux.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
			if v, err := do(r); err != nil {
				say(w, status(err), failure{err.Error()})
			} else {
				say(w, http.StatusOK, v)
			}
		})
	}
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		say(w, http.StatusNotFound, failure{fmt.Sprintf("there is no %s %s; there are %s", r.Method, r.URL.Path, endpoints)})
	})
	return mux
}

// read takes the body, which has to be one object with the fields that there are.
func read(r *http.Request, into any) error {
	const limit = 64 << 10
	body, err := io.ReadAll(http.MaxBytesReader(nil, r.Body, limit))
	if err != nil {
		return fmt.Errorf("the body cannot be read: %w", err)
	}
	d := json.NewDecoder(bytes.NewReader(body))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return fmt.Errorf("the body is not valid JSON for %s: %w", r.URL.Path, err)
	}
	if d.More() {
		return fmt.Errorf("the body is not valid JSON for %s: there is more than one object", r.URL.Path)
	}
	return nil
}

// sessionID is a session in JSON: "0x1000...", as servers print it, or a number.
type sessionID wire.SessionID

func (s sessionID) MarshalText() ([]byte, error) { return []byte(wire.SessionID(s).String()), nil }

// UnmarshalJSON reads both forms; ids of which the top bit is set are negative numbers to
// some clients.
func (s *sessionID) UnmarshalJSON(b []byte) error {
	text := string(bytes.Trim(b, `"`))
	if n, err := strconv.ParseInt(text, 0, 64); err == nil {
		*s = sessionID(n)
		return nil
	}
	n, err := strconv.ParseUint(text, 0, 64)
	if err != nil {
		return fmt.Errorf("%s is not a session id such as \"0x100018a5c2a0000\"", b)
	}
	*s = sessionID(n)
	return nil
}

func (h handler) session(r *http.Request, do func(wire.SessionID) error) (any, error) {
	var in struct {
		Session *sessionID `json:"session"`
	}
	if err := read(r, &in); err != nil {
		return nil, err
	}
	if in.Session == nil {
		return nil, fmt.Errorf("%s needs a session", r.URL.Path)
	}
	return in, do(wire.SessionID(*in.Session))
}

func (h handler) expire(r *http.Request) (any, error)     { return h.session(r, h.ExpireSession) }
func (h handler) disconnect(r *http.Request) (any, error) { return h.session(r, h.Disconnect) }

func (h handler) pause(r *http.Request) (any, error) {
	var in struct {
		For clock.Span `json:"for"`
	}
	if err := read(r, &in); err != nil {
		return nil, err
	}
	return in, h.Pause(time.Duration(in.For))
}

func (h handler) resumeAll(*http.Request) (any, error) {
	h.Resume()
	return struct{}{}, nil
}

// asked is a fault as it is asked for.
type asked struct {
	faults.Spec
	Of sessionID `json:"session,omitzero"`
}

func (h handler) arm(r *http.Request, k faults.Kind) (any, error) {
	var in asked
	if err := read(r, &in); err != nil {
		return nil, err
	}
	if in.Kind != "" && in.Kind != k {
		return nil, fmt.Errorf("%s is for the kind %s, not %s", r.URL.Path, k, in.Kind)
	}
	in.Kind, in.Spec.Session = k, wire.SessionID(in.Of)
	f, err := h.Arm(in.Spec)
	if err != nil {
		return nil, err
	}
	return describeFault(f), nil
}

func (h handler) loseReply(r *http.Request) (any, error)  { return h.arm(r, faults.LoseReply) }
func (h handler) delayWatch(r *http.Request) (any, error) { return h.arm(r, faults.DelayWatch) }

func (h handler) list(*http.Request) (any, error) {
	all := []faultState{}
	for _, f := range h.Faults() {
		all = append(all, describeFault(f))
	}
	return map[string]any{"faults": all}, nil
}

func (h handler) find(r *http.Request) (*faults.Fault, error) {
	all := h.Faults()
	id, err := strconv.Atoi(r.PathValue("id"))
	if err != nil || id < 1 || id > len(all) {
		return nil, notFound{fmt.Errorf("there is no fault %q; %d were requested, numbered from 1", r.PathValue("id"), len(all))}
	}
	return all[id-1], nil
}

// show can wait for the fault to fire.
func (h handler) show(r *http.Request) (any, error) {
	f, err := h.find(r)
	if err != nil {
		return nil, err
	}
	if text := r.URL.Query().Get("wait"); text != "" {
		d, err := time.ParseDuration(text)
		if err != nil || d < 0 || d > longest {
			return nil, fmt.Errorf("wait=%q is not a duration such as 5s, up to %v", text, longest)
		}
		ctx, cancel := context.WithTimeout(r.Context(), d)
		defer cancel()
		if err := f.Wait(ctx); err != nil {
			return nil, err
		}
	}
	return describeFault(f), nil
}

func (h handler) withdraw(r *http.Request) (any, error) {
	f, err := h.find(r)
	if err != nil {
		return nil, err
	}
	f.Withdraw()
	return describeFault(f), nil
}
