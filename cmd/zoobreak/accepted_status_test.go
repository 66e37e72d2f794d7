package main_test

import (
	"fmt"
	"os"
	"os/exec"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// It answers writes with 202. Its first argument says whether it drops some, and a second one makes some replies 201.
const acceptingServer = `import http.server, sys
values = []
class Handler(http.server.BaseHTTPRequestHandler):
    def reply(self, status, text):
        self.send_response(status)
        self.send_header("Content-Length", len(text))
        self.end_headers()
        self.wfile.write(text.encode())
    def do_GET(self):
        self.reply(200, "\n".join(values))
    def do_PUT(self):
        first, kept = not values, sys.argv[1] == "keeps" or int(self.path[1:]) % 2
        if kept:
            values.append(self.path[1:])
        created = len(sys.argv) > 2 and (first if sys.argv[1] == "keeps" else kept)
        self.reply(201 if created else 202, "")
http.server.HTTPServer(("", 8080), Handler).serve_forever()
`

const acceptingScenario = `duration: 2s
faults: {max: 0}
roles: [{name: web, server: true, command: python3 web.py %s}]
workload:
  kind: set
  http:
    add: {method: PUT, url: "http://$HOST:8080/$VALUE"%s}
    read: GET http://$HOST:8080/
%s
`

func TestAServerThatAnswersWith202(t *testing.T) {
	slowtest.EndToEnd(t)
	if _, err := exec.LookPath("/usr/bin/python3"); err != nil {
		t.Skip(err)
	}
	if !netns.Enter(t) {
		return
	}
	const accepted = "# the loss is accepted"
	for _, c := range []struct {
		server, fields, more, says string
		code                       int
	}{
		{"keeps", "", "", "1 seed passed", 0},
		{"drops", "", "", "its add was answered with 202", 64},
		{"drops", ", success: 202", "", "rule SET-lost", 1},
		{"drops", "", "expects: SET-lost", "rule SET-lost", 0},
		{"drops", "", accepted, "no verdict: the data is wrong", 2},
		{"keeps mixed", "", "", "1 seed passed", 0},
		{"drops mixed", "", "", "no verdict: calls that were answered with 202", 2},
		{"drops mixed", "", "expects: SET-lost", "rule SET-lost", 0},
	} {
		file := fmt.Sprintf(acceptingScenario, c.server, c.fields, c.more)
		dir, zoobreak := programsIn(t, map[string]string{"web.py": acceptingServer, "web.yaml": file})
		if c.more == accepted {
			list := fstest.MapFS{"testdata/zoobreak/accepted.json": {Data: []byte(`[{"rule": "SET-lost", "reason": "it is known"}]`)}}
			assert.NoError(t, os.CopyFS(dir, list))
		}
		r := zoobreak("hunt", "web.yaml", "--seeds", "1..1", "--shrink", "0")
		assert.Equal(t, c.code, r.code, c)
		assert.Contains(t, r.out+r.err, c.says)
	}
}
