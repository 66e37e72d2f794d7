//go:build zoobreak_exact

package kubernetes

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"sync"

	coordinationv1 "k8s.io/api/coordination/v1"

	"github.com/zoobreak/zoobreak/zootest"
)

// storage stands for etcd: it survives a restart of the API server.
type storage struct {
	lease   *coordinationv1.Lease
	version int
}

// apiServer serves one Lease, with Kubernetes' optimistic concurrency: a write must name the version that it replaces.
func apiServer(p *zootest.Process) {
	var mu sync.Mutex
	s := zootest.Shared[storage](p)
	server := &http.Server{Addr: ":8080", Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var sent coordinationv1.Lease
		if r.Method != http.MethodGet && json.NewDecoder(r.Body).Decode(&sent) != nil {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		mu.Lock()
		status, lease := s.apply(r.Method, &sent), s.lease
		mu.Unlock()
		w.Header().Set("Content-Type", "application/json")
		if w.WriteHeader(status); status == http.StatusOK {
			json.NewEncoder(w).Encode(lease)
		}
	})}
	context.AfterFunc(p.Context(), func() { server.Close() })
	server.ListenAndServe()
}

func (s *storage) apply(method string, sent *coordinationv1.Lease) (status int) {
	switch {
	case s.lease == nil && method != http.MethodPost:
		return http.StatusNotFound
	case method == http.MethodGet:
		return http.StatusOK
	case s.lease != nil && sent.ResourceVersion != s.lease.ResourceVersion:
		return http.StatusConflict
	}
	s.version++
	s.lease, sent.ResourceVersion = sent, strconv.Itoa(s.version)
	return http.StatusOK
}
