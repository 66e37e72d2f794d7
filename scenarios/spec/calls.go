package spec

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads/calls"
)

// builtInCalls are the entries of a workload's http or redis. Each has several forms, and is decoded once the kind is known.
type builtInCalls map[string]json.RawMessage

// redisOptions are the keys under redis that are not calls.
var redisOptions = []string{"host", "port", "user", "password", "database"}

func (w *readyWorkload) hasBuiltInCalls() bool { return len(w.HTTP)+len(w.Redis) > 0 }

// hasCall reports whether the file spells out a call.
func (w *readyWorkload) hasCall(name string) bool {
	_, isCommand := w.Commands[name]
	return isCommand || w.HTTP[name] != nil || w.Redis[name] != nil
}

// forms returns the fields in which the workload gives its calls. A valid one has one.
func (w *readyWorkload) forms() (fields []string) {
	sizes := map[string]int{"driver": len(w.Driver), "commands": len(w.Commands), "http": len(w.HTTP), "redis": len(w.Redis)}
	return slices.DeleteFunc(sorting.Keys(sizes), func(field string) bool { return sizes[field] == 0 })
}

// readBuiltInCalls sets w.builtIn, or says which field is wrong.
func (w *readyWorkload) readBuiltInCalls() (field string, err error) {
	if w.FailOnCrash {
		return "fail_on_crash", errors.New("built-in calls run no program that could crash")
	}
	env := map[string]string{}
	for name, value := range w.Env {
		if value != nil {
			env[name] = string(*value)
		} else {
			env[name] = os.Getenv(name)
		}
	}
	w.builtIn = calls.NewSet(w.Kind, env)
	if len(w.HTTP) > 0 {
		field, err = w.readEach(w.HTTP, nil, w.addHTTPCall)
		return joinPath("http", field), err
	}
	field, err = w.readRedisServer()
	if err == nil {
		field, err = w.readEach(w.Redis, redisOptions, w.addRedisCall)
	}
	return joinPath("redis", field), err
}

func joinPath(parent, field string) string { return strings.TrimSuffix(parent+"."+field, ".") }

// readEach adds the calls of the workload's kind. All other entries must be options. With an error it returns the field.
func (w *readyWorkload) readEach(entries builtInCalls, options []string, add func(name string) (string, error)) (string, error) {
	names := w.describe().Calls()
	known := slices.Concat(names, options)
	for _, key := range sorting.Keys(entries) {
		switch {
		case slices.Contains(known, key) || strings.HasPrefix(key, extensionPrefix):
		case slices.Contains(driverKeys, key):
			return key, errors.New(needsDriver)
		default:
			return key, fmt.Errorf("a %s has no such call; the keys here are %s", w.Kind, strings.Join(known, ", "))
		}
	}
	for _, name := range names {
		if isNull(entries[name]) {
			return "", fmt.Errorf("the call %s is missing", name)
		}
		if field, err := add(name); err != nil {
			return joinPath(name, field), err
		}
	}
	return "", nil
}

func isNull(entry json.RawMessage) bool { return entry == nil || string(entry) == "null" }

func (w *readyWorkload) readRedisServer() (field string, err error) {
	values := map[string]string{}
	for _, option := range redisOptions {
		if isNull(w.Redis[option]) {
			continue
		}
		var value literal
		if err := json.Unmarshal(w.Redis[option], &value); err != nil {
			return option, err
		}
		values[option] = string(value)
	}
	return w.builtIn.SetRedisServer(calls.RedisServer{
		Host: values["host"], Port: values["port"], User: values["user"], Password: values["password"], Database: values["database"],
	})
}

// addRedisCall takes a text with one command on each line, or the words of one command.
func (w *readyWorkload) addRedisCall(name string) (field string, err error) {
	var text string
	var list []literal
	commands := [][]string{nil}
	switch entry := w.Redis[name]; {
	case json.Unmarshal(entry, &text) == nil:
		commands, err = calls.SplitRedis(text)
	case json.Unmarshal(entry, &list) == nil:
		for _, word := range list {
			commands[0] = append(commands[0], string(word))
		}
	default:
		err = errors.New(`it must be a command, or a list of its words; quote one that has ": " or begins with a bracket`)
	}
	if err != nil {
		return "", err
	}
	return "", w.builtIn.AddRedis(name, commands)
}

// redisAlone matches a command line that starts a Redis server and nothing else.
var redisAlone = regexp.MustCompile(`^[^&;\n]*\b(redis|valkey)-(server|sentinel)\b[^&;\n]*\s*$`)

// runsOnlyRedis reports whether a scenario has no client but its workload, and no server but Redis.
func runsOnlyRedis(s *scenarios.Scenario) bool {
	return len(s.Roles) == 1 && !slices.ContainsFunc(s.Service.Roles, func(r scenarios.Role) bool {
		return r.Command == nil || !redisAlone.MatchString(strings.Join(r.Command.Args, " "))
	})
}

func redisSchema() object {
	return object{"type": "object", "additionalProperties": command(), "patternProperties": extensions(), "properties": object{
		"host":     described("where the commands go; the default is $HOST", text()),
		"port":     described("the default is 6379", literalSchema()),
		"user":     described("for AUTH", literalSchema()),
		"password": described("for AUTH; $NAME is a variable of the workload's env", literalSchema()),
		"database": described("for SELECT", literalSchema()),
	}}
}
