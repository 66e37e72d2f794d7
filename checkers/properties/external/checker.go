package external

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/wordline"
)

// The real time that a checker has. It is generous, because a busy machine must not turn a pass into an error.
const (
	startLimit = 60 * time.Second
	callLimit  = 30 * time.Second
)

// Checker is a properties.Source. Its command starts at the first use, and ends with this process.
type Checker struct {
	command   []string
	dir       string
	callLimit time.Duration
	reads     *reads // nil unless they are watched

	mu         sync.Mutex
	started    bool
	process    *process
	properties []properties.Property
	broken     *history.SetupError
}

// New returns the checker that a command starts in a directory. An empty one is the working directory.
func New(command []string, dir string) *Checker {
	return &Checker{command: command, dir: dir, callLimit: callLimit}
}

// WatchFiles slows the checker's start a little, and has no effect after it.
func (c *Checker) WatchFiles() {
	if c.reads == nil {
		c.reads = &reads{written: map[string]bool{}}
	}
}

// Files returns those that a watched checker has read so far.
func (c *Checker) Files() []string {
	if c.reads == nil {
		return nil
	}
	return c.reads.files()
}

// Properties returns those that the checker has named.
func (c *Checker) Properties() []properties.Property {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.started {
		return c.properties
	}
	c.started = true
	var err error
	c.process, err = start(c.command, c.dir, c.reads)
	if err == nil {
		c.properties, err = c.readProperties()
	}
	if err != nil {
		c.giveUp(history.CannotStart, err.Error())
	}
	return c.properties
}

// Broken says why the checker can no longer be used, or returns nil.
func (c *Checker) Broken() *history.SetupError {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.broken
}

func (c *Checker) giveUp(kind history.SetupKind, cause string) {
	c.broken = &history.SetupError{Kind: kind, Process: "the checker of properties", Cause: cause}
	if c.process != nil {
		c.process.disconnect()
		c.broken.Output = c.process.output.lines()
	}
}

func (c *Checker) readProperties() (all []properties.Property, _ error) {
	defer c.process.limit(startLimit)()
	for first := true; ; first = false {
		words, err := c.process.read()
		if err != nil {
			return nil, fmt.Errorf("%w before it is ready", err)
		}
		verb, name := words[0], wordline.Text(wordAt(words, 1))
		switch {
		case verb == "refuse":
			return nil, fmt.Errorf("refuses to start: %s", name)
		case first && (verb != "zoobreak-checker" || name != "1"):
			return nil, fmt.Errorf("begins with %.60q, and not with \"zoobreak-checker 1\"", wordline.Join(words...))
		case verb == "ready" && len(all) == 0:
			return nil, errors.New("has no property")
		case verb == "ready":
			return slices.Clip(all), nil
		case first:
		case verb != string(recorded.Always) && verb != string(recorded.Eventually): // ignoring it would skip a check
			return nil, fmt.Errorf("names a property of the unknown kind %.40q", verb)
		case name == "":
			return nil, errors.New("has a property without a name")
		case slices.ContainsFunc(all, func(p properties.Property) bool { return p.Name == name }):
			return nil, fmt.Errorf("has two properties with the name %q", name)
		default:
			var known *cache
			if wordAt(words, 2) == "stateless" {
				known = &cache{}
			}
			check := func(t *properties.Tree) error { return c.check(words[1], known, t) }
			all = append(all, properties.New(recorded.PropertyKind(verb), name, check))
		}
	}
}

// check calls a property. If the checker is broken the property holds, so that the run ends soon; Broken then voids that run.
func (c *Checker) check(name string, known *cache, t *properties.Tree) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.broken != nil {
		return nil
	}
	failure, err := c.result(name, known, t)
	if err != nil {
		c.giveUp(history.BadAnswer, fmt.Sprintf("%v while it checks %q", err, name))
	}
	if failure == nil {
		return nil
	}
	return failure
}

// result returns nil if the property holds. The cache may be nil.
func (c *Checker) result(name string, known *cache, t *properties.Tree) (*properties.Failure, error) {
	if words := known.result(t); words != nil {
		return failureOf(words)
	}
	properties.ForgetReads(t) // what is reported must not depend on the cache
	call, err := c.call(name, t)
	if err != nil {
		return nil, err
	}
	known.add(call)
	return failureOf(call[len(call)-1].words)
}

// call answers the requests of one call until that has a result.
func (c *Checker) call(name string, t *properties.Tree) (all []exchange, _ error) {
	defer c.process.limit(c.callLimit)()
	reader := treeReader{tree: t}
	for line := []string{"check", name}; ; {
		c.process.write(line)
		words, err := c.process.read()
		if err != nil {
			return nil, err
		}
		if slices.Contains([]string{"ok", "fail", "error"}, words[0]) {
			return append(all, exchange{words: words}), nil
		}
		line, err = reader.answer(words)
		if err != nil {
			return nil, err
		}
		all = append(all, exchange{words, line})
	}
}

func failureOf(words []string) (*properties.Failure, error) {
	if words[0] == "ok" {
		return nil, nil
	}
	stack, err := wordline.Frames(words[min(2, len(words)):])
	if err != nil {
		return nil, fmt.Errorf("sends a bad result (%w)", err)
	}
	return &properties.Failure{Message: wordline.Text(wordAt(words, 1)), Stack: stack, Threw: words[0] == "error"}, nil
}

// wordAt returns the empty word beyond the end of a line.
func wordAt(words []string, i int) string {
	if i >= len(words) {
		return ""
	}
	return words[i]
}
