package zootest

import (
	"errors"
	"fmt"
	"testing"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/node/zkdata"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/wire"
)

// setUpZooKeeper applies the servers, their limits, the version and the imported data of the world.
func (w World) setUpZooKeeper(t *testing.T, s *scenarios.Scenario) error {
	t.Helper()
	if err := scenarios.Apply(s, settings.Resolved{Settings: w.settings()}); err != nil {
		return fmt.Errorf("World.MinSession and MaxSession: %w", errors.Unwrap(err))
	}
	if w.Apache {
		return w.setUpApache(s)
	}
	version, err := wire.ParseVersion(w.ZooKeeper)
	if err != nil {
		return fmt.Errorf("World.ZooKeeper: %w", err)
	}
	if version != "" {
		s.UseZooKeeper(version)
		s.Settings.Warnings = append(s.Settings.Warnings, settings.NoteUnknownRelease(w.ZooKeeper)...)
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

func (w World) setUpApache(s *scenarios.Scenario) error {
	if w.ZooKeeper != "" || w.Import != "" || w.ImportLog != "" || w.Moves || w.DataLoss {
		return errors.New("World.Apache excludes ZooKeeper, Import, Moves and DataLoss, which need the built-in servers")
	}
	if err := s.OnApache(); err != nil {
		return fmt.Errorf("World.Apache: %w", err)
	}
	return nil
}
