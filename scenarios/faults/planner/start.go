package planner

// addStart gives a try the observations that decide how its plan starts, and returns its outline. If one is not known yet, it
// returns the run that makes it. A seed's first run is never warm, so that faults reach a program's first requests.
func (p *Planner) addStart(t *Try) (o Outline, missing *Try) {
	o = p.outline(*t)
	if t.OfRoot || t.Repeats != nil {
		return o, nil
	}
	if o.ClientsFollowLateServers {
		cluster := RootOf(p.seed, false)
		seen, known := p.observed[cluster.Run]
		if !known {
			return o, &cluster
		}
		seen = seen.WithoutSteps()
		t.Cluster = &seen
		o = p.outline(*t)
	}
	if o.MayBranchWarm && t.Pattern != "" && !t.isUnaimed() {
		seen, missing := p.ofRoot(Outline{AtEnsemble: o.AtEnsemble}, t.Cluster)
		seen = seen.WithoutSteps()
		t.Root = &seen
		return o, missing
	}
	return o, nil
}
