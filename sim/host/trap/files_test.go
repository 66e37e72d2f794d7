//go:build linux && (amd64 || arm64)

package trap_test

import "testing"

// inNewDirectory begins a script in an empty directory, and not as root, whom permissions would not stop.
const inNewDirectory = `
import atexit, mmap, shutil, stat, subprocess, tempfile
if os.getuid() == 0:
    os.setgid(65534), os.setuid(65534)
os.chdir(here := tempfile.mkdtemp(dir="/tmp"))
atexit.register(shutil.rmtree, here)
def put(name, text="", mode=0o644):
    with open(name, "w") as f:
        f.write(text)
    os.chmod(name, mode)
`

func expectOfFiles(t *testing.T, cases []scriptCase) {
	for i := range cases {
		cases[i].script = inNewDirectory + cases[i].script
	}
	expectAsOnLinux(t, cases)
}

func TestDescriptorsAndPaths(t *testing.T) {
	expectOfFiles(t, []scriptCase{
		{"the lowest free descriptor", `
os.close(0), os.closerange(3, 2000)
a = os.open("/bin/sh", os.O_RDONLY)
b = os.dup(a)
os.read(a, 3)
many = [socket() for _ in range(700)]
put("f", "mapped")
f = os.open("f", os.O_RDONLY)
print(a, b, os.lseek(b, 0, 1), f, len(select.select([], many, [], 0)[1]))
for fd in (509, 510, 511, 512, 1000):
    os.dup2(f, fd)
    print(mmap.mmap(fd, 0, prot=mmap.PROT_READ)[:].decode(), end=" ")
print(mmap.mmap(os.open("/dev/zero", os.O_RDWR), 4096)[0])`, "0 3 3 704 700\nmapped mapped mapped mapped mapped 0"},
		{"the working directory", `
os.makedirs("a/b"), os.chdir("a/b"), os.rename("../../a", "../../c")
put("f")
print(os.getcwd()[len(here):], os.listdir())
os.unlink("f"), os.rmdir("../b")
print(error(os.getcwd), error(put, "f"))
os.chdir(here)
for _ in range(25):
    os.mkdir("x" * 200), os.chdir("x" * 200)
print(len(os.getcwd()) - len(here), error(os.stat, "y/" * 3000), error(os.stat, "y" * 256))
os.chdir(here), subprocess.run(["rm", "-r", "x" * 200])`, "/c/b ['f']\nENOENT ENOENT\n5025 ENAMETOOLONG ENAMETOOLONG"},
		{"permissions", `
os.mkdir("d"), put("d/r", "", 0o444), put("d/w", "", 0o200)
print(error(open, "d/r", "w"), error(os.truncate, "d/r", 0), error(open, "d/w"), os.access("d/w", os.W_OK), os.access("d/w", os.X_OK))
os.chmod("d", 0o500)
print(error(put, "d/new"), error(os.unlink, "d/r"), error(os.rename, "d/r", "r"), error(os.mkdir, "d/e"), error(os.mkdir, "d/r"))
os.chmod("d", 0o600)
print(error(os.stat, "d/r"), error(os.chdir, "d"), len(os.listdir("d")), error(os.chown, "d", 0, 0))
os.chmod("d", 0o700)`, "EACCES EACCES EACCES True False\nEACCES EACCES EACCES EACCES EEXIST\nEACCES EACCES 2 EPERM"},
		{"sendfile from a real file", `
a, b = socketpair()
f = os.open("/bin/sh", os.O_RDONLY)
print(os.sendfile(a.fileno(), f, None, 4), b.recv(9), os.lseek(f, 0, 1))`, `4 b'\x7fELF' 4`},
	})
}

