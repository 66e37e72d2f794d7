package realrun

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
)

// reaper owns the sessions and the directory of a run. A shell removes them when its input ends, so that also happens
// if this process is killed. Package lifeline can do that only on Linux, and only for processes.
type reaper struct {
	dir    string // by its short name
	target string // its real name
	shell  *exec.Cmd
	input  io.WriteCloser
	groups []*group
}

// reaperScript reads lines, each of which lists the groups that exist. It takes the directory and its short name.
const reaperScript = `trap '' HUP INT TERM
while read -r line; do groups=$line; done
for group in $groups; do kill -s KILL -- "-$group"; done
session_of() { group=$3 session=$4; }
for stat in ${groups:+/proc/[0-9]*/stat}; do
  read -r line <"$stat" && session_of ${line##*) } && case " $groups " in *" $session "*) kill -s KILL -- "-$group" ;; esac
done
[ "$2" = "$1" ] || rm -f -- "$2"
rm -rf -- "$1" || { sleep 1; chmod -R u+rwx "$1"; rm -rf -- "$1"; }`

// group is a process with its descendants: a session, in which a command such as timeout makes further process groups.
type group struct {
	leader *os.Process
	exited chan struct{}
}

func newReaper() (*reaper, error) {
	dir, err := os.MkdirTemp("", "zoobreak-real-")
	if err != nil {
		return nil, err
	}
	short := shortName(dir)
	r := &reaper{dir: short, target: dir, shell: exec.Command("/bin/sh", "-c", reaperScript, "zoobreak-reaper", dir, short)}
	r.shell.Env = []string{"PATH=/usr/bin:/bin:" + os.Getenv("PATH")}
	r.input, err = r.shell.StdinPipe()
	if err == nil {
		err = startGroup(r.shell)
	}
	if err != nil {
		r.removeDir()
		return nil, err
	}
	return r, nil
}

func (r *reaper) start(c *exec.Cmd) (*group, error) {
	if err := startGroup(c); err != nil {
		return nil, err
	}
	g := &group{leader: c.Process, exited: make(chan struct{})}
	r.list(append(r.groups, g))
	go func() {
		_ = c.Wait() // its ProcessState says more
		close(g.exited)
	}()
	return g, nil
}

// kill waits for the leader, so that the next incarnation finds its ports and locks free.
func (r *reaper) kill(g *group) {
	g.signal(syscall.SIGKILL)
	<-g.exited
	r.list(slices.DeleteFunc(r.groups, func(other *group) bool { return other == g }))
}

func (r *reaper) list(groups []*group) {
	r.groups = groups
	var line []byte
	for _, g := range groups {
		line = fmt.Appendf(line, "%d ", g.leader.Pid)
	}
	_, _ = r.input.Write(append(line, '\n')) // close does not need the shell
}

func (r *reaper) close() {
	for len(r.groups) > 0 {
		r.kill(r.groups[0])
	}
	r.input.Close()
	if r.shell.Wait() != nil {
		r.removeDir()
	}
}

func (r *reaper) removeDir() {
	os.RemoveAll(r.target)
	os.Remove(r.dir)
}

// shortName returns a link to dir in /tmp, if that is shorter. Programs make sockets in their TMPDIR, and the path of a socket
// may have only about 100 bytes.
func shortName(dir string) string {
	link := filepath.Join("/tmp", filepath.Base(dir))
	if !filepath.IsAbs(dir) || len(link) >= len(dir) || os.Symlink(dir, link) != nil {
		return dir
	}
	return link
}
