package realrun

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

type runtime int

const (
	otherRuntime runtime = iota
	java
	python
)

func runtimeOf(executable string) runtime {
	switch name := strings.ToLower(filepath.Base(executable)); {
	case name == "java":
		return java
	case strings.HasPrefix(name, "python"):
		return python
	}
	return otherRuntime
}

// jvmOptions make a JVM start sooner, and keep a killed one from leaving a file in /tmp.
const jvmOptions = "-XX:TieredStopAtLevel=1 -XX:-UsePerfData"

// command returns that of a client. Directories below root stand for its disk and its /tmp, and outlast an incarnation.
func command(plain trap.Plain, root string) (*exec.Cmd, error) {
	p, home := plain.Program, filepath.Join(root, fmt.Sprint("client", plain.Client))
	disk, temp := filepath.Join(home, "disk"), filepath.Join(home, "tmp")
	onDisk := strings.NewReplacer(program.DiskDir, disk).Replace
	c := &exec.Cmd{Path: onDisk(p.Path), Dir: onDisk(p.WorkDir), Args: []string{onDisk(p.Path)}}
	for _, arg := range p.Args[1:] {
		c.Args = append(c.Args, onDisk(arg))
	}
	options := fmt.Sprintf(`JAVA_TOOL_OPTIONS=%s "-Djava.io.tmpdir=%s"`, jvmOptions, temp)
	for _, entry := range program.WithoutToolOptions(slices.Clone(p.Env)) {
		if own, is := strings.CutPrefix(entry, "JAVA_TOOL_OPTIONS="); is {
			options += " " + onDisk(own)
		} else if entry == "TMPDIR="+program.TempDir {
			c.Env = append(c.Env, "TMPDIR="+temp)
		} else {
			c.Env = append(c.Env, onDisk(entry))
		}
	}
	c.Env = append(c.Env, options)
	if _, err := os.Stat(home); err == nil {
		return c, nil
	}
	err := cmp.Or(os.MkdirAll(temp, 0o700), os.MkdirAll(disk, 0o700), os.MkdirAll(c.Dir, 0o700))
	for _, f := range p.Files {
		name := filepath.Join(disk, f.Name)
		err = cmp.Or(err, os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(onDisk(f.Content)), 0o700))
	}
	return c, err
}
