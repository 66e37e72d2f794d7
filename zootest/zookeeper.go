package zootest

import (
	"errors"
	"fmt"
	"testing"

	"github.com/zoobreak/zoobreak/internal/printable"
	"github.com/zoobreak/zoobreak/internal/zkdata"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/wire"
)

// setUpZooKeeper applies the version and the imported data of the world.
func (w World) setUpZooKeeper(t *testing.T, s *scenarios.Scenario) error {
	t.Helper()
	version, err := wire.ParseVersion(w.ZooKeeper)
	if err != nil {
		return fmt.Errorf("World.ZooKeeper: %w", err)
	}
	if version != "" {
		s.UseZooKeeper(version)
	}
	if w.Import == "" {
		if w.ImportLog != "" {
			return errors.New("World.ImportLog is set without World.Import")
		}
		return nil
	}
	data, err := zkdata.Read(w.Import, w.ImportLog)
	if err == nil {
		err = s.StartFrom(data.Nodes)
	}
	if err != nil {
		return fmt.Errorf("World.Import: %w", err)
	}
	for _, warning := range data.Warnings {
		t.Log("zootest: World.Import: " + printable.Line(warning))
	}
	return nil
}
