package cover

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/sim/callsites/golang"
)

const goExtension = ".gocover"

// GoProgram is what one worker has seen of one binary. A counter is not zero if it was so in any process.
type GoProgram struct {
	golang.Coverage
	Module, Release string
	Problem         string // why it was not measured
}

// IsCoveredGo reports whether a command, which may be a shell's, names a program that Go has built with -cover.
func IsCoveredGo(args []string, dir string) bool {
	return slices.ContainsFunc(strings.Fields(strings.Join(args, " ")), func(word string) bool {
		if !strings.Contains(word, "/") {
			word, _ = exec.LookPath(word) // most words are no programs
		} else if !filepath.IsAbs(word) {
			word = filepath.Join(dir, word)
		}
		if info, err := os.Stat(word); err != nil || !info.Mode().IsRegular() {
			return false
		}
		b, err := golang.Open(word)
		return err == nil && b.IsCovered
	})
}

// GoCollector returns the value of trap.Config.Covered. It is nil unless this process is a worker of a Session.
func GoCollector() func(*golang.Binary, golang.Coverage, error) {
	if len(tools()) == 0 {
		return nil
	}
	return collectGo
}

// goPrograms has those of this worker, by a sum of their metadata.
var goPrograms = struct {
	sync.Mutex
	worker string
	bySum  map[[sha256.Size]byte]*GoProgram
}{bySum: map[[sha256.Size]byte]*GoProgram{}}

// collectGo rewrites the file of a program only if a process has reached new code, which soon becomes rare.
func collectGo(b *golang.Binary, c golang.Coverage, err error) {
	goPrograms.Lock()
	defer goPrograms.Unlock()
	if goPrograms.worker == "" {
		goPrograms.worker = rand.Text()
	}
	sum := sha256.Sum256(fmt.Append(bytes.Join(c.Packages, nil), b.Module, len(c.Counters), err))
	p, known := goPrograms.bySum[sum]
	if !known {
		p = &GoProgram{Coverage: c, Module: b.Module, Release: b.Release}
		goPrograms.bySum[sum] = p
	}
	if err != nil {
		p.Problem = err.Error()
	}
	if known && !p.add(c.Counters) {
		return
	}
	content, _ := json.Marshal(p) // it has only strings and numbers
	name := fmt.Sprintf("%x-%s%s", sum, goPrograms.worker, goExtension)
	writeFile(filepath.Join(os.Getenv(dirVariable), dataDir, name), content) // a file that is cut short fails the merge
}

// add takes the counters of another process of the same binary. Its headers are in the same places, or still zero.
func (p *GoProgram) add(counters []uint32) (isNew bool) {
	for i, n := range counters {
		if n != 0 && p.Counters[i] == 0 {
			p.Counters[i], isNew = n, true
		}
	}
	return isNew
}

// GoPrograms returns what the workers have collected.
func (s *Session) GoPrograms() (all []GoProgram, err error) {
	for _, file := range collected(s.dir, goExtension) {
		var p GoProgram
		content, err := os.ReadFile(file)
		if err == nil {
			err = json.Unmarshal(content, &p)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	return all, nil
}
