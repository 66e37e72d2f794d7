package main_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// The second process listens after 4 s, and is healthy 3 s later.
const slowWebServer = `import http.server, os, time
time.sleep(2 * int(os.environ["ZOOBREAK_INSTANCE"]))
healthy = time.time() + 3
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        known = self.path == "/health?full=1" and self.headers["Authorization"] == "Basic YTpi"
        self.send_response(404 if not known else 503 if time.time() < healthy else 204)
        self.end_headers()
http.server.HTTPServer(("", 8080), Handler).serve_forever()
`

func TestReadyAsAPortOrAURL(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if _, err := exec.LookPath("/usr/bin/python3"); err != nil {
		t.Skip(err)
	}
	if !netns.Enter(t) {
		return
	}
	const web = "duration: 1s\nready_timeout: 12s\nroles:\n  - name: web\n    server: true\n    count: 2\n    command: python3 web.py\n"
	for rest, want := range map[string]string{
		"    ready: 8080":  `the system was ready at [45]\.`,
		"ready: web1:8080": `the system was ready at 2\.`,
		"    ready: http://a:b@localhost:8080/health?full=1": `the system was ready at [78]\.`,
		"ready: http://web:8080/other":                       "set-up error: .* http://web1:8080/other answers with status 404",
		"    ready: 8081":                                    "set-up error: .* port 8081 of web1 refuses connections",
	} {
		_, zoobreak := programsIn(t, map[string]string{"web.py": slowWebServer, "web.yaml": web + rest})
		r := zoobreak("run", "--no-faults", "web.yaml")
		assert.Regexp(t, want, r.out+r.err, rest)
	}
}

// The migration appends a line each time that it runs, and the others fail unless they find exactly one.
const migratedSystem = `roles:
  - {name: db, server: true, command: sleep 9999}
  - name: migrate
    once: true
    depends_on: [db]
    env: {SCHEMA: v1}
    volumes: [/shared]
    files: {step: "#!/bin/sh\nsleep 3; echo $SCHEMA >>/shared/schema"}
    command: /simdisk/step
  - &user
    name: web
    server: true
    depends_on: [migrate]
    volumes: [/shared]
    command: |
      while [ "$(cat /shared/schema)" = v1 ]; do sleep 1; done
      echo "zoobreak: fail the schema is missing or repeated"
  - {<<: *user, name: client, server: false}
probe: "true"
with: [kills]
faults: {kinds: [powerloss]}
`

func TestARoleWaitsForAnotherToFinish(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{
		"once.yaml":    migratedSystem,
		"without.yaml": strings.Replace(migratedSystem, "once: true", "once: false", 1),
		"fails.yaml":   strings.Replace(migratedSystem, "sleep 3;", "echo no table; exit 3;", 1),
	})
	r := zoobreak("run", "--seed", "1", "once.yaml")
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Regexp(t, `powerloss.*fired [1-9]`, r.out)

	r = zoobreak("run", "--no-faults", "without.yaml")
	assert.Contains(t, r.out, "the schema is missing")
	assert.Contains(t, r.err, "give migrate once: true")

	r = zoobreak("run", "--seed", "1", "fails.yaml")
	assert.Equal(t, 64, r.code, r.out+r.err)
	assert.Contains(t, r.err, "the role migrate, which runs once, ends with exit code 3\n  | no table")
}
