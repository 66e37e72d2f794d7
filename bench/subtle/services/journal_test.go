package services

import (
	"fmt"
	"path"
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

func TestJournal(t *testing.T) {
	hunt(t, Journal,
		zootest.Always("a seal counts all entries", sealsCountAllEntries),
		zootest.Always("a number is used once", numbersAreUsedOnce),
		zootest.Always("only indexed entries are trimmed", onlyIndexedEntriesAreTrimmed),
		zootest.Always("a record is indexed once", recordsAreIndexedOnce),
		empties("all segments are trimmed", "/segments"))
}

func sealsCountAllEntries(t *zootest.Tree) error {
	for _, n := range t.Children("/segments") {
		if state, has := decode[segment](n.Data()), len(t.Children(n.Path())); state.Sealed && int(state.Entries) != has {
			return fmt.Errorf("%s is sealed at %d entries, and has %d", n.Path(), state.Entries, has)
		}
	}
	return nil
}

func numbersAreUsedOnce(t *zootest.Tree) error {
	if head := t.Get("/head"); head.Exists() && head.Data() != fmt.Sprint(head.Stat().Version) {
		return fmt.Errorf("%d segments were opened, and the next number is %s", head.Stat().Version, head.Data())
	}
	return nil
}

func onlyIndexedEntriesAreTrimmed(t *zootest.Tree) error {
	for before, after := range t.Changes("/segments/*/*") {
		indexed := "/index/" + path.Base(path.Dir(before.Path())) + "-" + before.Name()
		if !after.Exists() && t.Get(indexed).Data() != before.Data() {
			return fmt.Errorf("the record %s is lost", before.Data())
		}
	}
	return nil
}

func recordsAreIndexedOnce(t *zootest.Tree) error {
	seen := map[string]bool{}
	for _, n := range t.Children("/index") {
		if seen[n.Data()] {
			return fmt.Errorf("the record %s is there twice", n.Data())
		}
		seen[n.Data()] = true
	}
	return nil
}
