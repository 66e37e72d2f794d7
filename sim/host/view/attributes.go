package view

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Attributes are what stat says about a file, and Git does not keep.
type Attributes struct {
	Mode     fs.FileMode // the permissions, and whether it is a directory
	Modified time.Time
}

// AttributesOf returns those of a real file.
func AttributesOf(info fs.FileInfo) Attributes {
	return Attributes{info.Mode() & (fs.ModeDir | fs.ModePerm), info.ModTime()}
}

// FixedTime is the time of the files whose real one is not shown.
var FixedTime = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

const executable, writable = 0o100, 0o200

// Show returns what programs see of a real directory or regular file, which they know by a name. The view must not be uniform.
func (v *View) Show(name, file string, real Attributes) Attributes {
	real.Mode = shownMode(name, real.Mode)
	if real.Mode&writable == 0 && v.isReadOnlyCopy() {
		real.Mode |= writable
	}
	if library := libraryOf(name); library != "" {
		if shown, ok := v.showInstalled(library, name, file, real); ok {
			return shown
		}
	} else if v.hasFixedTime(name, real.Mode.IsDir()) {
		return Attributes{real.Mode, FixedTime}
	}
	f := v.see(name, file, real)
	if !v.datesCachedJars && isCachedJar(name) {
		return Attributes{f.mode, FixedTime}
	}
	return Attributes{f.mode, v.Shifted(time.Unix(0, f.modified))}
}

// jarCaches are where Maven, Gradle, Ivy and Coursier keep the jars that they download.
var jarCaches = []string{"/.m2/repository/", "/caches/modules-2/", "/.ivy2/cache/", "/coursier/v1/"}

// isCachedJar reports whether the time of a file only says when this machine has fetched it. A class-data archive records the
// times of its jars, so each machine that has saved a plan would otherwise need an archive of its own.
func isCachedJar(name string) bool {
	return path.Ext(name) == ".jar" && slices.ContainsFunc(jarCaches, func(dir string) bool { return strings.Contains(name, dir) })
}

// machineDirs have files that no build reads or writes, and that differ between any two machines.
var machineDirs = []string{"/bin", "/etc", "/lib", "/lib64", "/run", "/sbin", "/usr", "/var/cache", "/var/log"}

// hasFixedTime also holds for what changes while a hunt runs: class archives, the temporary files that each worker makes
// anew, and the directories outside the project.
func (v *View) hasFixedTime(name string, isDir bool) bool {
	if path.Ext(name) == ".jsa" || strings.HasPrefix(name, otherDir) {
		return true
	}
	if isDir && (!Within(name, v.outermost) || Within(v.project, name)) {
		return true
	}
	return slices.ContainsFunc(machineDirs, func(dir string) bool { return Within(name, dir) })
}

// libraryOf returns the directory of installed packages that a file is below, or "".
func libraryOf(name string) string {
	for _, mark := range []string{"/node_modules/", "/site-packages/", "/dist-packages/", "/lib/python3.", "/lib/pypy3."} {
		at := strings.Index(name, mark)
		if at < 0 {
			continue
		}
		at += len(mark) - 1
		if end := strings.IndexByte(name[at:], '/'); end >= 0 {
			return name[:at+end]
		}
	}
	return ""
}

// showInstalled gives the thousands of files of a library directory one time, so that a plan need not list them. It leaves
// out a file that is newer than the directory, and so may have been edited.
func (v *View) showInstalled(library, name, file string, real Attributes) (shown Attributes, ok bool) {
	if strings.HasPrefix(name, library+"/.") { // tools keep their caches there
		return shown, false
	}
	dir := strings.TrimSuffix(file, name[len(library):])
	installed, known := v.libraries[library]
	if !known {
		info, err := os.Stat(dir)
		if err != nil {
			return shown, false
		}
		installed = Attributes{shownMode(library, AttributesOf(info).Mode), info.ModTime()}
		v.libraries[library] = installed
	}
	_, isSaved := v.saved[name]
	mayBeEdited := !real.Mode.IsDir() && path.Ext(name) != ".pyc"
	if isSaved || mayBeEdited && real.Modified.After(installed.Modified) {
		return shown, false
	}
	shown = Attributes{real.Mode | 0o644, FixedTime}
	if real.Mode&executable != 0 {
		shown.Mode |= 0o111
	}
	if !strings.HasPrefix(name, otherDir) {
		shown.Modified = v.Shifted(time.Unix(0, v.see(library, dir, installed).modified))
	}
	return shown, true
}

// isMostlyReadOnly recognizes a project in a module cache or a build's sandbox. There a file's mode says nothing about the
// author's intent, and a program that copies the file must still be able to change its copy.
func isMostlyReadOnly(dir string) bool {
	entries, _ := os.ReadDir(dir) // none are read-only then
	var files, readOnly int
	for _, e := range entries {
		if info, err := e.Info(); err == nil && info.Mode().IsRegular() {
			if files++; info.Mode()&writable == 0 {
				readOnly++
			}
		}
	}
	return 2*readOnly > files
}

// secretName matches the usual names of keys and passwords.
var secretName = regexp.MustCompile(`(?i)(^|[._-])(key(file|tab|store)?|(pg)?pass(wd|words?|file)?|secrets?|cookie|netrc|pem)($|[._-])|^id_`)

// shownMode removes the permissions that a clone adds to a file, and for which servers refuse it: writing by others, and
// their access to a key.
func shownMode(name string, real fs.FileMode) fs.FileMode {
	switch {
	case real.IsDir():
		real |= 0o700
	case libraryOf(name) == "" && secretName.MatchString(path.Base(name)):
		real &^= 0o077
	}
	return real &^ 0o022
}

// Identify returns a text that changes with the content of a real file, and with the time that programs see for it.
func (v *View) Identify(file string, info fs.FileInfo) string {
	name := v.Simulated(file)
	switch {
	case Within(name, "/usr"): // a package's files change with their times
		return fmt.Sprintln(info.ModTime().UnixNano(), v.Era())
	case v.uniform:
		return fmt.Sprintln(v.summarize(file).sum)
	}
	return fmt.Sprintln(v.summarize(file).sum, v.Show(name, file, AttributesOf(info)).Modified.UnixNano())
}
