package txnlog

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/wire"
)

// Severity says how bad something in a data directory is.
type Severity uint8

// The severities.
const (
	Fine   Severity = iota // as it should be
	Crash                  // what a crash may leave; a start repairs it, and nobody misses anything
	Damage                 // something that was durable is not as it was written
	// Unchecked is a file of another program. It does not count for Report.Worst.
	Unchecked
)

var severityNames = [...]string{"fine", "crash", "damage", "unchecked"}

func (s Severity) String() string { return severityNames[s] }

// MarshalText makes it a word in JSON.
func (s Severity) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// Finding is what Check has to say about one file.
type Finding struct {
	File     string   `json:"file"`
	Severity Severity `json:"severity"`
	Text     string   `json:"text"`
}

// Report is what Check finds.
type Report struct {
	Findings []Finding `json:"findings"`
	Worst    Severity  `json:"worst"`
	Starts   bool      `json:"starts"`
	Start    string    `json:"start"` // what a start would do
}

func (r *Report) say(file string, s Severity, format string, args ...any) {
	r.Findings = append(r.Findings, Finding{file, s, fmt.Sprintf(format, args...)})
	if s != Unchecked {
		r.Worst = max(r.Worst, s)
	}
}

// Check reads all of a data directory, also what a start would not read, and changes nothing.
// An error says that it cannot be read.
func Check(d disk.Reader) (Report, error) {
	var r Report
	names, err := d.List()
	if err != nil {
		return r, err
	}
	c := checker{Report: &r, source: source{disk: d, names: names}}
	for _, check := range []func() error{c.epochs, c.configuration, c.manifestFile, c.snapshots, c.logs} {
		if err := check(); err != nil {
			return r, err
		}
	}
	c.others()
	return r, c.start()
}

type checker struct {
	*Report
	source
	manifest manifest
	known    bool // there is a manifest, and it can be read
}

// damage reports an error that is one of the content, and hands on every other.
func (c *checker) damage(file string, err error) error {
	corrupt, ok := err.(*CorruptError)
	if !ok {
		return err
	}
	where := ""
	if corrupt.At > 0 {
		where = fmt.Sprintf("at byte %d, after %v: ", corrupt.At, corrupt.After)
	}
	c.say(file, Damage, "%s%s", where, corrupt.Why)
	return nil
}

func (c *checker) epochs() error {
	for _, name := range []string{acceptedEpochFile, currentEpochFile} {
		if !c.has(name) {
			continue
		}
		e, err := c.readEpoch(name)
		if err != nil {
			if err = c.damage(name, err); err != nil {
				return err
			}
			continue
		}
		c.say(name, Fine, "epoch %d", e)
	}
	return nil
}

func (c *checker) configuration() error {
	if !c.has(configFile) {
		return nil
	}
	var img Image
	if err := img.readConfiguration(&c.source, nil); err != nil {
		return c.damage(configFile, err)
	}
	c.say(configFile, Fine, "the ensemble is %s", strings.ReplaceAll(img.Configuration, "\n", ", "))
	return nil
}

func (c *checker) manifestFile() error {
	var img Image
	var f Files
	if err := img.readManifest(&c.source, &f); err != nil {
		return c.damage(manifestFile, err)
	}
	c.manifest, c.known = f.manifest, true
	if c.has(manifestFile) {
		c.say(manifestFile, Fine, "names %s and %s", printable.Count(len(f.manifest.snapshots), "snapshot"), printable.Count(len(f.manifest.logs), "log"))
	}
	return nil
}

func (c *checker) snapshots() error {
	for _, z := range c.manifest.snapshots {
		t, size, err := c.readSnapshot(z)
		if err != nil {
			if err = c.damage(snapshotName(z), err); err != nil {
				return err
			}
			continue
		}
		c.say(snapshotName(z), Fine, "the state at %v: %s, %s, %s, digest %016x", z, printable.Count(t.Len(), "znode"), printable.Count(len(t.Sessions()), "session"), printable.Count(int(size), "byte"), t.Digest())
	}
	return nil
}

// logs also checks that each log goes on where the one before it ends.
func (c *checker) logs() error {
	last := wire.Zxid(0)
	if len(c.manifest.snapshots) > 0 {
		last = c.manifest.snapshots[0]
	}
	for i := range c.manifest.logs {
		l := &c.manifest.logs[i]
		content, err := c.readLogFile(l)
		if err != nil {
			if err = c.damage(l.name(), err); err != nil {
				return err
			}
			last = l.last
			continue
		}
		c.log(l, content)
		if gap := content.prev > last || i > 0 && content.prev != last; gap {
			c.say(l.name(), Damage, "it begins after %v, but the preceding file ends at %v", content.prev, last)
		}
		last = content.last()
	}
	return nil
}

func (c *checker) log(l *logFile, content logContent) {
	state := "closed"
	if l.open {
		state = "open"
	}
	c.say(l.name(), Fine, "log %d, %s: %v to %v, %s in %s, %s", l.number, state, l.first, content.last(),
		printable.Count(len(content.txns), "transaction"), printable.Count(content.batches, "batch"), printable.Count(content.size, "byte"))
	if torn := content.torn; torn != nil {
		c.say(l.name(), Crash, "torn tail: %s from byte %d on, after %v, never acknowledged", printable.Count(torn.Bytes, "byte"), torn.At, torn.After)
	}
}

// others are files that nobody names.
func (c *checker) others() {
	for _, name := range c.names {
		switch {
		case strings.HasSuffix(name, tmpSuffix) && ours(name):
			c.say(name, Crash, "was being written; the next start removes it")
		case !ours(name):
			c.say(name, Unchecked, "is not one of zoobreak's files")
		case c.known && !slices.Contains([]string{acceptedEpochFile, currentEpochFile, configFile, manifestFile}, name) && !c.manifest.names(name):
			c.say(name, Crash, "is not part of the history: the manifest does not name it; the next start removes it")
		}
	}
}

// start says what a start would do. It runs the same checks, which change nothing.
func (c *checker) start() error {
	img, f, _, err := Recover(c.disk, Config{})
	if err == nil {
		err = img.Believe()
	}
	corrupt, refused := err.(*CorruptError)
	switch {
	case refused:
		c.Start = "a server cannot start from this: " + corrupt.Error()
		c.Worst = Damage
		return nil
	case err != nil:
		return err
	case len(c.names) == 0:
		c.Start = "a server starts with an empty state"
	default:
		c.Start = fmt.Sprintf("a server starts in epoch %d with the state at %v, and %s after it, up to %v", img.CurrentEpoch, img.Tree.Last(), printable.Count(len(img.Log), "transaction"), f.last)
	}
	c.Starts = true
	return nil
}
