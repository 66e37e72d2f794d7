package image

import (
	"os"
	"path"
	"sync"
	"syscall"
)

// A runtime reads the same thousands of installed files at each start, and a restored run reads those of its start-up again.
// So this process caches them. Each run looks up a directory before its entries, which drops the cached ones if the directory
// has changed, as it does when a package is installed. The content of a file is dropped if its own version has changed.
// The user's own files and /etc are never cached.

const (
	maxCached     = 64 << 20 // bytes in all
	maxCachedFile = 256 << 10
	entryCost     = 256 // about what a name takes
	// minAge is in seconds. A younger file may be in the middle of a change, and a second change may get the same timestamp.
	minAge = 60
)

// installed is the cache of all images.
var installed = cache{minAge: minAge, room: maxCached}

// cache has real files by their real paths. It is safe for concurrent use.
type cache struct {
	mu     sync.Mutex
	minAge int64
	room   int // bytes; when they are used up, nothing more is added
	dirs   map[string]*cachedDir
}

type cachedDir struct {
	version version
	listing []os.DirEntry          // nil until it is listed
	files   map[string]*cachedFile // no directories; nil for a name that does not exist
}

type cachedFile struct {
	stat    syscall.Stat_t
	content []byte // nil until it is opened
	// adapted is what hosts read in its place, and adaptedBy all else that this depends on.
	adapted, adaptedBy string
}

// version changes whenever a file does, or the names in a directory.
type version struct {
	device, inode uint64
	changed       syscall.Timespec
}

func versionOf(st *syscall.Stat_t) version { return version{uint64(st.Dev), st.Ino, st.Ctim} }

// isOld asks the kernel, because package time gives virtual time in a synctest bubble.
func (c *cache) isOld(st *syscall.Stat_t) bool {
	var now syscall.Timeval
	return syscall.Gettimeofday(&now) == nil && int64(now.Sec)-int64(st.Ctim.Sec) >= c.minAge
}

func (c *cache) reserve(bytes int) bool {
	if bytes > c.room {
		return false
	}
	c.room -= bytes
	return true
}

// find returns the directory of a file, or nil if that is not cached, and what it knows of the file.
func (c *cache) find(file string) (dir *cachedDir, f *cachedFile, known bool) {
	parent, _ := path.Split(file)
	if dir = c.dirs[parent[:max(0, len(parent)-1)]]; dir != nil {
		f, known = dir.files[file]
	}
	return dir, f, known
}

// lstat is the system call.
func (c *cache) lstat(file string, st *syscall.Stat_t) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	dir, f, known := c.find(file)
	if known && f == nil {
		return syscall.ENOENT
	}
	err := syscall.Lstat(file, st)
	if f != nil && err == nil && versionOf(st) == versionOf(&f.stat) && st.Size == f.stat.Size {
		return nil
	}
	if f != nil {
		delete(dir.files, file)
	}
	switch {
	case dir == nil:
	case err == syscall.ENOENT && c.reserve(entryCost):
		dir.files[file] = nil
	case err == nil && st.Mode&syscall.S_IFMT != syscall.S_IFDIR && c.isOld(st) && c.reserve(entryCost):
		dir.files[file] = &cachedFile{stat: *st}
	}
	return err
}

// enter is called for each directory that is looked up. It drops the cached entries unless they are current and wanted.
func (c *cache) enter(dir string, st *syscall.Stat_t, wanted bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if d := c.dirs[dir]; wanted && d != nil && d.version == versionOf(st) {
		return
	}
	delete(c.dirs, dir)
	if !wanted || !c.isOld(st) || !c.reserve(entryCost) {
		return
	}
	if c.dirs == nil {
		c.dirs = map[string]*cachedDir{}
	}
	c.dirs[dir] = &cachedDir{version: versionOf(st), files: map[string]*cachedFile{}}
}

// list returns the entries of a directory in the real order. The caller must not change them.
func (c *cache) list(dir string) []os.DirEntry {
	c.mu.Lock()
	defer c.mu.Unlock()
	d := c.dirs[dir]
	if d != nil && d.listing != nil {
		return d.listing
	}
	fd, err := syscall.Open(dir, readOnly|syscall.O_DIRECTORY, 0)
	if err != nil {
		return nil
	}
	f := os.NewFile(uintptr(fd), dir)
	defer f.Close()
	entries, err := f.ReadDir(-1)
	if err == nil && d != nil && c.reserve(len(entries)*entryCost) {
		d.listing = entries
	}
	return entries
}

// content returns all of a small regular file that has been looked up, or nil. The caller must not change it.
func (c *cache) content(file string) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	_, f, _ := c.find(file)
	if f == nil {
		return nil
	}
	if f.content == nil && f.stat.Size <= int64(min(maxCachedFile, c.room)) {
		real, b := File{Path: file}, make([]byte, f.stat.Size)
		defer real.Close()
		if n, errno := real.ReadAt(b, 0); errno == 0 && n == len(b) && c.reserve(n) {
			f.content = b
		}
	}
	return f.content
}

// adapted returns the result of adapt, which must depend only on the file's content and on by.
func (c *cache) adapted(file, by string, adapt func() string) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	_, f, _ := c.find(file)
	if f != nil && f.adaptedBy == by {
		return f.adapted
	}
	result := adapt()
	if f != nil && f.content != nil && c.reserve(len(result)-len(f.adapted)) {
		f.adapted, f.adaptedBy = result, by
	}
	return result
}
