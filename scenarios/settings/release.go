package settings

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/wire"
)

// release is a version of ZooKeeper.
type release struct{ to *wire.Version }

func (release) form() string     { return "version" }
func (v release) String() string { return string(*v.to) }

func (v release) set(text string) (err error) {
	if *v.to, err = wire.ParseVersion(text); err != nil {
		return mustBe(`a release such as 3.8.4, or 3.8, 3.9 or "3.10", which needs its quotes in YAML and Python`)
	}
	return nil
}

// NoteUnknownRelease returns the note for a later patch release than the servers can behave like, or nothing.
func NoteUnknownRelease(text string) []history.Warning {
	message := wire.DescribeUnknown(text)
	if message == "" {
		return nil
	}
	return []history.Warning{{
		Kind: warnings.TestDiffers, Subject: "ZooKeeper " + text, Message: message,
		Remedy: "read what that release has changed, or test on Apache's servers",
	}}
}
