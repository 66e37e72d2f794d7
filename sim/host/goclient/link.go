package goclient

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

// standardOutput is kept, because a test may replace os.Stdout.
var standardOutput = os.Stdout

// Link is a client's end of its streams. Any goroutine may use it.
type Link struct {
	// BeforeRequest, if set, is called before each request of the program is written.
	BeforeRequest func()

	out    io.Writer
	orders chan Order

	environment atomic.Pointer[[]string] // the variables that the simulator knows

	mu     sync.Mutex // guards the rest, and keeps the questions in the order of their lines
	writer lines.Writer
	// Each kind of question is answered in order.
	counters []chan string
	times    []chan time.Duration
}

// Open returns the link of this process.
func Open() *Link { return newLink(standardInput(), standardOutput) }

func newLink(in io.Reader, out io.Writer) *Link {
	const unanswered = 16 // more than the simulator ever sends before a client has dealt with one
	l := &Link{out: out, orders: make(chan Order, unanswered)}
	known := os.Environ()
	l.environment.Store(&known)
	go l.read(bufio.NewReader(in))
	return l
}

// Orders has those that answer no question.
func (l *Link) Orders() <-chan Order { return l.orders }

func (l *Link) read(in *bufio.Reader) {
	for {
		line, err := in.ReadString('\n')
		if err != nil { // the simulator never closes it
			panic(fmt.Sprintf("zootest: %s is set, and the simulator's orders cannot be read: %v", Env, err))
		}
		switch o, isOrder := parseOrder(line); {
		case !isOrder:
			oldest(l, &l.counters) <- strings.TrimSpace(line)
		case o.Elapsed != nil:
			oldest(l, &l.times) <- *o.Elapsed
		default:
			l.orders <- o
		}
	}
}

// oldest removes a question. Without one, the answer is dropped: the program has printed a declaration by itself.
func oldest[T any](l *Link, questions *[]chan T) chan T {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(*questions) == 0 {
		return make(chan T, 1)
	}
	first := (*questions)[0]
	*questions = (*questions)[1:]
	return first
}

// ask writes a line, and waits for its answer.
func ask[T any](l *Link, questions *[]chan T, line string) T {
	answer := make(chan T, 1)
	l.mu.Lock()
	*questions = append(*questions, answer)
	l.write(line)
	l.mu.Unlock()
	return <-answer
}

// write must not fail silently, because the run would pass without the declaration.
// It first names the variables that are new, because the line may have one that is a password.
func (l *Link) write(line string) {
	if set := secret.SetSince(*l.environment.Load()); len(set) > 0 {
		known := os.Environ()
		l.environment.Store(&known)
		line = Message{Variables: set}.line() + "\n" + line
	}
	if _, err := io.WriteString(l.out, line+"\n"); err != nil {
		panic("zootest: a client that is a process needs its standard output: " + err.Error())
	}
}

// Tell sends a message.
func (l *Link) Tell(m Message) { l.write(m.line()) }

// Refuse ends the run, because the program calls something that needs the memory of other clients. It does not return.
func (l *Link) Refuse(call, remedy string) {
	l.Tell(Message{Refused: &history.SetupError{Kind: CannotCross, Cause: "is a process of its own, and calls " + call, Notes: []string{remedy}}})
	select {}
}

// Elapsed returns the time of the run, which the clocks of the process need not show.
func (l *Link) Elapsed() time.Duration { return ask(l, &l.times, Message{AsksTime: true}.line()) }

// Print writes a line of output.
func (l *Link) Print(line string) {
	if lines.MayDeclare(line) {
		line, _ = new(lines.Writer).Line(record.Output{Line: line})
	}
	l.write(line)
}

// Do declares a request that has no answer, or prints a line of output.
func (l *Link) Do(q record.Request) {
	if output, isOutput := q.(record.Output); isOutput {
		l.Print(output.Line)
		return
	}
	l.write(l.lineOf(q))
}

func (l *Link) lineOf(q record.Request) string {
	if l.BeforeRequest != nil {
		l.BeforeRequest()
	}
	l.mu.Lock()
	line, ok := l.writer.Line(q)
	l.mu.Unlock()
	if !ok {
		l.Refuse("p.Report, p.ReportNode or p.ReportDeleted, which are for services in Go", "leave that out: ZooKeeper's servers report their own nodes")
	}
	return line
}

// Perform returns the completed task of a step. It waits only for the answer of a counter.
func (l *Link) Perform(s record.Step) *record.Task {
	t := &record.Task{Step: s, Outcome: record.Completed}
	line := l.lineOf(t)
	access, hasAnswer := s.(record.Access)
	if !hasAnswer {
		l.write(line)
		return t
	}
	switch answer := ask(l, &l.counters, line); {
	case answer == "stale":
		t.Outcome = record.StaleToken
	case !access.Write:
		t.Value, _ = strconv.ParseInt(answer, 10, 64) // the simulator has formatted it
	}
	return t
}
