package main_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

func TestANewCertificateNeedsADate(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	if _, err := exec.LookPath("openssl"); err != nil {
		t.Skip(err)
	}
	public, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	made := time.Date(2031, 5, 6, 9, 0, 0, 0, time.UTC)
	template := &x509.Certificate{Subject: pkix.Name{CommonName: "app"}, NotBefore: made, NotAfter: made.AddDate(0, 1, 0)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	require.NoError(t, err)
	const system = "probe: 'true'\nroles: [{name: app, server: true, command: openssl verify -trusted c.pem c.pem && sleep 1000}]\n"
	_, zoobreak := programsIn(t, map[string]string{
		"c.pem":     string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})),
		"dies.yaml": system, "goes-on.yaml": strings.Replace(system, "&&", ";", 1), "dated.yaml": system + "date: 2031-05-07",
	})
	for file, code := range map[string]int{"dies.yaml": 64, "goes-on.yaml": 0, "dated.yaml": 0} {
		r := zoobreak("run", "--no-faults", file)
		assert.Equal(t, code, r.code, r.err+r.out)
		assert.Equal(t, file != "dated.yaml", strings.Contains(r.err+r.out, "the setting date"), r.err+r.out)
	}
}

func busyBox(t *testing.T, others ...string) ti.Layer {
	layer := ti.Programs(t, append(others, "busybox")...)
	for _, applet := range strings.Fields("sh sleep cat stat id nslookup httpd ps") {
		layer = append(layer, ti.Symlink("/bin/"+applet, "busybox"))
	}
	return layer
}

const dockerHabits = `services:
  web:
    image: box
    command: httpd -f
    expose: [80]
    healthcheck: {test: 'echo "checked by $$0" > /proc/1/fd/1'}
  app:
    image: box
    init: true
    stop_signal: SIGUSR2
    command: sh /app/main.sh
    volumes: [".:/app"]
    configs: [note, {source: note, target: /private, mode: 0400}]
configs: {note: {content: text}}
`

const dockerHabitsScript = `trap 'echo stopped by USR2; exit 0' USR2
trap 'echo init forwards signals' USR1
kill -USR1 1
echo init has the output > /proc/1/fd/1
ps
echo modes $(stat -c %a /note /private)
cat /app/modules/list
nslookup -type=a web 127.0.0.11 &
sleep 1000 & wait
`

func TestAServiceFindsWhatDockerProvides(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	p := newImageProject(t, map[string]string{
		"compose.yaml": dockerHabits, "main.sh": dockerHabitsScript, "app.yaml": "compose: {file: compose.yaml, clients: [app]}",
	})
	config := ti.Config{Shell: []string{"/bin/bash", "-c"}, Volumes: map[string]struct{}{"/app/modules": {}}}
	p.Tag(t, "box", ti.New(t, config, busyBox(t, "bash"), ti.Layer{ti.File("/app/modules/list", "modules of the image\n")}))
	today := p.expect(0, "run", "--no-faults", "--out=run", "app.yaml")
	plan := contentOf(t, p.dir, "run/app-seed-1/plan.json")
	plan = regexp.MustCompile(`"engine": ?\d+`).ReplaceAllString(plan, `"engine": 7`)
	require.NoError(t, os.WriteFile(p.dir+"/stored.json", []byte(plan), 0o666))
	stored := p.expect(0, "run", "--no-faults", "--plan=stored.json", "app.yaml")
	assert.Contains(t, stored, "modes 644 644")
	for _, want := range []string{
		"checked by /bin/bash", "init forwards signals", "init has the output", "/sbin/docker-init -- sh",
		"modes 444 400", "modules of the image", "Address: 10.0.0.1", "stopped by USR2",
	} {
		assert.Contains(t, today, want)
		assert.NotContains(t, stored, want)
	}
}

func TestASocketOfAnotherContainerIsRefusedByName(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const own = `volumes: {run: {}}
services:
  db:
    image: redis
    command: redis-server --unixsocket /run/db
    volumes: ["run:/run"]
    healthcheck: {test: redis-cli -s /run/db ping}
  app: {image: redis, command: sleep 1, volumes: ["run:/run"], depends_on: [db]}
`
	p := newRedisProject(t, map[string]string{"own.yaml": own, "other.yaml": strings.Replace(own, "sleep 1", "redis-cli -s /run/db ping", 1)})
	const refusal = "/run/db, a unix socket of another simulated host"
	assert.NotContains(t, p.expect(0, "run", "--no-faults", "own.yaml"), refusal)
	assert.Contains(t, p.expect(64, "run", "--no-faults", "other.yaml"), refusal)
}

const entrypointTools = `set -e
echo "gosu: $(gosu app id -u)."
echo "setpriv: $(setpriv --reuid app id -u)."
echo "su: $(su app -c 'id -u')."
echo "runuser: $(runuser -u app -- id -u)."
with-musl
trap 'echo "child of $(cat /proc/$PPID/comm) stops."; exit' TERM
sleep 1000 & wait
`

const muslResolver = `#include <netdb.h>
#include <stdio.h>
int main(void) {
	struct addrinfo *found;
	printf("musl: %d.\n", getaddrinfo("web", 0, 0, &found));
}
`

func TestTheToolsOfEntrypoints(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	p := newImageProject(t, map[string]string{"resolve.c": muslResolver, "tools.yaml": `probe: "true"
roles:
  - {name: web, image: tools, server: true, command: httpd -f}
  - {name: a, image: tools, command: tini -- dash /entry}
  - {name: b, image: tools, command: dumb-init dash /entry}
`})
	if _, err := exec.LookPath("musl-gcc"); err != nil {
		t.Skip(err)
	}
	built, err := exec.Command("musl-gcc", "-o", p.dir+"/with-musl", p.dir+"/resolve.c").CombinedOutput()
	require.NoError(t, err, "%s", built)
	const loader, permit = "/lib/ld-musl-x86_64.so.1", "/lib/x86_64-linux-gnu/security/pam_permit.so"
	if _, err := os.Stat(permit); err != nil {
		t.Skip(err)
	}
	p.Tag(t, "tools", ti.New(t, ti.Config{}, busyBox(t, "dash", "gosu", "setpriv", "su", "runuser", "tini", "dumb-init"), ti.Layer{
		ti.File("/entry", entrypointTools), ti.File("/bin/with-musl", contentOf(t, p.dir, "with-musl")),
		ti.File(loader, contentOf(t, "/", loader)), ti.File(permit, contentOf(t, "/", permit)),
		ti.File("/etc/pam.d/other", "auth required pam_permit.so\naccount required pam_permit.so\nsession required pam_permit.so\n"),
		ti.File("/etc/passwd", "root:x:0:0::/:/bin/sh\napp:x:70:70::/:/bin/sh\n"),
	}))
	out := p.expect(0, "run", "--no-faults", "tools.yaml")
	for _, want := range []string{"gosu: 70.", "setpriv: 70.", " su: 70.", "runuser: 70.", "musl: 0.", "tini stops.", "dumb-init stops."} {
		assert.Contains(t, out, want)
	}
}
