package main

import (
	_ "embed"
	"fmt"
)

//go:embed store.py
var pythonStore []byte

// store is a server of a set, with its calls in both forms.
type store struct {
	name              string
	command           string
	lossy, safe       string // the arguments with which it loses writes, and does not
	commands, builtIn string
}

var stores = []store{
	{
		name:     "redis", // the example of the README
		command:  "redis-server --protected-mode no --dir /simdisk --appendonly yes",
		safe:     "--appendfsync always",
		commands: "commands: {add: redis-cli -e -h $HOST sadd s $VALUE, read: redis-cli -e -h $HOST smembers s}",
		builtIn:  "redis: {add: SADD s $VALUE, read: SMEMBERS s}",
	},
	{
		name:     "http",
		command:  "/usr/bin/python3 store.py",
		lossy:    "no-sync",
		safe:     "sync",
		commands: "commands: {add: curl -fsS -X POST http://$HOST:8080/$VALUE, read: curl -fsS http://$HOST:8080/}",
		builtIn:  "http: {add: POST http://$HOST:8080/$VALUE, read: GET http://$HOST:8080/}",
	},
}

const scenario = `roles: [{name: %s, server: true, disk: true, command: %s %s}]
checks: all
workload: {kind: set, %s}
`

// file returns a scenario file. Both forms of calls draw the same operations and faults from a seed.
func (s store) file(arguments, calls string) []byte {
	return fmt.Appendf(nil, scenario, s.name, s.command, arguments, calls)
}
