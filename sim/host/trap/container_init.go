//go:build linux && (amd64 || arm64)

package trap

import (
	"path"
	"slices"
	"strings"
)

// With init: true, process 1 is Docker's init. It has no real process and never runs, so it is not among the host's processes
// or threads. It appears in /proc, holds the container's standard files, and passes signals on to the program.

const initPath = "/sbin/docker-init"

// addInit takes the program's first thread.
func (h *host) addInit(first *thread) {
	if h.container() == nil || !h.container().HasInit || h.rules.BasicContainers {
		return
	}
	p := &process{
		host: h, id: 1, group: 1, session: 1, started: h.first.started, dir: h.program.WorkDir, umask: h.first.umask,
		executable: initPath, command: path.Base(initPath), args: slices.Concat([]string{initPath, "--"}, h.program.Args),
		descriptors: map[int]descriptor{},
	}
	p.openStandardFiles()
	h.init = &thread{host: h, process: p, id: p.id, identity: first.identity}
}

// initFile returns a file of /proc/1 that the real kernel has for other processes.
func (h *host) initFile(name string) []byte {
	switch name {
	case "cmdline":
		return []byte(strings.Join(h.init.process.args, "\x00") + "\x00")
	case "environ":
		return []byte(strings.Join(h.program.Env, "\x00") + "\x00")
	}
	return nil
}
