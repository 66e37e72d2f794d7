package deployment

import "github.com/zoobreak/zoobreak/history"

// AddCallSites gives a history the call sites of the real processes, if the run has collected them. It precedes Teardown.
func (d *Deployment) AddCallSites(log *history.Log) {
	if d.sites == nil || log.Annotations == nil {
		return
	}
	for _, g := range d.guests {
		g.EndWaits()
	}
	d.sites.Annotate(log.Annotations)
}
