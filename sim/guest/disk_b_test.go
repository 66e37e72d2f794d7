//go:build zoobreak_exact && linux && (amd64 || arm64)

package guest_test

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/guestfs"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

const syncTime = 2 * time.Millisecond

// machine is a guest with a disk, in its latest incarnation.
type machine struct {
	*world
	t    *testing.T
	disk *fs.Disk
	p    guest.Incarnation
}

func onMachine(t *testing.T, c fs.Config, story func(m *machine)) {
	t.Helper()
	c.MinSync, c.MaxSync = syncTime, syncTime
	require.NoError(t, run(t, 1, func(w *world) { story(&machine{world: w, t: t, disk: fs.New(c)}) }))
}

// boot runs the next incarnation for a second, and kills it.
func (m *machine) boot(program func(dir string)) {
	if m.p.Process == nil {
		m.p = m.b.NewProcess(guest.Spec{Index: 1, Name: "A", Host: m.net.AddHost("10.1.0.1"), Log: &m.log, Disk: m.disk, Seed: m.key})
	} else {
		m.p = m.p.Next()
	}
	returned := false
	m.p.Start(func(p *guest.Process) {
		program(p.Dir())
		returned = true
	})
	m.until(m.t, m.k.Now()+second)
	m.p.Kill()
	require.True(m.t, returned)
}

// cause leaves out the path, which differs between the two file systems.
func cause(err error) error {
	if errno := syscall.Errno(0); errors.As(err, &errno) {
		return errno
	}
	return errors.Unwrap(err)
}

// exercise makes random calls in a directory, and returns what each returned and what is left.
func exercise(dir string, seed uint64) (results []string) {
	r := rand.New(rand.NewPCG(seed, 0))
	names := []string{"a", "b", "d", "d/a", "d/e", "d/e/b", "a/.", "d/../b"}
	name := func() string { return dir + "/" + names[r.IntN(len(names))] }
	flag := func(f int) int { return f * r.IntN(2) }
	data := func() []byte { return []byte(strings.Repeat(string(rune('a'+r.IntN(26))), r.IntN(1<<r.IntN(14)))) }
	var files [3]*os.File
	say := func(what string, value any, err error) {
		results = append(results, fmt.Sprint(what, " ", value, " ", cause(err)))
	}
	for range 150 {
		slot := r.IntN(len(files))
		f, at := files[slot], r.Int64N(1<<r.IntN(15))
		switch r.IntN(20) {
		case 0, 1, 2, 3:
			opened, err := os.OpenFile(name(), r.IntN(3)|flag(os.O_CREATE)|flag(flag(os.O_EXCL))|flag(flag(os.O_APPEND))|flag(flag(os.O_TRUNC|os.O_CREATE)), 0o600)
			if info, _ := opened.Stat(); err == nil && !info.IsDir() {
				opened, files[slot] = f, opened
			}
			opened.Close()
			say("open", "", err)
		case 4, 5:
			n, err := f.Write(data())
			say("write", n, err)
		case 6:
			n, err := f.WriteAt(data(), at)
			say("pwrite", n, err)
		case 7:
			b := make([]byte, 700)
			n, err := f.Read(b)
			say("read", rng.HashBytes(b[:n]), err)
		case 8:
			n, err := f.Seek(at, r.IntN(3))
			say("seek", n, err)
		case 9:
			say("ftruncate", "", f.Truncate(at))
		case 10:
			say("flock", "", syscall.Flock(int(f.Fd()), syscall.LOCK_NB|[]int{syscall.LOCK_SH, syscall.LOCK_EX, syscall.LOCK_UN}[r.IntN(3)]))
		case 11, 12:
			say("mkdir", "", os.Mkdir(name(), 0o700))
		case 13:
			say("remove", "", os.Remove(dir+"/"+names[r.IntN(6)]))
		case 14, 15:
			say("rename", os.Rename(name(), name()) == nil, nil) // of several errors, kernels report different ones
		case 16:
			say("link", os.Link(name(), name()) == nil, nil)
		case 17:
			say("symlink", "", os.Symlink([]string{"a", "d", "e/b"}[r.IntN(3)], name()))
		case 18:
			b, err := os.ReadFile(name())
			say("readfile", rng.HashBytes(b), err)
		case 19:
			say("fallocate", "", syscall.Fallocate(int(f.Fd()), 0, at, 1000))
		}
	}
	filepath.WalkDir(dir, func(path string, d os.DirEntry, _ error) error {
		b, err := os.ReadFile(path)
		say(path[len(dir):]+" "+d.Type().String(), rng.HashBytes(b), err)
		return nil
	})
	for _, f := range files {
		f.Close()
	}
	say("removeall", "", os.RemoveAll(dir))
	return results
}

