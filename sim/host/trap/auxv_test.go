//go:build linux && (amd64 || arm64)

package trap_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

const auxvPrelude = `
import shutil, subprocess, sys, tempfile
libc.getauxval.restype = ctypes.c_ulong
def vector(b): return dict(struct.iter_unpack("QQ", b))
def prctl(buffer, size, more=0): return libc.prctl(0x41555856, buffer, *map(ctypes.c_ulong, (size, more, 0)))
`

func TestProcHasTheAuxiliaryVector(t *testing.T) {
	expectAsOnLinux(t, []scriptCase{
		{"it is that of the stack", auxvPrelude + `
own = vector(open("/proc/self/auxv", "rb").read())
print(all(own[kind] == libc.getauxval(kind) for kind in (3, 6, 9, 11, 13, 25, 31, 33)), own[11] == os.getuid(), own[0], "auxv" in os.listdir("/proc/self"))`,
			"True True 0 True"},
		{"fork keeps it, and exec replaces it", auxvPrelude + `
def of(pid): return open(f"/proc/{pid}/auxv", "rb").read()
own = of("self")
os.waitpid(child(lambda: print(of("self") == own)), 0)
p = subprocess.Popen(["/bin/cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
p.stdin.write(b"x"); p.stdout.read(1)
print(vector(of(p.pid))[9] != vector(own)[9])
p.communicate()`, "True\nTrue"},
	})
}

// Linux has this option from 6.4 on, so the test does not ask the real kernel.
func TestPrctlGivesTheAuxiliaryVector(t *testing.T) {
	expectOfPython(t, "True True\nTrue True\nTrue -1 -1", auxvPrelude+`
want, whole, part = open("/proc/self/auxv", "rb").read(), ctypes.create_string_buffer(b"x" * 999), ctypes.create_string_buffer(b"x" * 99)
size = prctl(whole, 999)
print(size >= len(want), whole.raw[:size + 1] == want.ljust(size, b"\0") + b"x")
print(prctl(part, 24) == size, part.raw[:25] == want[:24] + b"x")
print(prctl(None, 0) == size, prctl(None, 16), prctl(whole, 999, 1))`)
}

func TestTheAuxiliaryVectorIsTheSameInEachRun(t *testing.T) {
	first := run(t, 1, "od", "-An", "-tx8", "/proc/self/auxv")
	assert.Greater(t, strings.Count(first, "\n"), 10)
	assert.Equal(t, first, run(t, 2, "od", "-An", "-tx8", "/proc/self/auxv"))
}

func TestAProgramFindsThePathThatWasExecuted(t *testing.T) {
	const prelude = auxvPrelude + `
code = "import ctypes; f = ctypes.CDLL(None).getauxval; f.restype = ctypes.c_char_p; print(f(31).decode())"
def name(path, **more): return subprocess.check_output([sys.executable, "-S", "-c", code], executable=path, text=True, **more).strip()
directory = tempfile.TemporaryDirectory()
os.chdir(directory.name)
`
	expectAsOnLinux(t, []scriptCase{
		{"a link", prelude + `
os.symlink(sys.executable, "link")
print(name("./link"), name(os.path.abspath("link")) == os.path.abspath("link"))`, "./link True"},
		{"a copy, by a long path", prelude + `
shutil.copy(sys.executable, "copy")
print(name("./copy"), [name(path) == path for path in ("./" * 20 + "copy", "./" * 900 + "copy")])`, "./copy [True, True]"},
		{"a script", prelude + `
with open("script", "w") as f: f.write(f"#!{sys.executable} -S\n{code}")
os.chmod("script", 0o755)
print(name("./script"))`, "./script"},
	})
}
