package processes

import (
	"github.com/zoobreak/zoobreak/sim/callsites"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// objects has what is known of some objects of a process, by their addresses.
type objects map[uint64]object

type object struct {
	site     callsites.Site
	class    uint64 // tells it from most later objects at its address
	survivor bool   // a garbage collection has moved it, so the next may leave it in place
	task     *taskError
}

// siteOf returns the user's lines in a stack, and the frames of libraries that they have called. Without any it returns the
// lines that the innermost known object has inherited, or else those of a jar that may be under test.
// Carriers returns the objects of a frame that may have some.
func (p *Process) siteOf(stack []remote.Frame, carriers func(remote.Frame) []uint64) (site callsites.Site, library []remote.Frame) {
	sites := sitesOf(stack)
	p.noteTested(sites)
	if first := p.firstOfUser(sites); first < len(stack) {
		return callsites.Site{Lines: p.userLines(sites), Library: p.libraryLines(sites[:first])}, stack[:first]
	}
	for _, f := range stack {
		for _, address := range carriers(f) {
			if o, known := p.origins[address]; known && o.class == p.runtime.ClassOf(address) {
				site = callsites.Site{Lines: o.site.Lines, Inherited: true, Library: p.libraryLines(sites)}
				if site.Library == nil { // the client itself sends what a recipe has queued
					site.Library = o.site.Library
				}
				return site, stack
			}
		}
	}
	return callsites.Site{Lines: p.linesOf(sites, isOfUnknownJar)}, stack
}

// pass lets an object carry a call site to other threads. An empty one replaces that of an earlier object at the address.
func (p *Process) pass(site callsites.Site, address uint64) {
	if site.Lines == nil {
		delete(p.origins, address)
	} else if class := p.runtime.ClassOf(address); address != 0 && class != 0 {
		p.origins[address] = object{site: site, class: class, survivor: p.origins[address].survivor}
	}
}