func TestSpecialKindsOfFiles(t *testing.T) {
	expectOfFiles(t, []scriptCase{
		{"a FIFO", `
os.mkfifo("f")
print(stat.S_ISFIFO(os.stat("f").st_mode), error(os.open, "f", os.O_WRONLY | os.O_NONBLOCK))
r, p = os.open("f", os.O_RDONLY | os.O_NONBLOCK), select.poll()
p.register(r)
print(p.poll(0), os.read(r, 9))
w = os.open("f", os.O_WRONLY)
print(error(os.read, r, 9), os.write(w, b"lost"), os.close(w), p.poll(0)[0][1])
os.close(r)
pid = child(lambda: os.write(os.open("f", os.O_WRONLY), b"late"))
print(open("f").read(), os.waitpid(pid, 0)[1])
signal.signal(signal.SIGALRM, lambda *_: None), signal.setitimer(0, 0.01)
print(libc.open(b"f", 0), errno.errorcode[ctypes.get_errno()], error(os.open, "f", os.O_WRONLY | os.O_NONBLOCK))`,
			"True ENXIO\n[] b''\nEAGAIN 4 None 17\nlate 0\n-1 EINTR ENXIO"},
		{"a memory file", `
f = os.memfd_create("m", os.MFD_ALLOW_SEALING)
os.write(f, b"abc")
m = mmap.mmap(f, 3)
os.waitpid(child(lambda: m.write(b"x")), 0)
print(open(f"/proc/self/fd/{f}").read(), os.fstat(f).st_nlink, os.readlink(f"/proc/self/fd/{f}"))
m.close()
fcntl.fcntl(f, fcntl.F_ADD_SEALS, fcntl.F_SEAL_GROW | fcntl.F_SEAL_WRITE)
print(error(os.pwrite, f, b"y", 0), error(os.ftruncate, f, 9), error(mmap.mmap, f, 3), os.ftruncate(f, 1), fcntl.fcntl(f, fcntl.F_GET_SEALS))
print(error(fcntl.fcntl, os.memfd_create("n"), fcntl.F_ADD_SEALS, 2))`, "xbc 0 /memfd:m (deleted)\nEPERM EPERM EPERM None 12\nEPERM"},
		{"inotify", `
fd = libc.inotify_init1(os.O_NONBLOCK)
def events():
    b, all = os.read(fd, 4096), []
    while b:
        watch, mask, cookie, size = struct.unpack_from("iIII", b)
        all.append(f"{watch}:{mask:x}{'+' * bool(cookie)}{b[16:16 + size].rstrip(bytes(1)).decode()}")
        b = b[16 + size:]
    print(*all)
libc.inotify_add_watch(fd, b".", 0xfff)
print(error(os.read, fd, 4096), libc.inotify_add_watch(fd, b"none", 2))
put("F", "x"), os.mkdir("D"), events()
libc.inotify_add_watch(fd, b"F", 0xfff)
os.rename("F", "G"), os.unlink("G"), os.rmdir("D"), events()
pid = child(lambda: (time.sleep(0.01), os.symlink("x", "L")))
select.select([fd], [], []), libc.inotify_rm_watch(fd, 1), events()`,
			"EAGAIN -1\n1:100F 1:20F 1:2F 1:8F 1:4F 1:40000100D\n1:40+F 1:80+G 2:800 2:4 2:400 2:8000 1:200G 1:40000200D\n1:100L 1:8000"},
		{"asynchronous I/O", numbersOf("io_setup", "io_destroy", "io_getevents", "io_submit") + `
call = lambda n, *args: libc.syscall(n, *(ctypes.c_long(a) if isinstance(a, int) else a for a in args))
context, f, done = ctypes.c_long(), os.open("f", os.O_RDWR | os.O_CREAT), os.eventfd(0)
call(SYS_io_setup, 8, ctypes.byref(context))
def ask(operation, memory, offset):
    q = ctypes.create_string_buffer(struct.pack("QIIHhIQQqQII", 7, 0, 0, operation, 0, f, len(memory) and ctypes.addressof(memory), len(memory), offset, 0, 1, done))
    event = (ctypes.c_long * 4)()
    print(call(SYS_io_submit, context, 1, (ctypes.c_void_p * 1)(ctypes.addressof(q))), call(SYS_io_getevents, context, 1, 1, event, 0), event[0], event[2], os.eventfd_read(done))
into = ctypes.create_string_buffer(9)
ask(1, ctypes.create_string_buffer(b"abc", 3), 1), ask(2, b"", 0), ask(0, into, 2)
print(into.value, call(SYS_io_getevents, context, 1, 1, into, (ctypes.c_long * 2)(0, 1000)), call(SYS_io_destroy, context), call(SYS_io_destroy, context))`,
			"1 1 7 3 1\n1 1 7 0 1\n1 1 7 2 1\nb'bc' 0 0 -1"},
	})
}

func TestExecutingFiles(t *testing.T) {
	expectOfFiles(t, []scriptCase{
		{"scripts", `
put("inner", '#!/bin/sh -e\necho "$0" "$@" $(cat /proc/$$/comm)', 0o755), put("outer", "#! ./inner  one two \n", 0o755)
put("loop", "#!./loop", 0o755), put("plain", "text", 0o755), put("shut", "#!/bin/sh"), put("lost", "#!/none", 0o755)
subprocess.run(["./outer", "three"])
print(*(error(subprocess.run, name) for name in ("./loop", "./plain", "./shut", "./lost", here)))
put("count", "#!/bin/sh\necho $#", 0o755), subprocess.run(["./count"] + ["x"] * 2000)`,
			"./inner one two ./outer three outer\nELOOP ENOEXEC EACCES ENOENT EACCES\n2000"},
		{"binaries and libraries", `
shutil.copy("/bin/readlink", "copy"), os.symlink("/bin/echo", "echo")
print(subprocess.check_output(["./copy", "/proc/self/exe"])[len(here):], subprocess.check_output(["./echo", "linked"]))
f = os.memfd_create("m")
os.write(f, open("/bin/echo", "rb").read())
os.waitpid(child(lambda: os.execve(f, ["echo", "unnamed"], {})), 0)
ctypes.CDLL("libm.so.6")
shutil.copy(next(l.split()[-1] for l in open("/proc/self/maps") if "/libm" in l), "own.so")
print(ctypes.CDLL("./own.so").ilogb(ctypes.c_double(8)))`, `b'/copy\n' b'linked\n'` + "\nunnamed\n3"},
	})
}
