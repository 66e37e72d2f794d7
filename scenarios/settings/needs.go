package settings

// Needs is a set of facts about a test, without which a setting does not apply.
type Needs uint

// The facts. The front end knows those up to Regression, and the scenario shows the others.
const (
	OwnTest Needs = 1 << iota
	Buildable
	OneProgram
	GoProgram
	Programs
	Existing
	Framework
	Regression
	Servers
	ZooKeeper
	OnlyZooKeeper
	Replaceable
	OwnServers
	Probe
	RealProcesses
	Finishing
	ControlledClients
	ControlledServers
	Registered

	Everything Needs = 1<<iota - 1

	// desired are those whose lack is never an error. One test runs in both tiers, and released commands rely on the rest.
	desired = Programs | ControlledClients | ControlledServers
)

// meanings complete "it goes with".
var meanings = []struct {
	Needs
	text string
}{
	{OwnTest, "a program, a scenario file or a Go test"},
	{Buildable, "a program, a scenario file given to the command, a World or a Cluster"},
	{OneProgram, "a program that all clients run; roles have their own counts"},
	{GoProgram, "zootest.Hunt; the roles of a Cluster or a scenario become processes by a Command"},
	{Programs, "programs of your own"},
	{Existing, "an existing test: @Simulated, ensemble=False or --no-ensemble"},
	{Framework, "a test of JUnit or pytest"},
	{Regression, "a test of Go, JUnit or pytest, or --plans"},
	{Servers, "simulated servers, which an existing test (--no-ensemble) lacks"},
	{ZooKeeper, "ZooKeeper"},
	{OnlyZooKeeper, "the built-in servers, and no others"},
	{Replaceable, "two or more built-in ZooKeeper servers, without imported data, spares or raw clients"},
	{OwnServers, "a role with server: true, or a Cluster"},
	{Probe, "a scenario file that has a probe"},
	{RealProcesses, "a program, or a scenario file that has roles"},
	{Finishing, "a program that must finish, by --finish or finish: true"},
	{ControlledClients, "clients that are real processes, or run on the deterministic runtime"},
	{ControlledServers, "servers that are real processes, or run on the deterministic runtime"},
	{Registered, "a Go test that registers that custom fault"},
}

// Texts describes each fact.
func (n Needs) Texts() (all []string) {
	for _, m := range meanings {
		if n&m.Needs != 0 {
			all = append(all, m.text)
		}
	}
	return all
}

// If returns the facts if the condition holds, and otherwise none.
func (n Needs) If(condition bool) Needs {
	if condition {
		return n
	}
	return 0
}
