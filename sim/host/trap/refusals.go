package trap

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Runtimes try calls at every start that they can do without, so a refusal alone excuses no failure. A failure follows
// from a refusal if the program names the error or the call, or dies directly after it.

const (
	// directly is how soon a program dies that gives no reason, if a refusal is the reason.
	directly = 100 * time.Millisecond
	// lastWords is how long before its death a program prints the reason.
	lastWords = time.Second
	// maxRefusals bounds those of an incarnation. A program may try a new file name each time.
	maxRefusals = 64
)

// setUpRing is the first call of a program that tries io_uring.
const setUpRing = "io_uring_setup"

// refusal is a call that failed, or had no effect, where a real machine would have served it.
type refusal struct {
	limit history.Limit
	errno syscall.Errno // 0: the call seemed to succeed
	name  string        // of the call, if all of it is missing
	// routine says that C libraries and runtimes fall back to another call. It is named only if the program complains.
	routine  bool
	process  int    // that made the call
	line     uint64 // how many lines had been printed before it
	survived bool   // the program has since connected or declared something, or the process has ended with 0
}

// refusals are those of one incarnation, the latest last. Each is as at its first time, which shows whether the program can
// do without the call.
type refusals []*refusal

func (all *refusals) add(r refusal) {
	i := slices.IndexFunc(*all, func(o *refusal) bool { return o.limit.Cause == r.limit.Cause })
	switch {
	case i < 0:
		*all = append((*all)[max(0, len(*all)+1-maxRefusals):], &r)
	case (*all)[i].process != r.process && !r.routine: // another program may need what the first could do without
		*all = append(slices.Delete(*all, i, i+1), &r)
	}
}

// survive notes that the program has gone on.
func (all refusals) survive() {
	for _, r := range all {
		r.survived = true
	}
}

// surviveIn notes that a process has ended with 0.
func (all refusals) surviveIn(process int) {
	for _, r := range all {
		r.survived = r.survived || r.process == process
	}
}

// errnoNames are as Node and Java print them.
var errnoNames = map[syscall.Errno]string{
	syscall.ENOSYS: "ENOSYS", syscall.EINVAL: "EINVAL", syscall.EROFS: "EROFS", syscall.EPERM: "EPERM", syscall.EACCES: "EACCES",
	syscall.EAGAIN: "EAGAIN", syscall.ENOMEM: "ENOMEM", syscall.ENOSPC: "ENOSPC", syscall.EBADF: "EBADF", syscall.ENOTTY: "ENOTTY",
	syscall.EOPNOTSUPP: "E(OP)?NOTSUPP?", syscall.ENOPROTOOPT: "ENOPROTOOPT", syscall.ECONNREFUSED: "ECONNREFUSED",
}

func hasWord(text string, words ...string) bool {
	words = slices.DeleteFunc(words, func(w string) bool { return w == "" })
	return len(words) > 0 && regexp.MustCompile(`(?i)\b(`+strings.Join(words, "|")+`)\b`).MatchString(text)
}

// mention says how clearly a text is about the refusal. It is 0 if not at all.
func (r *refusal) mention(text string) int {
	const shortestFamily = len("inotify")
	family := r.name[:max(0, strings.LastIndex(r.name, "_"))] // io_uring, for io_uring_setup
	if len(family) < shortestFamily {
		family = ""
	}
	namesCall := hasWord(text, r.name, family)
	namesError := r.errno != 0 && hasWord(text, r.errno.Error(), errnoNames[r.errno], `(errno|os error)\W{0,3}`+strconv.Itoa(int(r.errno)))
	switch {
	case namesCall && namesError:
		return 4
	case namesCall && (!r.routine || r.name == setUpRing): // a program names statx also in an error of its fallback
		return 3
	case namesError && !r.routine:
		return 2
	case namesError:
		return 1
	}
	return 0
}

// mentioned returns the refusal that its text is most clearly about, or nil.
func (all refusals) mentioned(text func(*refusal) string) (best *refusal) {
	most := 1
	for _, r := range all {
		if m := r.mention(text(r)); m >= most {
			best, most = r, m
		}
	}
	return best
}

// ownMistake matches the exceptions that no system call causes.
var ownMistake = regexp.MustCompile(`(ModuleNotFound|Syntax|Indentation|Name|Reference|NoClassDefFound)Error$|ClassNotFoundException$`)

// causeOf returns the refusal from which a crash or a declared failure follows, or nil.
func (all refusals) causeOf(f history.ProcessFailure, output *tail, now clock.Instant) *refusal {
	reason := f.Message
	if f.Test != nil { // the runner's own complaints, such as of its cache, are not why the test failed
		reason = strings.Join(f.Test.Report, "\n")
	}
	if r := all.mentioned(func(*refusal) string { return reason }); r != nil {
		return r
	}
	if f.Kind != history.Crashed || f.Test != nil || ownMistake.MatchString(f.Exception) {
		return nil
	}
	if r := all.mentioned(func(r *refusal) string { return output.unanswered(r.line, now.Add(-lastWords)) }); r != nil {
		return r
	}
	for _, r := range slices.Backward(all) {
		if !r.routine && !r.survived && now.Sub(r.limit.At) < directly {
			return r
		}
	}
	return nil
}

// open returns the refusals that may be why a running program makes no progress: it has not gone on since, or its last
// lines complain of one.
func (all refusals) open(output *tail) (limits []history.Limit) {
	complaint := all.mentioned(func(r *refusal) string { return output.unanswered(r.line, 0) })
	for _, r := range all {
		if r == complaint || !r.routine && !r.survived {
			limits = append(limits, r.limit)
		}
	}
	return limits
}

// refused records a refusal, and names it in the history unless it is routine.
func (g *Guest) refused(r refusal) {
	r.line = g.output.count
	if g.refusals.add(r); !r.routine && g.config.Limit(r.limit) {
		g.explain("the program " + r.limit.Cause)
	}
}

// blame sets the refusal from which a failure follows, if there is one.
func (g *Guest) blame(f *history.ProcessFailure) {
	if f.Kind != history.Crashed && f.Kind != history.DeclaredFailure {
		return
	}
	if r := g.refusals.causeOf(*f, &g.output, g.kernel.Now()); r != nil {
		if f.Refusal = &r.limit; !slices.ContainsFunc(g.fatal, r.limit.Same) {
			g.fatal = append(g.fatal, r.limit)
		}
	}
}

// Needed returns the refused calls that the program has not been seen to do without.
func (g *Guest) Needed() []history.Limit {
	if g.Alive() {
		return slices.Concat(g.fatal, g.refusals.open(&g.output), g.stalledBy)
	}
	return slices.Concat(g.fatal, g.stalledBy)
}

// noteStall keeps the refusals that are open, before the program is told to stop or prints its stacks.
func (g *Guest) noteStall() { g.stalledBy = append(g.stalledBy, g.refusals.open(&g.output)...) }
