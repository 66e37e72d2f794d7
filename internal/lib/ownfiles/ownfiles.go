package ownfiles

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// Prefix begins the names of temporary files, and is the name of the mark in a directory.
const Prefix = ".zoobreak"

// XMLComment marks an XML file, on the line after its declaration.
const XMLComment = "<!-- written by zoobreak -->\n"

// Kind says when a directory counts as zoobreak's. It is the content of the mark.
type Kind string

// The kinds.
const (
	Output Kind = "Everything here is output of zoobreak.\n"
	Shared Kind = "zoobreak made this directory. Programs under test do not list it while it has only zoobreak's files.\n"
)

// defaultOut is the default output directory, which earlier releases did not mark.
const defaultOut = "zoobreak-out"

// MakeDir makes a directory of a kind, and its missing parents. Git ignores one of the kind Output. One that exists stays as it
// is. Runs of another hunt may be under way, and the disk may be full, so each appears with its mark and .gitignore or not at all.
func MakeDir(dir string, kind Kind) error {
	dir = filepath.Clean(dir)
	if _, err := os.Lstat(dir); !errors.Is(err, fs.ErrNotExist) {
		return os.MkdirAll(dir, 0o777) // for its error
	}
	if err := MakeDir(filepath.Dir(dir), Shared); err != nil {
		return err
	}
	if filepath.Base(dir) == defaultOut { // tests of JUnit and pytest name only a directory below it
		kind = Output
	}
	defer KeepTime(filepath.Dir(dir))()
	err := makeMarked(dir, kind)
	if info, missing := os.Stat(dir); missing == nil && info.IsDir() { // another process may have been first
		return nil
	}
	return WriteError(dir, err)
}

func makeMarked(dir string, kind Kind) error {
	staged := filepath.Join(filepath.Dir(dir), Prefix+"-"+rand.Text()) // parallel tests of one process make the same directory
	defer os.RemoveAll(staged)
	err := cmp.Or(os.Mkdir(staged, 0o777), os.WriteFile(filepath.Join(staged, Prefix), []byte(kind), 0o666))
	if err == nil && kind == Output {
		err = os.WriteFile(filepath.Join(staged, ".gitignore"), []byte("*\n"), 0o666)
	}
	if err != nil {
		return err
	}
	return os.Rename(staged, dir)
}

// KeepTime returns a function that gives a directory its present time again. Programs see that time, so it must not change
// with an entry that they do not see.
func KeepTime(dir string) (restore func()) {
	info, err := os.Stat(dir)
	return func() {
		if err == nil {
			os.Chtimes(dir, time.Time{}, info.ModTime()) // only its owner may
		}
	}
}

// TempName returns the name under which this process prepares a file.
func TempName(name string) string {
	dir, base := filepath.Split(name)
	return fmt.Sprint(dir, Prefix, "-", base, ".", os.Getpid())
}

// Is reports whether zoobreak has written an entry of a directory.
func Is(dir string, e fs.DirEntry) bool {
	switch name := e.Name(); {
	case isMarkOrTemporary(name):
		return true
	case e.IsDir():
		return name == defaultOut || isOwnDir(filepath.Join(dir, name))
	default:
		return e.Type().IsRegular() && slices.Contains(extensions, filepath.Ext(name)) && isOwnFile(filepath.Join(dir, name))
	}
}

func isMarkOrTemporary(name string) bool {
	return name == Prefix || strings.HasPrefix(name, Prefix+"-")
}

// extensions are those of the files that are looked into. Opening all would slow the start of every program.
var extensions = []string{"", ".json", ".jsonl", ".xml", ".junit", ".result", ".out", ".txt"}

func isOwnDir(dir string) bool {
	switch mark := Kind(head(filepath.Join(dir, Prefix))); {
	case mark == "":
		return false
	case strings.TrimSpace(string(mark)) == strings.TrimSpace(string(Output)):
		return true
	}
	entries, err := os.ReadDir(dir)
	return err == nil && !slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return !Is(dir, e) })
}

// beginnings are those of a hunt's result and of a saved plan, without white space.
var beginnings = []string{`{"type":"campaign",`, `{"repro":`}

func isOwnFile(name string) bool {
	b := head(name)
	compact := withoutSpace(b)
	return bytes.HasPrefix(b, []byte("<?xml")) && bytes.Contains(b, []byte(strings.TrimSpace(XMLComment))) ||
		slices.ContainsFunc(beginnings, func(s string) bool { return strings.HasPrefix(compact, s) })
}

func withoutSpace(b []byte) string { return string(bytes.Join(bytes.Fields(b), nil)) }

// head returns the first bytes of a regular file, or nil.
func head(name string) []byte {
	if info, err := os.Lstat(name); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	f, err := os.Open(name)
	if err != nil {
		return nil
	}
	defer f.Close()
	b := make([]byte, 512)
	n, _ := f.Read(b)
	return b[:n]
}
