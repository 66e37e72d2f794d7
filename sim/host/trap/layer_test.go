//go:build linux && (amd64 || arm64)

package trap_test

import (
	"fmt"
	iofs "io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/budget"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// realTree returns a new real directory with a few files. It is below parent, because /tmp is not on a host's disk.
func realTree(t *testing.T, parent string) string {
	dir, err := os.MkdirTemp(parent, "zoobreak-test")
	if err != nil {
		t.Skip(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	check(os.MkdirAll(dir+"/sub/deep", 0o755))
	for _, name := range []string{"file", "other", "sub/a", "sub/deep/b"} {
		check(os.WriteFile(filepath.Join(dir, name), []byte(name+"\n"), 0o644))
	}
	check(os.Symlink("file", dir+"/link"))
	check(os.Symlink(dir+"/sub", dir+"/absolute"))
	return dir
}

// describeTree returns all that a change could alter. The time of the last change shows even one that was undone.
func describeTree(dir string) (all []string) {
	check(filepath.WalkDir(dir, func(name string, _ iofs.DirEntry, err error) error {
		st := must(os.Lstat(name)).Sys().(*syscall.Stat_t)
		content, _ := os.ReadFile(name)
		all = append(all, fmt.Sprint(name, st.Mode, st.Uid, st.Nlink, st.Mtim, st.Ctim, content))
		return err
	}))
	return all
}

func TestTheLayerIsLikeTheRealTree(t *testing.T) {
	const show = "\nfind . -mindepth 1 \\( -type f -printf '%p %m %n %s\\n' -o -printf '%p %y\\n' \\) | sort; find . -type f | sort | xargs -r cat"
	for name, script := range map[string]string{
		"writes":       `exec 3<file; echo more >> link; cat <&3; echo new > other; echo x | dd of=absolute/a conv=notrunc status=none; truncate -s 2 sub/deep/b`,
		"removal":      `rmdir sub || echo full; rm file; cat link; rm -r sub; mkdir sub; ls sub; echo again > file`,
		"renames":      `mv sub moved; cat moved/deep/b absolute/a; mv other file; mkdir sub; mv -T sub moved; mv moved/deep sub; sed -i s/o/0/ file`,
		"links":        `ln file sub/hard; echo both >> sub/hard; ln -s ../other sub/soft; echo soft > absolute/soft; cd -P absolute; cd -P ..; chmod 600 other`,
		"descriptors":  `exec 3<file 4<sub; rm file; echo x >> /dev/fd/3; cat /dev/fd/3; echo y > /proc/self/fd/4/a; echo z > /proc/self/cwd/other`,
		"only reading": `cmp link file; [ link -ef file ] && [ ! other -ef file ] && [ -w sub ] && [ -O sub ] && echo right`,
	} {
		t.Run(name, func(t *testing.T) {
			native := exec.Command("sh", "-c", "{ "+script+"; } 2>/dev/null"+show)
			native.Dir, native.Env = realTree(t, "/var/tmp"), []string{"PATH=" + os.Getenv("PATH"), "LANG=C.UTF-8"}
			want := strings.TrimSpace(string(must(native.Output())))
			for _, parent := range []string{"/var/tmp", "/tmp"} {
				dir := realTree(t, parent)
				before := describeTree(dir)
				assert.Equal(t, want, run(t, 1, "sh", "-c", "cd "+dir+"; "+native.Args[2]))
				assert.Equal(t, before, describeTree(dir))
			}
		})
	}
}

// everyChange tries each way to change the files of realTree, and prints how many have worked.
const everyChange = `
import ctypes, fcntl, mmap, os, socket, sys
libc = ctypes.CDLL(None)
libc.mmap.restype = ctypes.c_long
top, worked = sys.argv[1], 0
os.chdir(top)
f, d = os.open("file", os.O_RDONLY), os.open("sub", os.O_RDONLY)
view = libc.mmap(None, 4096, mmap.PROT_READ, mmap.MAP_SHARED, f, 0)
print(libc.mmap(None, 4096, mmap.PROT_WRITE, mmap.MAP_SHARED, f, 0), libc.mprotect(ctypes.c_long(view), 4096, 3), libc.madvise(ctypes.c_long(view), 4096, mmap.MADV_REMOVE))
a, b = socket.socketpair()
socket.send_fds(a, [b"x"], [os.open("other", os.O_RDONLY)])
passed = socket.recv_fds(b, 1, 1)[1][0]
write = lambda name, **at: os.write(os.open(name, os.O_WRONLY, **at), b"x")
for change in [
    lambda: os.write(f, b"x"), lambda: os.ftruncate(f, 0), lambda: os.posix_fallocate(f, 0, 99), lambda: os.setxattr(f, "user.a", b"b"),
    lambda: os.fchmod(f, 0o777), lambda: os.fchown(f, 7, 7), lambda: os.utime(f, (1, 1)), lambda: os.fchmod(d, 0o777), lambda: os.fchmod(passed, 0o777),
    lambda: write(f"/proc/self/fd/{f}"), lambda: write(f"/dev/fd/{passed}"), lambda: write(f"/proc/self/fd/{d}/a"), lambda: write("deep/b", dir_fd=d),
    lambda: write(f"/proc/self/root{top}/link"), lambda: write(f"/simdisk/..{top}/absolute/a"), lambda: write(f"/proc/{os.getpid()}/cwd/other"),
    lambda: (os.symlink(top + "/other", "/tmp/l"), write("/tmp/l")), lambda: (os.link("file", "/simdisk/h"), write("/simdisk/h")),
    lambda: (m := mmap.mmap(os.open("other", os.O_RDWR), 0), m.write(b"y"), m.flush()),
    lambda: os.truncate("sub/a", 0), lambda: os.chmod("link", 0o600), lambda: os.mkfifo("fifo"), lambda: os.mkdir("new", dir_fd=d),
    lambda: socket.socket(socket.AF_UNIX).bind("socket"), lambda: os.rename("other", "a", dst_dir_fd=d), lambda: os.unlink("deep/b", dir_fd=d),
    lambda: os.rmdir("sub/deep"), lambda: os.rename("sub", "moved"), lambda: os.unlink("file"), lambda: os.sync(),
]:
    try:
        change()
        worked += 1
    except OSError:
        pass
print(worked)
libc.mount(b"none", top.encode(), b"tmpfs", 0, None)`

func TestAProgramChangesNoRealFile(t *testing.T) {
	const python = "/usr/bin/python3"
	if _, err := exec.LookPath(python); err != nil {
		t.Skip(err)
	}
	if !netns.Enter(t) {
		return
	}
	for number, want := range map[int]string{engine.Latest: "-1 -1 -1\n26", 5: "-1 -1 -1\n2"} {
		rules := engine.For(number)
		dir := realTree(t, "/var/tmp")
		before, w, script := describeTree(dir), newWorld(t, 1), everyChange
		w.adjust = func(c *trap.Config) { c.Rules = rules }
		if rules.BasicSockets { // they pass no descriptors
			script = strings.NewReplacer("socket.send_fds(", "list((", `"other", os.O_RDONLY)])`, `"other", os.O_RDONLY)]))`, "socket.recv_fds(b, 1, 1)[1][0]", "f").Replace(script)
		}
		g := w.start(python, "-S", "-c", script, dir)
		w.pass(time.Minute)
		assert.Equal(t, want, g.output())
		assert.Equal(t, before, describeTree(dir))
		assert.Contains(t, fmt.Sprint(w.limits), "was refused the system call mount")
		assert.Equal(t, rules.ReadOnlyRealFiles, strings.Contains(fmt.Sprint(w.limits), "was refused a change of "+dir))
	}
}

func (w *world) restart(g *guest, powerLoss bool, key uint64) {
	if g.Kill(); powerLoss {
		g.host.PowerOff()
		g.disk.PowerOff(rng.New(key))
	} else {
		g.host.Kill()
	}
	g.lines = nil
	g.Start()
	w.pass(time.Second)
}

func TestWhatSurvivesAKillAndAPowerLoss(t *testing.T) {
	const script = `for d in /var/lib /run /tmp /dev/shm; do [ -e $d/zoobreak-mark ] && echo $d; touch $d/zoobreak-mark; done; sync; sleep 99`
	for hasDisk, afterLoss := range map[bool]string{true: "/var/lib", false: ""} {
		w := newWorld(t, 1)
		if !hasDisk {
			w.adjust = func(c *trap.Config) { c.Machine.Disk = nil }
		}
		g := w.start("sh", "-c", script)
		w.pass(time.Second)
		assert.Empty(t, g.output())
		w.restart(g, false, 0)
		assert.Equal(t, "/var/lib\n/run\n/tmp\n/dev/shm", g.output())
		w.restart(g, true, 0)
		assert.Equal(t, afterLoss, g.output())
	}
}

func TestAPowerLossUndoesOnlyWhatTheProgramChanged(t *testing.T) {
	dir := realTree(t, "/var/tmp")
	seen := map[string]bool{}
	for key := range uint64(12) {
		w := newWorld(t, 1)
		g := w.start("sh", "-c", "cd "+dir+`; [ -e /simdisk/again ] && { cat file; head -c 6 other; [ -e sub/a ] && cat sub/a; exit 0; }
			touch /simdisk/again; sync; : >> file; echo lost >> other; rm sub/a; sleep 99`)
		w.pass(time.Second)
		w.restart(g, true, key)
		seen[g.output()] = true
	}
	assert.Equal(t, map[string]bool{"file\nother": true, "file\nother\nsub/a": true}, seen)
}

func TestDiskFaultsReachTheLayer(t *testing.T) {
	dir, w, mattered := realTree(t, "/var/tmp"), newWorld(t, 1), 0
	g := w.start("sh", "-c", "cd "+dir+"; cat file; for f in file /tmp/f /run/f; do echo x 2>/dev/null >> $f || echo full; done; cat file")
	g.disk.Impose(fs.Full, 0, &mattered)
	w.pass(time.Second)
	assert.Equal(t, "file\nfull\nfile", g.output())
	assert.Equal(t, 1, mattered)
}

func TestARolesFilesAreInstalled(t *testing.T) {
	w := newWorld(t, 1)
	w.adjust = func(c *trap.Config) {
		c.Machine.Disk, c.Program = nil, must(program.Template{Args: []string{"start"}, Env: []string{"PATH=/opt/new/bin:/usr/bin:/bin"}, Dir: "/var/lib/new/data", Files: map[string]string{
			"/opt/new/bin/start": "#!/bin/sh\npwd; ls /opt/new; cat /etc/hosts /run/new/a /tmp/b; rm /etc/hosts /tmp/b; sleep 99",
			"/etc/hosts":         "own\n", "/run/new/a": "a\n", "/tmp/b": "b\n",
		}}.For(nil))
	}
	g := w.start("true")
	w.pass(time.Second)
	assert.Equal(t, "/var/lib/new/data\nbin\nown\na\nb", g.output())
	w.restart(g, true, 0)
	assert.Equal(t, "/var/lib/new/data\nbin\nown\na\nb", g.output())
}

func TestAHiddenDirectoryIsNotInTheWayOfARolesFile(t *testing.T) {
	w, hidden := newWorld(t, 1), realTree(t, "/tmp")
	w.adjust = func(c *trap.Config) {
		files := map[string]string{"/opt/start": "#!/bin/sh\ncat " + hidden, hidden: "own\n"}
		c.Program = must(program.Template{Args: []string{"/opt/start"}, Files: files}.For(nil))
	}
	g := w.start("true")
	w.pass(time.Second)
	assert.Equal(t, "own", g.output())

	for _, visible := range []string{"/etc", "/tmp", hidden + "/sub"} {
		_, err := program.Template{Args: []string{"true"}, Dir: hidden, Files: map[string]string{visible: ""}}.For(nil)
		assert.EqualError(t, err, fmt.Sprintf("the file %q is a directory", visible))
	}
}

func TestARealLinkIntoTmpWorks(t *testing.T) {
	dir, hidden := realTree(t, "/var/tmp"), realTree(t, "/tmp")
	check(os.Symlink(hidden+"/sub", dir+"/away"))
	assert.Equal(t, "sub/a", run(t, 1, "cat", dir+"/away/a"))
}

func TestTheChangedFilesOfAHost(t *testing.T) {
	dir, w := realTree(t, "/var/tmp"), newWorld(t, 1)
	g := w.start("sh", "-c", "cd "+dir+"; cat other; echo x >> file; rm link; mv sub/a a; echo y > /simdisk/d; echo z > /tmp/zoobreak-changed")
	w.pass(time.Second)
	var all []string
	for _, c := range g.ChangedFiles() {
		content, _ := g.ReadChangedFile(c.Path)
		all = append(all, strings.ReplaceAll(fmt.Sprintf("%s %v %q %s", c.Path, c.Removed, content, c.From), dir, ""))
	}
	assert.Equal(t, []string{
		`/simdisk/d false "y\n" `, `/tmp/zoobreak-changed false "z\n" `, `/a false "sub/a\n" /sub/a`, `/file false "file\nx\n" `, `/link true "" `, `/sub/a true "" `,
	}, all)
}

func TestTheFilesOfARunHaveALimit(t *testing.T) {
	const write = "dd if=/dev/zero bs=1M "
	for script, ends := range map[string]bool{
		write + "of=/var/lib/big count=4096":                                                        true,
		"exec 3>/run/f; rm /run/f; " + write + "count=24 >&3; sleep 9":                              true, // only both hosts together pass the limit
		"truncate -s 8G /simdisk/sparse; for i in 1 2 3 4; do " + write + "of=/tmp/f count=8; done": false,
	} {
		w, b := newWorld(t, 1), budget.Default
		b.Files = 28 << 20
		shared := budget.New(b)
		w.adjust = func(c *trap.Config) { c.Budget = shared }
		g := w.start("sh", "-c", script)
		w.start("sh", "-c", script)
		w.pass(time.Minute)
		if require.Equal(t, ends, w.aborted != nil, g.output()); ends {
			assert.Contains(t, w.aborted.Error(), "limit of 28 MiB of files")
			assert.Less(t, g.disk.Usage(), 64<<20)
		}
	}
}
