package zootest

import (
	"log"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/scenarios"
)

// keepsNotes is correct if each client has a file of its own, which survives its restarts and no run.
func keepsNotes(t *testing.T) {
	Hunt(t, World{Servers: 1, Clients: 2}, func(p *Process) {
		own, err := os.ReadFile("notes")
		if p.Life() == 1 {
			assert.ErrorIs(t, err, os.ErrNotExist)
		} else {
			assert.Equal(t, p.Name(), string(own))
		}
		assert.NoError(t, os.WriteFile("notes", []byte(p.Name()), 0o666))
		readRoot(p)
	})
}

// exitsInANewSession exits with its words when it has read in a session that is not its first.
func exitsInANewSession(words string) func(*testing.T) {
	return func(t *testing.T) {
		Hunt(t, World{Clients: 1}, func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				for first := int64(0); p.Running(); time.Sleep(200 * time.Millisecond) {
					switch _, _, err := conn.Exists("/"); {
					case err != nil:
					case first == 0:
						first = conn.SessionID()
					case first != conn.SessionID():
						log.Print("send loop terminated") // this reaches the history after the words do
						log.Fatal(words)
					}
				}
			})
		})
	}
}

func init() {
	victims = append(victims, []testing.InternalTest{
		{Name: "KeepsNotes", F: keepsNotes},
		{Name: "ExitsAtALoss", F: exitsInANewSession("my session has expired")},
		{Name: "ExitsAtCorruption", F: exitsInANewSession("the ledger is corrupt")},
		{Name: "PanicsOverAStaleView", F: func(t *testing.T) {
			Hunt(t, small, func(p *Process) {
				withSession(p, func(conn *zk.Conn) {
					if data, _, err := conn.Get("/config"); err == nil {
						p.View("/config", data)
					}
					<-p.Context().Done()
					panic("at shutdown")
				})
			}, Writes("/config"))
		}},
	}...)
}

func TestEachClientHasFilesOfItsOwn(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	withStrongSeeds(t, dir, "KeepsNotes", true)
	require.NoFileExists(t, filepath.Join(dir, "notes"))
}

func TestAnExitIsJudgedByItsReason(t *testing.T) {
	t.Parallel()
	require.Contains(t, withStrongSeeds(t, t.TempDir(), "ExitsAtALoss", true), "restarted")
	require.Regexp(t, `process-crash \[bug\].*the ledger is corrupt`, withStrongSeeds(t, t.TempDir(), "ExitsAtCorruption", false))
}

func TestAPanicAtShutdownHidesNoStaleView(t *testing.T) {
	t.Parallel()
	output := withStrongSeeds(t, t.TempDir(), "PanicsOverAStaleView", false, "-zoobreak.seeds=1..1")
	require.Contains(t, output, "rule guest-panic")
	require.Contains(t, output, "rule view-converges")
}

func TestTheWriterCreatesParentsWithoutData(t *testing.T) {
	for version, want := range map[int]string{14: "0", engine.Latest: ""} {
		parent := []byte("unread")
		s := scenario("parents", small.orDefault(), func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				time.Sleep(time.Second)
				parent, _, _ = conn.Get("/app")
			})
		})
		Writes("/app/config")(&goTest{t: t, scenario: s})
		plan := s.Draw(1)
		plan.Engine, plan.Faults = version, nil
		scenarios.Run(s, plan, scenarios.Options{})
		require.Equal(t, want, string(parent), "engine %d", version)
	}
}
