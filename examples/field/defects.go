package main

// defect is a bug that was confirmed in a library's source. Hunts for another bug of that library accept it.
type defect struct {
	name     string   // of its case, or of its section in DEFECTS.md
	patterns []string // as in zootest.Accept
}

var (
	slowHandshake = defect{"slow-handshake", []string{"program-stuck: the handshake is not answered"}}
)
