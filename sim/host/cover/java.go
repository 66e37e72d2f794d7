package cover

import (
	"archive/zip"
	"bytes"
	"context"
	"embed"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/callsites/processes"
)

//go:embed tools/*.java
var javaSources embed.FS

const (
	agentJar  = "agent.jar"
	jacocoJar = "jacoco.jar"
	manifest  = "Manifest-Version: 1.0\nPremain-Class: zoobreak.cover.Agent\nClass-Path: " + jacocoJar + "\n"
)

// java is the part of a Session for JVMs.
type java struct {
	dir      string
	bin      string // of the JDK; empty for the one in PATH
	project  *processes.Project
	packages []string
	// isCommand says that some program is a JVM, and isAll that each is. A script may start one too.
	isCommand, isAll bool
	hasSources       bool
	err              error // why JVMs are not measured
}

func prepareJava(ctx context.Context, dir string, t Target) *java {
	j := &java{dir: dir, packages: t.Packages, isAll: true}
	for _, command := range t.Commands {
		isJava := filepath.Base(command) == "java"
		j.isCommand, j.isAll = j.isCommand || isJava, j.isAll && isJava
		if _, err := exec.LookPath(command + "c"); isJava && err == nil && filepath.IsAbs(command) {
			j.bin = filepath.Dir(command)
		}
	}
	if !slices.ContainsFunc(t.Commands, func(command string) bool { return !strings.HasPrefix(filepath.Base(command), "python") }) {
		return j
	}
	j.project = processes.ProjectOf(t.Dirs)
	includes := j.project.ClassPatterns()
	j.hasSources = len(includes) > 0
	for _, name := range t.Packages {
		includes = append(includes, name+".*")
	}
	j.err = j.buildAgent(ctx, includes)
	return j
}

// buildAgent compiles the tools against the user's release of JaCoCo. Workers use the agent only if its jar exists.
func (j *java) buildAgent(ctx context.Context, includes []string) error {
	if len(includes) == 0 {
		return errors.New("the project has no sources; name the code under test with the setting packages")
	}
	found, err := findJaCoCo()
	if err != nil {
		return err
	}
	classes := filepath.Join(j.dir, "classes")
	err = errors.Join(writeFile(j.tool(jacocoJar), found.jar), writeFile(j.tool("includes"), []byte(strings.Join(includes, ":"))),
		writeFile(filepath.Join(classes, "META-INF/MANIFEST.MF"), []byte(manifest)))
	javac := j.command(ctx, "javac", "-J-XX:TieredStopAtLevel=1", "-nowarn", "-source", "8", "-target", "8", "-cp", j.tool(jacocoJar), "-d", classes)
	for _, name := range []string{"Agent.java", "Handlers.java", "Probes.java"} {
		source, _ := javaSources.ReadFile("tools/" + name) // it is embedded
		source = bytes.ReplaceAll(source, []byte("org.jacoco.agent.rt.internal"), []byte(found.internal))
		err = errors.Join(err, writeFile(filepath.Join(j.dir, name), source))
		javac.Args = append(javac.Args, filepath.Join(j.dir, name))
	}
	if err != nil {
		return err
	}
	if _, err := output(javac); err != nil {
		return err
	}
	var jar bytes.Buffer
	w := zip.NewWriter(&jar)
	if err := errors.Join(w.AddFS(os.DirFS(classes)), w.Close()); err != nil {
		return err
	}
	return writeFile(j.tool(agentJar), jar.Bytes())
}

func (j *java) tool(name string) string { return filepath.Join(j.dir, toolsDir, name) }

func (j *java) command(ctx context.Context, name string, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, filepath.Join(j.bin, name), args...)
}

func (j *java) result(ctx context.Context, dataFile string) (r Result, ran bool) {
	r = Result{Language: "Java", DataFile: dataFile, Err: j.err}
	switch {
	case j.err != nil:
		return r, j.isCommand || j.hasSources
	case len(collected(j.dir, ".class")) == 0:
		r.Err = errors.New("no class of the project, or of the setting packages, was loaded")
		return r, j.isCommand
	}
	r.Handlers, r.Err = j.merge(ctx, dataFile)
	return r, true
}

// compiledHandler is what Handlers.java prints.
type compiledHandler struct {
	Class     string `json:"class"` // with slashes
	Source    string `json:"source"`
	Method    string `json:"method"`
	Caught    string `json:"caught"`
	Line      int    `json:"line"`
	Entered   bool   `json:"entered"`
	MethodRan bool   `json:"method_ran"`
}

func (j *java) merge(ctx context.Context, dataFile string) (all []Handler, err error) {
	out, err := output(j.command(ctx, "java", "-cp", j.tool(agentJar), "zoobreak.cover.Handlers", filepath.Join(j.dir, dataDir), dataFile))
	if err != nil {
		return nil, err
	}
	for line := range bytes.Lines(out) {
		var c compiledHandler
		if err := json.Unmarshal(line, &c); err != nil {
			return nil, err
		}
		if h, written := j.inSource(c); written {
			all = addCopy(all, h)
		}
	}
	return all, nil
}

// addCopy merges the copies that a compiler makes of a handler in a finally block or an initializer.
func addCopy(all []Handler, h Handler) []Handler {
	i := slices.IndexFunc(all, func(o Handler) bool { return o.File == h.File && o.Line == h.Line && o.Code == h.Code })
	if i < 0 {
		return append(all, h)
	}
	all[i].Entered, all[i].FunctionRan = all[i].Entered || h.Entered, all[i].FunctionRan || h.FunctionRan
	return all
}

var (
	lambdaName       = regexp.MustCompile(`^lambda\$(.+)\$\d+$`)
	catchesThrowable = regexp.MustCompile(`\bcatch\b.*\bThrowable\b`)
)

// inSource reports whether the user has written a handler. Compilers add their own for Throwable, as in a try with resources.
func (j *java) inSource(c compiledHandler) (h Handler, written bool) {
	dir, class := path.Split(c.Class)
	pkg := strings.ReplaceAll(strings.TrimSuffix(dir, "/"), "/", ".")
	h = Handler{
		File: j.project.Find(pkg, dir+c.Source), Line: c.Line, Function: class + "." + lambdaName.ReplaceAllString(c.Method, "$1, in a lambda"),
		Code: "catch (" + c.Caught + ")", Entered: c.Entered, FunctionRan: c.MethodRan,
	}
	if h.File == "" {
		h.File = dir + c.Source
		return h, c.Caught != "Throwable" && slices.ContainsFunc(j.packages, func(name string) bool { return strings.HasPrefix(pkg+".", name+".") })
	}
	if c.Caught != "Throwable" {
		return h, true
	}
	text, _ := os.ReadFile(h.File) // Find has just read it
	lines := strings.Split(string(text), "\n")
	return h, 0 < c.Line && c.Line <= len(lines) && catchesThrowable.MatchString(lines[c.Line-1])
}
