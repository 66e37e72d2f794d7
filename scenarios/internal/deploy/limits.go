package deploy

const (
	// MaxEnsemble is the most servers that a built-in service can have.
	MaxEnsemble = 9
	// MaxServers is the most that can be the user's programs. A sharded cluster has over a dozen.
	MaxServers = 32
)

// ServerLimit returns the most servers that a world can have.
func ServerLimit(usersPrograms bool) int {
	if usersPrograms {
		return MaxServers
	}
	return MaxEnsemble
}
