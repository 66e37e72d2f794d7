package program

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/classlist"
)

// The JDK reads some system properties once, when a program first uses the network. The rehearsal of engine 12 is such a use, and
// comes before the test could set them. So its plans have none if anything on the class path may do that. Later engines need no search.

// readOnce has those that the rehearsal makes Java 11, 17, 21 or 25 read, and that have an effect on Linux.
var readOnce = []string{
	"java.net.preferIPv", "jdk.net.hosts.file", "java.nio.channels.spi.SelectorProvider", "jdk.nio.maxCachedBufferSize",
	"java.nio.file.spi.DefaultFileSystemProvider", "java.security.properties", "java.security.debug", "jdk.includeInExceptions",
}

// searchedFiles leaves out the kinds that zoobreak writes, because its output may be on the class path.
var searchedFiles = []string{".class", ".properties", ".xml", ".yml", ".yaml", ".conf"}

// searchedPaths has the answers of maySetReadOnce, which each restored run needs again.
var searchedPaths = struct {
	sync.Mutex
	maySet map[string]bool
}{maySet: map[string]bool{}}

// maySetReadOnce reports whether the class path may set one of those properties.
func (j *JVM) maySetReadOnce() bool {
	searchedPaths.Lock()
	defer searchedPaths.Unlock()
	key := fmt.Sprintf("%q %q %q", j.Dir, j.WorkDir, j.userClassPath())
	if _, known := searchedPaths.maySet[key]; !known {
		jars, dirs := j.jarsAndDirectories()
		searchedPaths.maySet[key] = slices.ContainsFunc(dirs, directoryNamesReadOnce) || jarsMaySetReadOnce(jars)
	}
	return searchedPaths.maySet[key]
}

// jarsAndDirectories returns the real entries of the class path that exist, also those that a jar's manifest names.
func (j *JVM) jarsAndDirectories() (jars, dirs []string) {
	var entries []string
	for _, entry := range j.realClassPath() {
		if path.Base(entry) == "*" {
			entries = append(entries, jarsAt(entry)...)
		} else {
			entries = append(entries, entry)
		}
	}
	for _, entry := range withManifestJars(entries) {
		switch info, err := os.Stat(entry); {
		case err != nil:
		case info.IsDir():
			dirs = append(dirs, entry)
		case info.Mode().IsRegular():
			jars = append(jars, entry)
		}
	}
	return jars, dirs
}

func namesReadOnce(content []byte) bool {
	return slices.ContainsFunc(readOnce, func(name string) bool { return bytes.Contains(content, []byte(name)) })
}

// directoryNamesReadOnce is also true for a directory that is too large to search.
func directoryNamesReadOnce(dir string) (found bool) {
	const maxEntries = 50_000
	files, entries := os.DirFS(dir), 0
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, _ error) error { // the JVM cannot read what this skips
		entries++
		if found = entries > maxEntries; !found && slices.Contains(searchedFiles, path.Ext(name)) {
			content, _ := fs.ReadFile(files, name)
			found = namesReadOnce(content)
		}
		if found {
			return fs.SkipAll
		}
		return nil
	})
	return found
}

// settingsSuffix ends the name of a file that keeps the answer of jarsMaySetReadOnce.
const settingsSuffix = ".settings"

func jarsMaySetReadOnce(jars []string) bool {
	var identity strings.Builder
	fmt.Fprintln(&identity, readOnce, searchedFiles)
	for _, jar := range jars {
		if info, err := os.Stat(jar); err == nil {
			fmt.Fprintln(&identity, jar, info.Size(), info.ModTime().UnixNano())
		}
	}
	file := ""
	if dir, err := archiveDir(true); err == nil {
		file = filepath.Join(dir, shortSum(identity.String())+settingsSuffix)
	}
	return searchJarsOnce(file, jars, jarMaySetReadOnce)
}

func jarMaySetReadOnce(jar string) (bool, error) {
	z, err := zip.OpenReader(jar)
	if err != nil {
		return false, err
	}
	defer z.Close()
	var content bytes.Buffer
	for _, f := range z.File {
		// A pom may name them for the library's own tests.
		if !slices.Contains(searchedFiles, path.Ext(f.Name)) || path.Base(f.Name) == "pom.xml" {
			continue
		}
		content.Reset()
		if err := unpack(&content, f); err != nil {
			return false, err
		}
		if namesReadOnce(content.Bytes()) && (path.Ext(f.Name) != ".class" || classMaySetReadOnce(content.Bytes())) {
			return true, nil
		}
	}
	return false, nil
}

func unpack(to io.Writer, f *zip.File) error {
	const largest = 16 << 20
	r, err := f.Open()
	if err != nil {
		return err
	}
	_, err = io.Copy(to, io.LimitReader(r, largest))
	return errors.Join(err, r.Close())
}

// classMaySetReadOnce goes by the names of the methods that a class calls. Many libraries read those properties, as Netty does.
func classMaySetReadOnce(class []byte) bool {
	texts := classlist.UsedTexts(class)
	has := func(method string) bool { return slices.Contains(texts, method) }
	onlyReads := (has("getProperty") || has("getBoolean")) && !has("setProperty")
	return !onlyReads && namesReadOnce([]byte(strings.Join(texts, " ")))
}
