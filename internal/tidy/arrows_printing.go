package tidy

// The rows for printed commands and users' text.
func init() {
	Arrows = append(Arrows, []Arrow{
		{"internal/printable", nil, "leaf: which characters are safe in a terminal"},
		{"internal/cmdline", nil, "leaf: commands as values, and shell quoting"},
		{"internal/self", to("internal/cmdline"), "says how the user starts zoobreak"},
		{"cmd/zoobreak", to("internal/cmdline internal/self internal/printable sim/exact"), "prints commands and users' text, and keeps tier B's build tag"},
		{"zootest", to("internal/cmdline internal/self internal/printable sim/exact"), "prints commands and users' text, and keeps tier B's build tag"},
		{"internal/usertest", to("internal/cmdline internal/self"), "builds a test with its tags, and finds zoobreak's source"},
		{"sim/exact/overlay", to("internal/self"), "builds the running program again, from wherever its source is"},
		{"scenarios/campaign", to("internal/cmdline"), "quotes a name in the command that an error suggests"},
		{"scenarios/card", to("internal/printable"), "users name rules"},
	}...)
}
