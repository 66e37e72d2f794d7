package main_test

import (
	"fmt"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// It answers every write with 202. Its argument says whether it drops some.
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
        if sys.argv[1] == "keeps" or int(self.path[1:]) % 2:
            values.append(self.path[1:])
        self.reply(202, "")
http.server.HTTPServer(("", 8080), Handler).serve_forever()
`

const acceptingScenario = `duration: 2s
roles: [{name: web, server: true, command: python3 web.py %s}]
workload:
  kind: set
  http:
    add: {method: PUT, url: "http://$HOST:8080/$VALUE"%s}
    read: GET http://$HOST:8080/
`

func TestAServerWhoseOnlySuccessIs202(t *testing.T) {
	slowtest.EndToEnd(t)
	if _, err := exec.LookPath("/usr/bin/python3"); err != nil {
		t.Skip(err)
	}
	if !netns.Enter(t) {
		return
	}
	for _, c := range []struct {
		server, fields, says string
		code                 int
	}{
		{"keeps", "", "PASS", 0},
		{"drops", "", "its add was answered with 202", 64},
		{"drops", ", success: 202", "rule SET-lost", 1},
	} {
		_, zoobreak := programsIn(t, map[string]string{"web.py": acceptingServer, "web.yaml": fmt.Sprintf(acceptingScenario, c.server, c.fields)})
		r := zoobreak("run", "--no-faults", "web.yaml")
		assert.Equal(t, c.code, r.code, c)
		assert.Contains(t, r.out+r.err, c.says)
	}
}