func TestFilesBehaveAsRealOnesDo(t *testing.T) {
	for seed := range uint64(60) {
		var got []string
		onMachine(t, fs.Config{}, func(m *machine) {
			m.boot(func(dir string) {
				assert.NoError(t, os.MkdirAll(dir+"/x/y", 0o700))
				got = exercise(dir+"/x/y", seed)
			})
		})
		require.Equal(t, exercise(t.TempDir(), seed), got, "seed %d", seed)
	}
}

func contentOf(path string) string {
	b, err := os.ReadFile(path)
	if err != nil {
		return "(missing)"
	}
	return string(b)
}

func syncPath(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	return f.Sync()
}

// survivors returns what 40 power losses leave of the file sub/f, after the program has run.
func survivors(t *testing.T, c fs.Config, program func(m *machine, path string)) (all []string) {
	seen := map[string]bool{}
	for key := range uint64(40) {
		onMachine(t, c, func(m *machine) {
			m.key = rng.New(key)
			m.boot(func(dir string) {
				assert.NoError(t, errors.Join(os.Mkdir(dir+"/sub", 0o700), syncPath(dir)))
				program(m, dir+"/sub/f")
			})
			m.disk.PowerOff(rng.New(key))
			m.boot(func(dir string) {
				if left := strings.ReplaceAll(contentOf(dir+"/sub/f"), "\x00", "0"); !seen[left] {
					seen[left], all = true, append(all, left)
				}
			})
		})
	}
	return all
}

func durable(path, content string) *os.File {
	f, _ := os.Create(path)
	f.WriteString(content)
	f.Sync()
	syncPath(filepath.Dir(path))
	return f
}

