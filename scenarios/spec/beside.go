package spec

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"reflect"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/memlimit"
	"github.com/zoobreak/zoobreak/internal/lib/pasted"
	"github.com/zoobreak/zoobreak/internal/lib/textfile"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// ReadBeside returns the scenario in which clients run beside the servers of the named file, and beside ZooKeeper. Clients is
// the JSON of a scenario file. Its name counts, and its lists follow those of the file. Its commands start in the current directory.
func ReadBeside(name string, clients []byte, r settings.Request) (*scenarios.Scenario, *File, error) {
	file, err := memlimit.ReadFile(name)
	if err != nil {
		return nil, nil, err
	}
	s, f, err := readBeside(file, name, clients, r)
	if repaired := pasted.Repair(file); err != nil && repaired != nil {
		file = repaired
		s, f, err = readBeside(file, name, clients, r)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", name, pasted.Blame(file, err))
	}
	return s, f, nil
}

var errNotOnlyServers = errors.New("it must have servers, and neither clients nor a workload: the program is their only client")

// readBeside cannot check the file alone, because its faults may name the clients.
func readBeside(file []byte, name string, clients []byte, r settings.Request) (*scenarios.Scenario, *File, error) {
	own, err := asJSON(file, name)
	dir, err2 := filepath.Abs(filepath.Dir(name))
	var servers File
	if err = cmp.Or(err, err2, newDecoder().Decode(own, &servers)); err != nil {
		return nil, nil, err
	}
	if !servers.hasServers() && reflect.ValueOf(servers.images).IsZero() {
		return nil, nil, errNotOnlyServers
	}
	joined, err := servers.joinedWith(own, clients, dir)
	if err != nil {
		return nil, nil, err
	}
	inFile := func(err error) error { // the joined text has only one line
		if placed := new(jsonplace.Error); errors.As(err, &placed) {
			return jsonplace.At(own, placed.Path, placed.Err)
		}
		return err
	}
	s, f, err := read(joined, dir, defaultName{name: unnamed}, additions{request: r})
	if err != nil {
		return nil, nil, inFile(err)
	}
	if len(s.Roles) != 1 {
		return nil, nil, errNotOnlyServers
	}
	for i, w := range f.warnings {
		f.warnings[i] = inFile(w)
	}
	return s, f, nil
}

func asJSON(file []byte, name string) (text []byte, err error) {
	switch {
	case strings.EqualFold(filepath.Ext(name), ".json"):
		text, err = textfile.Decode(file)
	case isCompose(file):
		text = fmt.Appendf(nil, `{"compose": %s}`, quoted(filepath.Base(name)))
	default:
		text, err = fromYAML(file)
	}
	return withoutNeedlessQuotes(text), err
}

// joinedWith returns the file's own JSON with the fields of another. The file is in dir.
func (f *File) joinedWith(own, clients []byte, dir string) (_ []byte, err error) {
	var joined, added map[string]json.RawMessage
	if err := errors.Join(json.Unmarshal(own, &joined), json.Unmarshal(clients, &added)); err != nil {
		return nil, err
	}
	if added["roles"], err = startingHere(added["roles"], dir); err != nil {
		return nil, err
	}
	if f.ZooKeeper == 0 && !f.hasRole(deploy.ZooKeeper) {
		added["zookeeper"] = json.RawMessage("true")
	}
	for key, value := range added {
		var first, second []json.RawMessage
		if json.Unmarshal(joined[key], &first) == nil && json.Unmarshal(value, &second) == nil {
			value, _ = json.Marshal(append(first, second...)) // each part was just parsed
		}
		joined[key] = value
	}
	return json.Marshal(joined)
}

// startingHere gives roles the current directory. It is relative to that of the file, so that a plan replays in any checkout.
func startingHere(roles json.RawMessage, dir string) (json.RawMessage, error) {
	var all []map[string]json.RawMessage
	here, err := filepath.Abs(".")
	way, err2 := filepath.Rel(dir, here)
	if err = errors.Join(err, err2, json.Unmarshal(roles, &all)); err != nil {
		return nil, err
	}
	for _, r := range all {
		r["dir"] = quoted(way)
	}
	return json.Marshal(all)
}
