package spec_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const oneServer = `roles:
  - {name: db, server: true, command: sleep 9}
  - {name: other, command: sleep 9}
workload:
`

func TestAMistakeInAWorkloadHasItsLine(t *testing.T) {
	for workload, want := range map[string]string{
		"{driver: cat}":                                                       "workload: it needs a kind: register, set, log, queue, jobs, transactions",
		"{kind: transactions, driver: cat}":                                   "it needs the isolation that the system promises: read-committed, ",
		"{kind: transactions, isolation: snapshot, driver: cat}":              `workload.isolation: "snapshot" is not among read-committed, `,
		"{kind: set, isolation: serializable, driver: cat}":                   "only transactions have an isolation level",
		"{kind: transactions, isolation: serializable, commands: {txn: cat}}": "transactions need a driver",
		"{kind: map, driver: cat}":                                            `line 5, workload.kind: "map" is not among`,
		"{kind: set}":                                                         "it needs the calls add, read: under http, redis or commands",
		"{kind: set, driver: cat, commands: {add: a, read: b}}":               "it has commands and driver",
		"{kind: set, commands: {add: a}}":                                     "line 5, workload.commands: the command for read is missing",
		"{kind: set, commands: {add: a, read: b, write: c}}":                  "line 5, workload.commands.write: a set has no such call; it has add, read",
		"{kind: register, cas: true, commands: {write: a, read: b}}":          "the command for cas is missing",
		"{kind: set, driver: no-such-program}":                                "line 5, workload.driver: no-such-program is not in PATH",
		"{kind: set, driver: cat, cas: true}":                                 "line 5, workload.cas: only a register",
		"{kind: queue, driver: cat, ack: true, fifo: true}":                   "line 5, workload.fifo: it excludes ack",
		"{kind: set, driver: cat, role: other}":                               `line 5, workload.role: no role with server: true is called "other"`,
		"{kind: set, driver: cat, clients: 0}":                                "line 5, workload.clients: 0 is not 1 to 64",
		"{kind: set, driver: cat, interval: 1us}":                             "line 5, workload.interval",
		"{kind: set, drivr: cat}":                                             "line 5, workload.drivr",
	} {
		_, err := readYAML(t, oneServer+"  "+workload)
		assert.ErrorContains(t, err, want, workload)
	}
	_, err := readYAML(t, "roles: [{name: a, command: cat}]\nworkload: {kind: set, driver: cat}")
	assert.ErrorContains(t, err, "line 2, workload: a workload needs a role with server: true")
}

func TestTheOperationsOfAWorkloadAreInThePlan(t *testing.T) {
	s, err := readYAML(t, oneServer+"  {kind: register, cas: true, driver: cat, clients: 2}\nfaults: {spare: [workload]}")
	require.NoError(t, err)
	p, clients, calls := s.Draw(1), map[int]bool{}, map[string]bool{}
	for _, op := range p.Ops {
		clients[op.Client], calls[op.Do] = true, true
	}
	assert.Equal(t, map[int]bool{2: true, 3: true}, clients)
	assert.Equal(t, map[string]bool{"write": true, "read": true, "cas": true}, calls)

	p.Ops[0].Args = `"k9"`
	assert.ErrorContains(t, s.Admit(p), "args must be one of the keys k1, k2, k3")
	p.Ops[0].Do = "add"
	assert.ErrorContains(t, s.Admit(p), "the operations of db are: write, read, cas")
}
