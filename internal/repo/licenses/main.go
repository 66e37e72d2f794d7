package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"runtime"
	"slices"
	"strings"
)

func main() {
	if err := run(os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "licenses:", err)
		os.Exit(1)
	}
}

func run(args []string, out io.Writer) error {
	if len(args) == 1 && args[0] == "host" {
		args = []string{runtime.GOOS, runtime.GOARCH}
	}
	if len(args) != 2 {
		return errors.New("it takes an operating system and an architecture, such as linux amd64, or the word host")
	}
	platform := []string{"GOOS=" + args[0], "GOARCH=" + args[1], "CGO_ENABLED=0"}
	goroot, err := goLines(platform, "env", "GOROOT")
	if err != nil {
		return err
	}
	modules, err := goLines(platform, "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}} {{.Dir}}{{end}}{{end}}", "./cmd/zoobreak")
	if err != nil {
		return err
	}
	slices.Sort(modules)
	for _, module := range slices.Insert(slices.Compact(modules), 0, "Go "+goroot[0]) {
		name, dir, _ := strings.Cut(module, " ")
		if err := printLicenses(out, name, os.DirFS(dir)); err != nil {
			return err
		}
	}
	return nil
}

func goLines(env []string, args ...string) ([]string, error) {
	c := exec.Command("go", args...)
	c.Env, c.Stderr = append(os.Environ(), env...), os.Stderr
	out, err := c.Output()
	return strings.FieldsFunc(string(out), func(r rune) bool { return r == '\n' || r == '\r' }), err
}

func printLicenses(out io.Writer, module string, dir fs.FS) error {
	for _, pattern := range []string{"LICEN[CS]E*", "COPYING*", "NOTICE*", "licenses/ftl.txt"} {
		files, _ := fs.Glob(dir, pattern) // the patterns are valid
		for _, file := range files {
			if info, err := fs.Stat(dir, file); err != nil || info.IsDir() {
				continue
			}
			text, err := fs.ReadFile(dir, file)
			if err == nil {
				_, err = fmt.Fprintf(out, "\n==== %s: %s\n\n%s", module, path.Base(file), text)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}
