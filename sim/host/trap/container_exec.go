//go:build linux && (amd64 || arm64)

package trap

import (
	"io"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// fileReader implements io.ReaderAt.
type fileReader struct{ file *fs.File }

func (r fileReader) ReadAt(b []byte, at int64) (int, error) {
	n, errno := r.file.ReadAt(b, int(at))
	if errno != 0 || n < len(b) {
		return max(n, 0), io.EOF
	}
	return n, nil
}

// binaryInContainer is binaryOf, such that the real kernel uses no file outside the container: see container.Image.Copy.
func (t *thread) binaryInContainer(f *fs.File) (executable, syscall.Errno) {
	c, e := t.host.container(), binaryOf(f)
	wanted, err := container.LoaderOf(fileReader{f})
	if err != nil {
		return e, syscall.ENOEXEC
	}
	e.inContainer, e.runsAsRoot = true, e.Path == c.Dir+e.name && c.Image.Owners[e.name] == container.RunsAsRoot
	if wanted.Path == "" {
		e.Path = c.Image.ForKernel(e.Path)
		return e, 0
	}
	loader, errno := t.findLoader(wanted.Path)
	if errno != 0 {
		return e, errno
	}
	if e.Path == "" {
		e.Content = wanted.Replace(e.Content, loader)
		return e, 0
	}
	e.Path, err = c.Image.Copy(e.Path, e.name, wanted, loader)
	if err != nil {
		t.host.guest.abort("cannot execute "+e.name+": "+err.Error(), "check that the cache of images can be written")
		return e, syscall.EIO
	}
	return e, 0
}

// findLoader returns the path by which the real kernel finds a loader of the container.
func (t *thread) findLoader(name string) (string, syscall.Errno) {
	at, errno := t.resolve(atCwd, name, true)
	if errno != 0 {
		return "", errno
	}
	f, errno := t.openExecutable(at)
	if errno != 0 {
		return "", errno
	}
	defer f.Close(0)
	file := binaryOf(f).Path
	if file == "" {
		t.host.guest.abort("has written its own dynamic loader, "+name, "put that file into the image")
		return "", syscall.ELIBBAD
	}
	return t.host.container().Image.ForKernel(file), 0
}
