package realrun

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/zkdata"
	"github.com/zoobreak/zoobreak/scenarios/apache"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/wire"
)

// standalone is one server of Apache's, which has all nodes, watches and sessions. No fault reaches it.
type standalone struct {
	run          *run
	dir, address string
	fronts       map[int]*front // the latest incarnations
	sessions     map[wire.SessionID]wire.ConnectResponse
	renewed      time.Time

	observer *apache.Observer
	offset   int64 // in its log, of the next record
	head     wire.Zxid
	polled   time.Time
}

// apacheStart is how long the server may take to serve.
const apacheStart = 2 * time.Minute

func startApache(r *run, x *Replay) (*standalone, error) {
	settings, classPath, err := x.apacheServer()
	if err != nil {
		return nil, err
	}
	address, err := freeAddress()
	if err != nil {
		return nil, err
	}
	a := &standalone{
		run: r, dir: r.reaper.dir, address: address.String(), offset: logHeader,
		fronts: map[int]*front{}, sessions: map[wire.SessionID]wire.ConnectResponse{},
	}
	a.observer = apache.NewObserver(settings, func(server int, f history.Fact) { a.fronts[server].report(f) })
	if err := os.WriteFile(filepath.Join(a.dir, "zoo.cfg"), apacheConfig(settings, address), 0o600); err != nil {
		return nil, err
	}
	args := append(strings.Fields(jvmOptions), "-Dzookeeper.jmx.log4j.disable=true", "-cp", classPath)
	if settings.ContainerCheck > 0 {
		args = append(args, fmt.Sprint("-Dznode.container.checkIntervalMs=", settings.ContainerCheck.Milliseconds()))
	}
	return a, a.start(exec.Command(apachezk.Java(), append(args, "org.apache.zookeeper.server.ZooKeeperServerMain", "./zoo.cfg")...))
}

// apacheConfig keeps all transactions in one log.
func apacheConfig(s apache.Settings, address *net.TCPAddr) []byte {
	b := fmt.Appendf(nil, "dataDir=./apache\nclientPortAddress=%s\nclientPort=%d\ntickTime=%d\nminSessionTimeout=%d\nmaxSessionTimeout=%d\n",
		address.IP, address.Port, s.Tick.Milliseconds(), s.MinSession.Milliseconds(), s.MaxSession.Milliseconds())
	b = append(b, "admin.enableServer=false\nextendedTypesEnabled=true\nmaxClientCnxns=0\n4lw.commands.whitelist=*\n"...)
	b = append(b, "forceSync=no\npreAllocSize=16\nsnapCount=1000000000\n"...)
	if s.SkipACL {
		b = append(b, "skipACL=yes\n"...)
	}
	return b
}

func (a *standalone) start(c *exec.Cmd) error {
	output, err := os.Create(filepath.Join(a.dir, "apache.out"))
	if err != nil {
		return err
	}
	defer output.Close()
	c.Dir, c.Stdout, c.Stderr = a.dir, output, output
	g, err := a.run.reaper.start(c)
	if err != nil {
		return err
	}
	failure := func(what string) error {
		text, _ := os.ReadFile(output.Name()) // the error stands without it
		return fmt.Errorf("the server of Apache ZooKeeper %s; its output ends with:\n%s", what, text[max(0, len(text)-1000):])
	}
	for late := time.After(apacheStart); !a.serves(); {
		select {
		case <-g.exited:
			return failure("does not start")
		case <-late:
			return failure("does not serve")
		case <-a.run.ctx.Done():
			return a.run.ctx.Err()
		case <-time.After(4 * tick):
		}
	}
	go func() {
		<-g.exited
		a.run.post(func() { a.run.fail(failure("has ended")) })
	}()
	return nil
}

func (a *standalone) serves() bool {
	c, err := net.Dial("tcp4", a.address)
	if err != nil {
		return false
	}
	defer c.Close()
	c.SetDeadline(time.Now().Add(time.Second))
	io.WriteString(c, "isro")
	answer, _ := io.ReadAll(c) // after any error it is asked again
	return bytes.HasPrefix(answer, []byte("rw"))
}

// dial returns nil if that fails, which ends the run.
func (a *standalone) dial() *link {
	c, err := net.DialTimeout("tcp4", a.address, longestStart)
	if err != nil {
		a.run.fail(fmt.Errorf("the server of Apache ZooKeeper: %w", err))
		return nil
	}
	return a.run.newLink(c)
}

// logHeader is the size of what precedes the first record.
const logHeader = 16

// readLog records the new transactions. The server logs each before any client hears of it.
func (a *standalone) readLog() {
	a.polled = time.Now()
	file, err := os.Open(filepath.Join(a.dir, "apache", "version-2", "log.1"))
	if err != nil { // the first transaction makes it
		return
	}
	defer file.Close()
	rest, err := io.ReadAll(io.MultiReader(io.NewSectionReader(file, 0, logHeader), io.NewSectionReader(file, a.offset, 1<<40)))
	if err != nil {
		a.run.fail(err)
	}
	all, _ := zkdata.Transactions(rest) // the last may be half written; an unreadable one shows as a reply beyond head
	d := wire.NewDecoder(rest[min(logHeader, len(rest)):])
	for _, x := range all {
		before := len(d.Rest())
		_, _, _ = d.Int64(), d.View(), d.Byte()
		a.offset, a.head = a.offset+int64(before-len(d.Rest())), x.Zxid
		if x.Op == wire.OpCloseSession {
			delete(a.sessions, x.Session)
		}
		a.observer.Logged(a.run.world.Leader(), x)
	}
	for id, f := range a.fronts {
		if len(all) > 0 && f.hasLed && !f.stopped && id != a.run.world.Leader() { // or it would seem to have lost them
			f.catchUp()
		}
	}
}

// resume renews a session, and takes it from its connection. It then sends a last request, if there is one.
func (a *standalone) resume(s wire.ConnectResponse, last []byte) {
	l := a.dial()
	if l == nil {
		return
	}
	l.send(packet((&wire.ConnectRequest{Session: s.Session, Password: s.Password, TimeoutMillis: s.TimeoutMillis}).Encode))
	l.read(func([]byte) {
		if l.send(last); last == nil {
			l.close()
		}
		last = nil
	}, l.close)
}

// ExpireSession implements sim.Expirer. The request has xid 0, as in an expiry.
func (a *standalone) ExpireSession(_ clock.Now, id int64) {
	if s, open := a.sessions[wire.SessionID(id)]; open {
		delete(a.sessions, s.Session)
		a.resume(s, packet((&wire.Request{Op: wire.OpCloseSession}).Encode))
	}
}
