package zootest_test

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/page"
	"github.com/zoobreak/zoobreak/reports/plots"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/zootest"
)

// runWithSites runs two clients, with only the given faults.
func runWithSites(sites bool, program func(*zootest.Process, *zk.Conn), faults ...fault.Clause) *outcome.Outcome {
	s := scenarios.Guests("sites", 1, 2, 4*time.Second, 2*time.Second, func(p *zootest.Process, _ []workloads.Op) {
		conn, _, _ := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		defer conn.Close()
		conn.Create("/box", nil, 0, zk.WorldACL(zk.PermAll))
		program(p, conn)
	}).WithoutFaults()
	o := scenarios.Options{History: true}
	o.Guest.CallSites = sites
	plan := s.Draw(1)
	plan.Faults = append(plan.Faults, faults...)
	out, _ := scenarios.Run(s, plan, o)
	return out
}

func briefOf(t *testing.T, out *outcome.Outcome) (reports.Finding, string) {
	require.NotEmpty(t, out.Findings(), out.Reason)
	f := reports.Finding{Outcome: out, Record: reports.Record{Finding: out.Findings()[0]}}
	var text strings.Builder
	require.NoError(t, reports.Brief(&text, f))
	t.Log(text.String())
	return f, text.String()
}

func listThenWatch(p *zootest.Process, conn *zk.Conn) {
	conn.Children("/box")
	time.Sleep(time.Second)
	_, _, changed, _ := conn.ChildrenW("/box")
	select { // the lost wake-up
	case <-changed:
	case <-p.Context().Done():
	}
}

func postLetter(p *zootest.Process, conn *zk.Conn) {
	if p.Index() == 1 {
		listThenWatch(p, conn)
		return
	}
	time.Sleep(500 * time.Millisecond)
	p.Enqueuing("box", "letter")
	conn.Multi(&zk.CheckVersionRequest{Path: "/box"}, &zk.CreateRequest{Path: "/box/letter", Acl: zk.WorldACL(zk.PermAll)})
	p.Enqueued("box", "letter")
}

func TestALostWakeUpNamesItsLines(t *testing.T) {
	out := runWithSites(true, postLetter)
	f, text := briefOf(t, out)
	require.Regexp(t, `(?s)client A sends getChildren2 /box: \[\] +sites_test.go:\d+ listThenWatch < sites_test.go:\d+\n`+
		`.*client B sends multi \[check /box if version 0; create /box/letter\]: ok +sites_test.go:\d+ postLetter`+
		`.*client B has put "letter" into box +sites_test.go:\d+ postLetter`+
		`.*client A sends getChildren2 /box with a watch: \[letter\] +sites_test.go:\d+ listThenWatch`+
		`.* 1\.\d+s  client A sleeps from here on, in select +sites_test.go:\d+ listThenWatch`, text)
	require.NotContains(t, text, "still not processed", "the heading says that")
	require.NotContains(t, text, "the simulator")

	file, line := f.Line()
	require.Equal(t, "zootest/sites_test.go", file)
	var html strings.Builder
	require.NoError(t, page.Write(&html, f))
	require.Regexp(t, fmt.Sprintf(`class="here"> *%d +select { // the lost wake-up`, line), html.String())
	require.Contains(t, html.String(), "<main>\n<section id=\"line\">", "the page begins with that line")

	if guest.Exact {
		require.Equal(t, runWithSites(false, postLetter).Digest, out.Digest)
	}
}

func answerOnce(p *zootest.Process, conn *zk.Conn) {
	conn.Create("/answer", nil, 0, zk.WorldACL(zk.PermAll))
	<-p.Context().Done() // it should have tried again
}

func idleLater(p *zootest.Process, conn *zk.Conn) {
	time.Sleep(time.Second)
	conn.Exists("/box")
	<-p.Context().Done()
}

