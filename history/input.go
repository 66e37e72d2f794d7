package history

// Input is a file of the real machine that a real process has opened, or a directory that it has listed.
type Input struct {
	// Name does not depend on where the project lies. It is relative to the program's directory, or IMAGE:PATH, or else the
	// path that the program sees.
	Name string `json:"name"`
	Path string `json:"path"` // on this machine
	// Listing is set for a directory. It has the names that the program saw, "." first, with a slash between them.
	Listing string `json:"listing,omitempty"`
}
