package zootest

import (
	"errors"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/declared"
)

// attempting reads a node once a second, through a library that each process makes for itself.
func attempting(library func(p *Process, read func() error) func() error) func(*Process) {
	return func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			call := library(p, func() error { _, _, err := conn.Exists("/a"); return err })
			for ; p.Running(); time.Sleep(time.Second) {
				p.Attempt("read", call)
			}
		})
	}
}

func TestAFaultExcusesAFailedCall(t *testing.T) {
	correct := attempting(func(_ *Process, read func() error) func() error { return read })
	out := underIn(t, World{Clients: 1}, correct, "at 2s for 6s cut client 1")
	require.Empty(t, out.Findings())
	require.Len(t, out.Warnings, 0)
	require.Equal(t, "during-fault", out.Ledger[0].Excuse.Name)
	require.Regexp(t, `^Saw \d\d calls of which \d\d succeeded`, declared.Counts(out.Recipes))
}

func TestALibraryThatNeverWorksAgainIsFound(t *testing.T) {
	keepsError := attempting(func(_ *Process, read func() error) func() error {
		var err error
		return func() error {
			if err == nil {
				err = read()
			}
			return err
		}
	})
	require.Empty(t, underIn(t, World{Clients: 1}, keepsError).Findings())
	out := underIn(t, World{Clients: 1}, keepsError, "at 2s for 6s cut client 1")
	require.Equal(t, []string{"attempt"}, rulesBroken(out))
	require.Contains(t, out.Findings()[0].Detail, "it had reached its service again")
}

func TestWhichFaultsExplainOneFailedCall(t *testing.T) {
	busy := errors.New("the lock is busy")
	for name, c := range map[string]struct {
		err    error
		faults []string
		found  bool
	}{
		"no fault":                            {busy, nil, true},
		"a later fault":                       {busy, []string{"at 7s for 2s cut client 1"}, true},
		"a fault of a peer":                   {busy, []string{"at 2s for 6s cut client 2"}, false},
		"a peer cannot end another's session": {zk.ErrSessionExpired, []string{"at 2s for 6s cut client 2"}, true},
	} {
		failsOnce := attempting(func(p *Process, read func() error) func() error {
			return func() error {
				if p.Index() == 1 && p.Elapsed().Truncate(time.Second) == 4*time.Second {
					return c.err
				}
				return read()
			}
		})
		require.Equal(t, c.found, len(underIn(t, World{Clients: 2}, failsOnce, c.faults...).Findings()) > 0, name)
	}
}