func TestAStallPointsAtTheGoroutineWhoseRequestWasLost(t *testing.T) {
	lost := fault.Clause{Kind: fault.Reset, Who: fault.It(), On: fault.OnRequest, Request: "create:/answer", Nth: 1}
	out := runWithSites(true, func(p *zootest.Process, conn *zk.Conn) {
		if p.Index() == 1 {
			p.Eventually("answered", false)
			idleLater(p, conn)
			return
		}
		var loops sync.WaitGroup
		for _, loop := range []func(*zootest.Process, *zk.Conn){answerOnce, idleLater} {
			loops.Go(func() { loop(p, conn) })
		}
		loops.Wait()
	}, lost)
	f, text := briefOf(t, out)
	require.Regexp(t, `client B sends create /answer; outcome unknown.* answerOnce`, text)
	source, err := os.ReadFile("sites_test.go")
	require.NoError(t, err)
	_, line := f.Line()
	require.Contains(t, strings.Split(string(source), "\n")[line-1], "it should have tried again")
}

func readLeft(conn *zk.Conn)  { conn.Exists("/readLeft") }
func readRight(conn *zk.Conn) { conn.Exists("/readRight") }
func readAlone(conn *zk.Conn) { conn.Get("/readAlone") }

func readAtOnce(_ *zootest.Process, conn *zk.Conn) {
	var readers sync.WaitGroup
	for _, read := range []func(*zk.Conn){readLeft, readRight, readAlone} {
		readers.Go(func() {
			for i := range 30 {
				read(conn)
				time.Sleep(time.Duration(i%3) * time.Millisecond)
			}
		})
	}
	readers.Wait()
}

func TestNoRequestGetsTheSiteOfAnotherGoroutine(t *testing.T) {
	log := runWithSites(true, readAtOnce).History
	placed := map[string]int{}
	for _, site := range log.Annotations.Sites {
		i := slices.IndexFunc(log.Ops, func(op history.Op) bool { return op.Call == site.Position })
		if function := log.Annotations.Stack(site.Stack)[0].Function; strings.HasPrefix(string(log.Ops[i].Path), "/read") {
			require.EqualValues(t, "/"+function, log.Ops[i].Path)
			placed[function]++
		}
	}
	t.Log(placed)
	require.Equal(t, 60, placed["readAlone"])
	require.Positive(t, placed["readLeft"])
}

// dropJobs acknowledges each job, and forgets it.
func dropJobs(p *zootest.Process, protocols *http.Protocols) {
	server := http.Server{Protocols: protocols, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", r.Header.Get("Content-Type"))
		io.Copy(w, r.Body)
	})}
	l, _ := p.Listen("tcp", ":80")
	go server.Serve(l)
	<-p.Context().Done()
	server.Close()
}

func submitJob(p *zootest.Process, protocols *http.Protocols, contentType, body string) {
	client := http.Client{Transport: &http.Transport{DialContext: p.DialContext, Protocols: protocols}}
	defer client.CloseIdleConnections()
	time.Sleep(time.Second)
	p.Enqueuing("jobs", "job-7")
	if r, err := client.Post("http://"+p.Hosts()[0]+"/jobs.Queue/Put", contentType, strings.NewReader(body)); err == nil {
		io.Copy(io.Discard, r.Body)
		r.Body.Close()
		p.Enqueued("jobs", "job-7")
	}
}

func TestCallsBetweenProgramsAreSteps(t *testing.T) {
	for _, c := range []struct{ contentType, body, want string }{
		{"text/plain", "job-7", "POST /jobs.Queue/Put job-7 => 200 OK job-7"},
		{"application/grpc", "\x00\x00\x00\x00\x09\x0a\x05job-7\x10\x03", `gRPC /jobs.Queue/Put {1:"job-7" 2:3} => OK {1:"job-7" 2:3}`},
	} {
		var protocols http.Protocols
		protocols.SetHTTP1(c.contentType == "text/plain")
		protocols.SetUnencryptedHTTP2(!protocols.HTTP1())
		f, text := briefOf(t, runWithSites(true, func(p *zootest.Process, conn *zk.Conn) {
			if p.Index() == 1 {
				p.Enqueuing("jobs", "job-1")
				p.Processed("jobs", "job-1")
				dropJobs(p, &protocols)
			} else {
				submitJob(p, &protocols, c.contentType, c.body)
			}
		}))
		require.Regexp(t, "client B -> client A: "+regexp.QuoteMeta(c.want)+` +sites_test.go:\d+ submitJob`, text)
		svg, err := plots.Timeline(f.Outcome, plots.SVG)
		require.NoError(t, err)
		require.Contains(t, string(svg), "call between processes")
	}
}
