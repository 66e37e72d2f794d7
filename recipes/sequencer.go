package recipes

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strconv"

	"github.com/zoobreak/zoobreak/client"
)

// ErrExhausted is what a Sequencer returns that has given its last number.
var ErrExhausted = errors.New("recipes: all numbers were given")

// Sequencer gives numbers, each once.
//
//	PATH   the last number that may have been given, in decimal; persistent
//
// Guarantee: no number is given twice, by whomever, and of two calls of which one began when
// the other had returned the later one gives the greater number.
//
// The numbers of sequential nodes are no such thing: they end at 2147483647, go on from
// -2147483648 (B39), and begin again when their directory was removed (B41). These end at
// 9223372036854775807, with an error.
//
// Errors: connection losses it survives. A number of which the answer is lost is burnt, so the
// numbers have gaps.
type Sequencer struct {
	c    client.Client
	path client.Path
}

// NewSequencer returns the sequencer that everybody shares who names the same path.
func NewSequencer(c client.Client, path client.Path) *Sequencer { return &Sequencer{c, path} }

// Next returns a number; the first one is 1.
func (s *Sequencer) Next(ctx context.Context) (int64, error) {
	session := s.c.Session()
	for {
		last, version, err := s.last(ctx, session)
		switch {
		case err != nil:
			return 0, err
		case last == math.MaxInt64:
			return 0, ErrExhausted
		}
		_, err = s.c.Multi(ctx, change(s.path, strconv.AppendInt(nil, last+1, 10), version)...)
		switch {
		case err == nil:
			return last + 1, nil
		case errors.Is(err, client.ErrBadVersion):
			continue // somebody has been faster
		case !client.Retryable(err):
			return 0, err
		}
		if err := rest(ctx, s.c, session); err != nil {
			return 0, err
		}
	}
}

// last returns the last number that was given, and the version that a Set must name.
func (s *Sequencer) last(ctx context.Context, session client.Session) (n int64, version int32, err error) {
	var data []byte
	var stat client.Stat
	err = onNode(ctx, s.c, session, s.path, []byte("0"), func() (err error) {
		data, stat, err = s.c.Get(ctx, s.path)
		return err
	})
	if err != nil {
		return 0, 0, err
	}
	if n, err = strconv.ParseInt(string(data), 10, 64); err != nil {
		err = fmt.Errorf("recipes: %s is no sequencer: %w", s.path, err)
	}
	return n, stat.Version, err
}