func mapFile(f *os.File, size int) []byte {
	b, err := syscall.Mmap(int(f.Fd()), 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	if err != nil {
		panic(err)
	}
	return b
}

func TestWhatAPowerLossLeaves(t *testing.T) {
	syncedFile := func(_ *machine, path string) {
		os.WriteFile(path, []byte("ab"), 0o600)
		syncPath(path)
	}
	for name, c := range map[string]struct {
		config  fs.Config
		program func(m *machine, path string)
		left    []string
	}{
		"a file without its directory": {program: syncedFile, left: []string{"(missing)", "ab"}},
		"the same, as on ext4":         {fs.Config{Mode: fs.Ext4}, syncedFile, []string{"ab"}},
		"the wrong directory": {left: []string{"(missing)", "ab"}, program: func(m *machine, path string) {
			syncedFile(m, path)
			syncPath(guestfs.Root)
		}},
		"a torn overwrite": {config: fs.Config{Sector: 2}, left: []string{"aaaa", "bbaa", "aabb", "bbbb"}, program: func(_ *machine, path string) {
			durable(path, "aaaa").WriteAt([]byte("bbbb"), 0)
		}},
		"fdatasync": {left: []string{"bb"}, program: func(_ *machine, path string) {
			f := durable(path, "aa")
			f.WriteAt([]byte("bb"), 0)
			syscall.Fdatasync(int(f.Fd()))
		}},
		"O_DSYNC": {left: []string{"bb"}, program: func(_ *machine, path string) {
			durable(path, "aa")
			f, _ := os.OpenFile(path, os.O_WRONLY|syscall.O_DSYNC, 0)
			f.WriteString("bb")
		}},
		"a write during a sync": {left: []string{"b", "c"}, program: func(_ *machine, path string) {
			f := durable(path, "a")
			f.WriteAt([]byte("b"), 0)
			time.AfterFunc(syncTime/2, func() { f.WriteAt([]byte("c"), 0) })
			f.Sync()
		}},
		"a store through a mapping": {left: []string{"aa", "ba"}, program: func(_ *machine, path string) {
			mapFile(durable(path, "aa"), 2)[0] = 'b'
		}},
		"a synced store": {left: []string{"ba"}, program: func(_ *machine, path string) {
			f := durable(path, "aa")
			mapFile(f, 2)[0] = 'b'
			f.Sync()
		}},
		"a failed sync, retried": {left: []string{"a", "b"}, program: func(m *machine, path string) {
			f := durable(path, "a")
			f.WriteAt([]byte("b"), 0)
			repair := m.disk.Impose(fs.FailSyncs, 0, new(int))
			assert.ErrorIs(t, f.Sync(), syscall.EIO)
			repair()
			assert.NoError(t, f.Sync())
		}},
	} {
		assert.ElementsMatch(t, c.left, survivors(t, c.config, c.program), name)
	}
}

func TestAKillLosesNothingAndReleasesLocksAndMappings(t *testing.T) {
	const ofdSetLock = 37
	lock := func(path string) error {
		f, _ := os.OpenFile(path, os.O_RDWR, 0)
		return syscall.FcntlFlock(f.Fd(), ofdSetLock, &syscall.Flock_t{Type: syscall.F_WRLCK})
	}
	var first []byte
	onMachine(t, fs.Config{}, func(m *machine) {
		m.boot(func(dir string) {
			f, _ := os.Create(dir + "/f")
			f.WriteString("one")
			first = mapFile(f, 1<<30) // far beyond its end, as bbolt does
			f.WriteString(" two")
			assert.Equal(t, "one two", string(first[:7]))
			assert.NoError(t, lock(dir+"/f"))
			assert.Equal(t, syscall.EAGAIN, lock(dir+"/f"))
		})
		m.boot(func(dir string) {
			assert.Equal(t, "one two", contentOf(dir+"/f"))
			assert.NoError(t, lock(dir+"/f"))
			assert.NoError(t, os.WriteFile(dir+"/f", nil, 0o600))
		})
		require.Equal(t, "one two", string(first[:7]), "the killed process never sees what the next one does")
	})
}

func TestDiskFaultsReachSystemCalls(t *testing.T) {
	onMachine(t, fs.Config{}, func(m *machine) {
		m.boot(func(dir string) {
			during := func(f fs.Fault, do func()) {
				mattered := 0
				defer m.disk.Impose(f, 100*time.Millisecond, &mattered)()
				do()
				assert.Positive(t, mattered)
			}
			f := durable(dir+"/f", "abcd")
			during(fs.Slow, func() {
				began := time.Now()
				assert.NoError(t, f.Sync())
				assert.Equal(t, 100*time.Millisecond+syncTime, time.Since(began))
			})
			during(fs.Full, func() {
				_, err := f.WriteAt([]byte("xy"), 0)
				assert.NoError(t, err, "an overwrite needs no space")
				assert.ErrorIs(t, os.Mkdir(dir+"/d", 0o700), syscall.ENOSPC)
				n, err := f.Write(make([]byte, 1000))
				assert.ErrorIs(t, err, syscall.ENOSPC)
				assert.Len(t, contentOf(dir+"/f"), 4+n)
			})
			during(fs.FailWrites, func() {
				for range 8 {
					n, err := f.WriteAt(make([]byte, 3000), 100)
					assert.ErrorIs(t, err, syscall.EIO)
					assert.True(t, n == 0 || (100+n)%512 == 0, "a short write of %d bytes ends within a sector", n)
				}
			})
			_, err := f.WriteString("repaired")
			assert.NoError(t, err)
		})
	})
}

func TestPathsOutsideTheDiskAreReadOnly(t *testing.T) {
	real := filepath.Join(t.TempDir(), "real")
	require.NoError(t, os.WriteFile(real, []byte("untouched"), 0o600))
	onMachine(t, fs.Config{}, func(m *machine) {
		m.boot(func(dir string) {
			in, _ := os.Open(real)
			defer in.Close()
			out, _ := os.Create(dir + "/copy")
			io.Copy(out, in)
			assert.Equal(t, "untouched", contentOf(dir+"/copy"))
			for _, err := range []error{
				os.WriteFile(real, nil, 0o600), os.Truncate(real, 0), os.Remove(real), os.RemoveAll(real), os.Mkdir(real+"2", 0o700),
				os.Rename(real, real+"2"), os.Symlink(real, real+"2"), os.Chmod(real, 0),
			} {
				assert.ErrorIs(t, err, syscall.EROFS)
				assert.ErrorContains(t, err, real)
			}
			assert.ErrorIs(t, os.Rename(real, dir+"/moved"), syscall.EXDEV)
			assert.ErrorIs(t, os.WriteFile(dir+"/.."+real, nil, 0o600), syscall.ENOENT)
			assert.NoError(t, os.WriteFile(os.DevNull, []byte("x"), 0))
		})
		notes := m.ops(history.Note)
		require.Len(t, notes, 1)
		require.Regexp(t, `outside the simulated disk in .*disk_b_test.go:\d+\); keep files under p.Dir\(\)`, notes[0].Name)
	})
	require.Equal(t, "untouched", contentOf(real))
	require.NoDirExists(t, guestfs.Root)
}

func TestEachIncarnationHasItsOwnNameForTheDisk(t *testing.T) {
	onMachine(t, fs.Config{}, func(m *machine) {
		var first string
		m.boot(func(dir string) {
			first = dir
			assert.NoError(t, os.WriteFile(dir+"/f", []byte("kept"), 0o600))
		})
		m.boot(func(dir string) {
			assert.NotEqual(t, first, dir)
			assert.Equal(t, "kept", contentOf(dir+"/f"))
			assert.Equal(t, "kept", contentOf(first+"/f"))
			assert.ErrorIs(t, os.Mkdir(guestfs.Root+"-other", 0o700), syscall.EROFS)
		})
	})
}
