package excuses

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
)

// reportedLeaseEnd returns the first report of the service that a lease of an acquire's client ended in a given way,
// after the acquire began and before a position. A slow server may report it after the next holder has the lock, so
// a report before the release counts too.
func (e *Index) reportedLeaseEnd(acquire *history.Op, before uint64, how func(*history.ServiceEvent) bool) *history.Fact {
	for i := range e.Facts {
		f := &e.Facts[i]
		if f.Kind != history.ServiceActed || f.Service == nil || f.Client != acquire.Client || f.Seq < held.Requested(acquire) || !how(f.Service) {
			continue
		}
		if released := e.endOfHold(acquire); f.Seq < before || f.Seq < released && released != endless {
			return f
		}
	}
	return nil
}

func revokedByOperator(s *history.ServiceEvent) bool {
	return s.Kind == history.LeaseRevoked && s.By == 0
}

// endedByService returns the end of an acquire's lease that the service has reported, or nil. A reported expiry counts
// only for a client that does not record its leases. For one that does, the times decide, so that an early expiry is a bug.
func (e *Index) endedByService(acquire, other *history.Op) *Expiry {
	f := e.reportedLeaseEnd(acquire, endOf(other), func(s *history.ServiceEvent) bool {
		return s.Kind == history.LeaseRevoked && s.By != acquire.Client || s.Kind == history.LeaseExpired && len(e.leases[acquire.Client]) == 0
	})
	if f == nil {
		return nil
	}
	return &Expiry{afterLeaseExpiry, fmt.Sprintf("; lease %x of %s ended at %s", f.Service.Lease, e.HostName(acquire.Client), f.At), []uint64{f.Seq}}
}
