package member

import (
	"strconv"
	"strings"
	"sync/atomic"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"github.com/zoobreak/zoobreak/zootest"
)

// milestones are the messages of level info that help to explain a failure.
var milestones = map[string]bool{
	"applying snapshot":                true,
	"applied snapshot":                 true,
	"defragmenting":                    true,
	"finished defragmenting directory": true,
	"finished scheduled compaction":    true,
	"resume scheduled compaction":      true,
	"kvstore restored":                 true,
}

// Logger writes warnings, errors and milestones to the history, which adds the virtual time.
func Logger(p *zootest.Process) *zap.Logger {
	encoder := zapcore.NewConsoleEncoder(zapcore.EncoderConfig{
		MessageKey: "message", LevelKey: "level", EncodeLevel: zapcore.LowercaseLevelEncoder,
		EncodeDuration: zapcore.StringDurationEncoder, EncodeTime: zapcore.RFC3339NanoTimeEncoder,
	})
	return zap.New(withMilestones{zapcore.NewCore(encoder, zapcore.AddSync(p.Output()), zapcore.InfoLevel)})
}

type withMilestones struct{ zapcore.Core }

func (c withMilestones) With(fields []zapcore.Field) zapcore.Core {
	return withMilestones{c.Core.With(fields)}
}

func (c withMilestones) Check(e zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if e.Level < zapcore.WarnLevel && !milestones[e.Message] {
		return checked
	}
	return c.Core.Check(e, checked)
}

// noteElections returns a logger that stores the term of each election that the member wins. etcd reports it only in its log.
func noteElections(l *zap.Logger, won *atomic.Uint64) *zap.Logger {
	return zap.New(withElections{l.Core(), won})
}

type withElections struct {
	zapcore.Core
	won *atomic.Uint64
}

func (c withElections) With(fields []zapcore.Field) zapcore.Core {
	return withElections{c.Core.With(fields), c.won}
}

func (c withElections) Check(e zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if _, number, found := strings.Cut(e.Message, " became leader at term "); found {
		if term, err := strconv.ParseUint(number, 10, 64); err == nil {
			c.won.Store(term)
		}
	}
	return c.Core.Check(e, checked)
}
