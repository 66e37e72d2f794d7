package recorded

// Race is what happened while a ZooKeeper request was held.
type Race struct {
	Previous Request `json:"previous,omitzero"` // of the same client: the read that Rival outdated, or else its last request
	Held     Request `json:"held"`
	Rival    Request `json:"rival,omitzero"` // the conflicting request that overtook it, if any
	// Missed is the evidence of a lost wake-up: the client read a node, a rival changed it before the held request set a watch,
	// and the client did not read it again. Only a quiet end looks for that.
	Missed bool `json:"missed,omitempty"`
}

// Request is a request that takes part in a Race.
type Request struct {
	Client   int    `json:"client"` // 0 is the background writer
	Op       string `json:"op"`
	Path     string `json:"path,omitempty"`
	Watch    bool   `json:"watch,omitempty"`
	Position uint64 `json:"position,omitempty"` // its Op.Call
}

// Orders counts how often a request of one class (the first key) came just before a conflicting request of another
// client (the second key): after that client's previous request.
type Orders map[string]map[string]int
