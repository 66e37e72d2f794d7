package cover

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// dirVariable tells a worker the directory of its Session.
const dirVariable = "ZOOBREAK_COVER_DIR"

// The folders of a Session, and the places that they have on a simulated host. The tools name the latter too.
const (
	toolsDir, hostTools = "tools", "/opt/zoobreak-cover"
	dataDir, hostData   = "data", program.TempDir + "/.zoobreak-cover"
)

// tools returns the files that each host gets. There are none unless this process is a worker of a Session.
var tools = sync.OnceValue(func() (all []program.File) {
	if os.Getenv(dirVariable) == "" {
		return nil
	}
	dir := filepath.Join(os.Getenv(dirVariable), toolsDir)
	entries, _ := os.ReadDir(dir) // without them the hunt reports that nothing was measured
	for _, e := range entries {
		if content, err := os.ReadFile(filepath.Join(dir, e.Name())); err == nil {
			all = append(all, program.File{Name: path.Join(hostTools, e.Name()), Content: string(content)})
		}
	}
	return all
})

// Instrument makes each JVM and Python that a program starts measure itself, if this process is a worker of a Session.
func Instrument(p *program.Program) {
	if len(tools()) == 0 || p.Container != nil {
		return
	}
	p.Files = slices.Concat(p.Files, tools())
	p.Env = prepend(p.Env, "PYTHONPATH", hostTools, ":")
	agent := path.Join(hostTools, agentJar)
	if slices.ContainsFunc(tools(), func(f program.File) bool { return f.Name == agent }) {
		p.Env = prepend(program.WithoutToolOptions(p.Env), "JAVA_TOOL_OPTIONS", "-javaagent:"+agent, " ")
	}
}

func prepend(env []string, name, value, separator string) []string {
	for i, entry := range env {
		if old, found := strings.CutPrefix(entry, name+"="); found {
			env[i] = strings.TrimSuffix(name+"="+value+separator+old, separator)
			return env
		}
	}
	return append(env, name+"="+value)
}

// Collect takes what the processes of a host have saved. Most runs save the same, so a file is named after its content.
func Collect(g *trap.Guest) {
	if len(tools()) == 0 {
		return
	}
	for _, c := range g.ChangedFiles() {
		extension := path.Ext(c.Path)
		if c.Removed || !strings.HasPrefix(c.Path, hostData+"/") || !slices.Contains([]string{".json", ".exec", ".class"}, extension) {
			continue
		}
		content, errno := g.ReadChangedFile(c.Path)
		if errno != 0 || len(content) == 0 {
			continue
		}
		if extension == ".json" {
			content = withRealPaths(content, g.RealPath)
		}
		name := fmt.Sprintf("%x%s", sha256.Sum256(content), extension)
		writeFile(filepath.Join(os.Getenv(dirVariable), dataDir, name), content) // a file that is cut short fails the merge
	}
}
