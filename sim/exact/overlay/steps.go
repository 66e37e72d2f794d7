package overlay

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
)

// step is a command that the go command is about to run, as its flag -x prints it.
type step struct {
	words []string
	work  string // the value of $WORK
}

var linkTool = regexp.MustCompile(`[/\\]link(\.exe)?["']?$`)

func (s step) links() bool {
	return slices.Contains(s.words, "-importcfg") && slices.ContainsFunc(s.words, linkTool.MatchString)
}

func (s step) compilesStandardLibrary() bool { return slices.Contains(s.words, "-std") }

// value returns what follows a prefix in the first word that has it.
func (s step) value(prefix string) string {
	for _, word := range s.words {
		if value, found := strings.CutPrefix(word, prefix); found {
			return value
		}
	}
	return ""
}

// linkerInputs returns the file of that name for a link.
func (s step) linkerInputs() string {
	file := s.words[slices.Index(s.words, "-importcfg")+1]
	return filepath.FromSlash(strings.Replace(file, "$WORK", s.work, 1))
}

// follow runs a go test that has the flag -x, and passes each step to visit. It ends the command if that returns false.
// The command's temporary files go into a directory that the caller removes.
func follow(ctx context.Context, c *exec.Cmd, temp string, visit func(step) (goOn bool)) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	output, input := io.Pipe()
	c.Env, c.Stdout, c.Stderr = append(c.Env, "GOTMPDIR="+temp), input, input
	ended := make(chan error, 1)
	go func() {
		ended <- lifeline.RunUntil(ctx, c)
		input.Close()
	}()
	var complaints []string
	work, isStopped := "", false
	lines := bufio.NewScanner(output)
	lines.Buffer(nil, math.MaxInt)
	for lines.Scan() {
		line := lines.Text()
		if dir, found := strings.CutPrefix(line, "WORK="); found {
			work = dir
		}
		if !isStopped && !visit(step{strings.Fields(line), work}) {
			isStopped = true
			stop()
		}
		if complaint.MatchString(line) {
			complaints = append(complaints, line)
		}
	}
	err := <-ended
	switch {
	case isStopped:
		return nil
	case errors.As(err, new(*exec.ExitError)) && len(complaints) > 0:
		return fmt.Errorf("go test -c: %s", strings.Join(complaints[:min(len(complaints), 3)], "; "))
	}
	return err
}

// complaint matches the errors of the go command and of the compiler among the steps.
var complaint = regexp.MustCompile(`^(go: |no |malformed |package .* is not |stat |\S+\.go:\d+:)`)
