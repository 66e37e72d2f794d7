package drill

import (
	"context"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// This file has the methods of client.Client that recipes use, with injections.

func (s *scope) Create(ctx context.Context, path client.Path, data []byte, mode client.Mode, with ...client.CreateOption) (made client.Path, stat client.Stat, err error) {
	if mode != client.Container && strings.HasPrefix(string(s.in.dir), string(path)+"/") {
		s.in.p.Expect("the directories above a recipe are containers, which are removed when empty", false, mode.String()+" for "+string(path))
	}
	r := request{"create", path, true}
	err = r.send(ctx, s.fate(ctx, r), func() (err error) {
		made, stat, err = s.Client.Create(ctx, path, data, mode, with...)
		return err
	})
	if err != nil {
		return "", client.Stat{}, err
	}
	return made, stat, nil
}

func (s *scope) Delete(ctx context.Context, path client.Path, version int32) error {
	r := request{"delete", path, true}
	return r.send(ctx, s.fate(ctx, r), func() error { return s.Client.Delete(ctx, path, version) })
}

func (s *scope) Set(ctx context.Context, path client.Path, data []byte, version int32) (stat client.Stat, err error) {
	r := request{"set", path, true}
	err = r.send(ctx, s.fate(ctx, r), func() (err error) {
		stat, err = s.Client.Set(ctx, path, data, version)
		return err
	})
	if err != nil {
		return client.Stat{}, err
	}
	return stat, nil
}

func (s *scope) Multi(ctx context.Context, ops ...client.Op) (results []client.Result, err error) {
	i := s.part(ops)
	r := request{"multi", ops[i].Path, true}
	kind := s.fate(ctx, r)
	if kind == workloads.Refuse {
		callOf(ctx).refuse(r)
		return nil, &client.MultiError{Index: i, Op: ops[i], Code: wire.NoAuth, Of: len(ops)}
	}
	err = r.send(ctx, kind, func() (err error) {
		results, err = s.Client.Multi(ctx, ops...)
		return err
	})
	if err != nil {
		return nil, err
	}
	return results, nil
}

// MultiRead is refused in one of its results, and only if it has no other error to report.
func (s *scope) MultiRead(ctx context.Context, ops ...client.Op) ([]client.Result, error) {
	i := s.part(ops)
	r := request{"multiread", ops[i].Path, false}
	kind := s.fate(ctx, r)
	if kind != "" && kind != workloads.Refuse {
		return nil, r.fail(ctx, kind)
	}
	results, err := s.Client.MultiRead(ctx, ops...)
	if kind != "" && err == nil && ctx.Err() == nil && !slices.ContainsFunc(results, func(r client.Result) bool { return r.Err != nil }) {
		results[i] = client.Result{Err: r.fail(ctx, kind)}
	}
	return results, err
}

// part chooses the operation of a multi that a refusal would apply to.
func (s *scope) part(ops []client.Op) int { return int(uint64(s.in.p.Now()) / 1000 % uint64(len(ops))) }

func (s *scope) Get(ctx context.Context, path client.Path) ([]byte, client.Stat, error) {
	if err := s.read(ctx, "get", path); err != nil {
		return nil, client.Stat{}, err
	}
	return s.Client.Get(ctx, path)
}

func (s *scope) GetW(ctx context.Context, path client.Path) ([]byte, client.Stat, client.Watch, error) {
	if err := s.read(ctx, "getw", path); err != nil {
		return nil, client.Stat{}, nil, err
	}
	return s.Client.GetW(ctx, path)
}

func (s *scope) Exists(ctx context.Context, path client.Path) (client.Stat, bool, error) {
	if err := s.read(ctx, "exists", path); err != nil {
		return client.Stat{}, false, err
	}
	return s.Client.Exists(ctx, path)
}

func (s *scope) ExistsW(ctx context.Context, path client.Path) (client.Stat, bool, client.Watch, error) {
	if err := s.read(ctx, "existsw", path); err != nil {
		return client.Stat{}, false, nil, err
	}
	return s.Client.ExistsW(ctx, path)
}

func (s *scope) Children(ctx context.Context, path client.Path) ([]string, client.Stat, error) {
	if err := s.read(ctx, "children", path); err != nil {
		return nil, client.Stat{}, err
	}
	return s.Client.Children(ctx, path)
}

func (s *scope) ChildrenW(ctx context.Context, path client.Path) ([]string, client.Stat, client.Watch, error) {
	if err := s.read(ctx, "childrenw", path); err != nil {
		return nil, client.Stat{}, nil, err
	}
	return s.Client.ChildrenW(ctx, path)
}

func (s *scope) Sync(ctx context.Context, path client.Path) error {
	if err := s.read(ctx, "sync", path); err != nil {
		return err
	}
	return s.Client.Sync(ctx, path)
}

func (s *scope) AddWatch(ctx context.Context, path client.Path, mode client.WatchMode) (client.Watch, error) {
	if err := s.read(ctx, "addwatch", path); err != nil {
		return nil, err
	}
	return s.Client.AddWatch(ctx, path, mode)
}
