package compose

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

// load reads compose.yaml among the files. Every image exists, unless it would have to be built.
func load(t *testing.T, files map[string]string, o Options) (*Project, error) {
	dir := filepath.Join(t.TempDir(), "shop")
	require.NoError(t, os.Mkdir(dir, 0o755))
	for name, content := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644))
	}
	o.Files = []string{filepath.Join(dir, "compose.yaml")}
	o.Open = func(name, _ string, local bool) (*container.Image, error) {
		if local {
			return nil, errors.New("there is no " + name)
		}
		return &container.Image{Name: name, Digest: name, Dir: dir, Entrypoint: []string{"docker-entrypoint.sh"}, Cmd: []string{"serve"}, Env: []string{"A=image"}}, nil
	}
	return Load(o)
}

func services(text string) map[string]string {
	return map[string]string{"compose.yaml": "services: {" + text + "}\nvolumes: {data: {}}\nnetworks: {back: {}}"}
}

func TestGroups(t *testing.T) {
	const chain = "n1: {image: a, depends_on: [n2]}, n2: {image: a}"
	for _, c := range []struct {
		services, want string
		Options
	}{
		{services: "zoo10: {image: a}, zoo2: {image: a, command: serve --id 2}, zoo1: {image: a, command: --id 1}, db: {image: b}", want: "db[db] zoo[zoo1 zoo2 zoo10]"},
		{services: "web: {image: a, command: python3 web.py, scale: 2}, Job_1: {image: a, command: python3 job.py}", want: "job[Job_1] web[web-1 web-2]"},
		{services: "r1: {image: a, command: db start}, r2: {image: a, command: db start}, init: {image: a, command: db init}", want: "init[init] r[r1 r2]"},
		{services: "p1: {image: a}, p2: {image: a, command: -c fsync=on}", want: "p[p1 p2]"},
		{services: "r: {image: a}, s: {image: a, command: serve /s.conf --sentinel}", want: "r[r] s[s]"},
		{services: "n-a: {image: a, command: db n-a}, n-b: {image: a, command: db n-b}", want: "n[n-a n-b]"},
		{services: "web: {image: a, command: app web}, job: {image: a, command: app job}", want: "job[job] web[web]"},
		{services: "w: {image: a, command: wait-for db -- uv run web}, j: {image: a, command: wait-for db -- uv run job}", want: "j[j] w[w]"},
		{services: `d: {image: a, command: [sh, -c, "set -e\ndb"]}, i: {image: a, command: [sh, -c, "set -e\ninit"]}`, want: "d[d] i[i]"},
		{services: "d: {image: a, entrypoint: /db-entrypoint.sh}, r: {image: a, entrypoint: /router-entrypoint.sh}", want: "d[d] r[r]"},
		{services: chain, want: "n[n1] n-b[n2]"},
		{services: chain, Options: Options{Groups: map[string][]string{"node": {"n1", "n2"}}}, want: "node[n2 n1]"},
		{services: chain, Options: Options{Without: []string{"n2"}, Taken: []string{"n"}}, want: "n-b[n1]"},
		{services: "a1: {image: a, depends_on: [b1]}, a2: {image: a}, b1: {image: b}, b2: {image: b, depends_on: [a2]}", want: "a[a1 a2] b[b1] b-b[b2]"},
		{services: "a: {image: a}, b: {image: a}, c: {image: a, profiles: [debug]}", Options: Options{Clients: []string{"b"}}, want: "a[a] b[b]"},
	} {
		p, err := load(t, services(c.services), c.Options)
		require.NoError(t, err, c.services)
		var groups []string
		for _, g := range p.Groups {
			var names []string
			for _, c := range g.Containers() {
				names = append(names, c.Name)
			}
			groups = append(groups, fmt.Sprint(g.Name, names))
		}
		assert.Equal(t, c.want, strings.Join(groups, " "), c.services)
	}
}

func TestAKeyThatWouldChangeTheResultIsNamed(t *testing.T) {
	for text, want := range map[string]string{
		"a: {image: a, network_mode: host}":                          `services.a.network_mode: "host" is not simulated`,
		"a: {build: .}":                                              "services.a.build: zoobreak builds no image, so run docker compose build first (there is no shop-a)",
		"a: {image: a, pid: host}":                                   "services.a.pid: ",
		"a: {image: a, credential_spec: {file: x}}":                  "services.a.credential_spec: it is not simulated",
		"a: {image: a, platform: linux/" + ti.Other + "}":            "services.a.platform: ",
		"a: {image: a, extra_hosts: [db=10.1.1.1]}":                  "services.a.extra_hosts: ",
		"a: {image: a, ipc: host}":                                   "services.a.ipc: ",
		"a: {image: a, volumes: ['./engine.sock:/engine.sock']}":     "services.a.volumes: ",
		"a: {image: a, scale: 2, volumes: ['data:/v', '.:/v/conf']}": "services.a.volumes: /v/conf is inside a volume",
		"a: {image: a, user: web}":                                   "services.a.user: ",
		"a: {image: a, imgae: b}":                                    "imgae",
		"a: {image: a, profiles: [p]}":                               "none is left to be a server",

		"a: {image: a}, b: {image: b, depends_on: {a: {condition: service_healthy}}}":             "services.a.healthcheck: ",
		"a: {image: a, command: 'db 10.1.1.1:80', networks: {default: {ipv4_address: 10.1.1.1}}}": "services.a.networks.default.ipv4_address: ",
		"a: {image: a, links: ['b:db']}, b: {image: a}, db: {image: a}":                           "services.a.links: db would name both b and db",
		"a: {image: a, networks: {back: {aliases: [db]}}}, db: {image: a}":                        "services.a.networks.back.aliases: db would name both",
	} {
		_, err := load(t, services(text), Options{})
		assert.ErrorContains(t, err, want)
	}
}

func TestAValueFromTheEnvironmentMakesAServiceSecret(t *testing.T) {
	t.Setenv("TOKEN", "from-the-shell")
	t.Setenv("MODE", "leader-loop-dies")
	for keys, want := range map[string]bool{
		"image: 'a:${PASSWORD}', environment: [A=b]":          false,
		"image: a, command: 'db -p ${PASSWORD}'":              true,
		"image: a, environment: ['URL=db://${TOKEN}@']":       true,
		"image: a, environment: [MODE]":                       false,
		"image: a, environment: [TOKEN]":                      true,
		"image: a, env_file: db.env":                          true,
		"image: a, env_file: [{path: none, required: false}]": false,
		"image: a, env_file: .env":                            true,
	} {
		files := services("a: {" + keys + "}")
		files["db.env"] = "KEY=from-another-file"
		files[".env"] = "PASSWORD=from-the-file"
		p, err := load(t, files, Options{})
		require.NoError(t, err)
		c := p.Groups[0].Containers()[0]
		assert.Equal(t, want, c.HasSecret(), keys)
		assert.NotContains(t, c.Shown(c.Args), "from-the-file")
	}
}

func TestTheSecretsOfAService(t *testing.T) {
	t.Setenv("TOKEN", "from-the-shell")
	files := services("a: {image: a, command: 'db ${P}', environment: [TOKEN, Z=in-the-open], env_file: db.env, secrets: [s]}")
	files["compose.yaml"] += "\nsecrets: {s: {file: s.txt}}"
	files[".env"], files["db.env"], files["s.txt"] = "P=from-dot-env", `B="from a file"`, "tulips\n"
	p, err := load(t, files, Options{})
	require.NoError(t, err)
	mask := secret.NewSet(p.Groups[0].Containers()[0].Secrets, nil).Cautious()
	assert.Regexp(t, `^\*+,\*+,\*+,\*+,in-the-open$`, mask.Text("from-the-shell,from-dot-env,from a file,tulips,in-the-open"))
}

const shop = `version: "3.8"
services:
  db:
    image: db:${TAG}
    ports: ["15432:5432"]
    restart: always
    env_file: db.env
    environment:
      C: $$C${ZOOBREAK_TEST_UNSET}
    volumes: [data:/data, keys:/keys]
    networks: {default: {aliases: [postgres]}}
    depends_on: {keys: {condition: service_completed_successfully}}
    healthcheck:
      test: |
        ping
        pong
  keys: {image: tools, volumes: ["keys:/out"]}
volumes: {data: , keys: }
`

func TestOrdinaryFormsOfAFile(t *testing.T) {
	for name, form := range map[string]func(string) string{
		"plain":   strings.TrimSpace,
		"windows": func(text string) string { return "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n") },
	} {
		p, err := load(t, map[string]string{"compose.yaml": form(shop), ".env": form("TAG=15\n"), "db.env": form("A=file\nC=file\n")}, Options{})
		require.NoError(t, err, name)
		db := p.Groups[0].Containers()[0]
		assert.Equal(t, "db:15", db.Image.Name)
		assert.Equal(t, []string{"A=file", "C=$C"}, db.Env)
		assert.Equal(t, []string{"/bin/sh", "-c", "ping\npong\n"}, db.Health.Args)
		assert.Equal(t, []string{"db", "db.shop_default", "postgres.shop_default", "postgres", "shop-db-1"}, db.Aliases)
		assert.Equal(t, []string{"/data"}, db.Dirs)
		assert.Equal(t, []Volume{{"keys", "/keys"}}, p.Groups[0].Volumes)
		assert.Equal(t, Once, p.Groups[1].Kind)
		assert.Equal(t, []string{"ports"}, p.Ignored)
		assert.Regexp(t, `^The "ZOOBREAK_TEST_UNSET" variable is not set.*\nseveral containers share the volume keys.*$`, strings.Join(p.Warnings, "\n"))
	}
}

func TestAnIncludedFileMayHaveSecrets(t *testing.T) {
	p, err := load(t, map[string]string{
		"compose.yaml": "include: [{path: db.yaml, env_file: db.env}]",
		"db.yaml":      "services: {db: {image: a, command: 'db -p ${KEY}'}}",
		"db.env":       "KEY=from-the-file",
	}, Options{})
	require.NoError(t, err)
	assert.True(t, p.Group("db").Containers()[0].HasSecret())
}

func TestReplicas(t *testing.T) {
	const main = "main: {image: a, expose: [80-81]}, "
	for keys, isReplica := range map[string]bool{
		"image: a, command: --follow main":                          true,
		"image: a, environment: ['URL=db://main:81'], expose: [81]": true,
		"image: a, volumes: ['./db.conf:/etc/db.conf']":             true,
		"image: a, volumes: ['.:/app']":                             false,
		"image: a, command: --name main-cache":                      false,
		"image: a, command: backup main":                            false,
		"image: a, command: --follow main, expose: [90]":            false,
		"image: b, command: --follow main":                          false,
	} {
		files := services(main + "copy: {depends_on: [main], " + keys + "}")
		files["db.conf"] = "follow main\n"
		p, err := load(t, files, Options{})
		require.NoError(t, err)
		assert.Equal(t, isReplica, p.IsReplica("copy"), keys)
		assert.False(t, p.IsReplica("main"))
	}
	chain := services("admin: {image: b}, n1: {image: a}, n2: {image: a, depends_on: [n1]}, n3: {image: a, entrypoint: /join.sh, depends_on: [n2]}")
	p, err := load(t, chain, Options{})
	require.NoError(t, err)
	assert.Equal(t, []string{"n-b", "n-c"}, p.Group(p.LikelyStore()).Replicas)
	p, err = load(t, chain, Options{Groups: map[string][]string{"first": {"n1"}}})
	require.NoError(t, err)
	assert.Empty(t, p.Group("first").Replicas)
}

func TestTwoUnrelatedDatabasesAreNoticed(t *testing.T) {
	for text, want := range map[string]string{
		"orders: {image: a}, users: {image: a}":                      "users",
		"db1: {image: a}, db2: {image: a}":                           "",
		"main: {image: a}, copy: {image: a, command: --follow main}": "",
	} {
		p, err := load(t, services(text), Options{})
		require.NoError(t, err)
		assert.Equal(t, want, p.Groups[0].Stranger(), text)
	}
}

func TestHarmlessKeysAreAccepted(t *testing.T) {
	p, err := load(t, map[string]string{"compose.yaml": `services:
  db:
    image: a
    ipc: shareable
    networks: {default: {ipv4_address: 10.1.1.1}}
    volumes: ["/dev/urandom:/dev/random", "/dev/null:/etc/db.conf"]
    deploy: {restart_policy: {condition: any}, mode: global}
  web: {image: b, extra_hosts: [store=10.1.1.1]}
  mail: {image: c, env_file: missing.env}
  debug: {image: c, profiles: [debug]}
`}, Options{Without: []string{"mail", "debug"}})
	require.NoError(t, err)
	db := p.Group("db").Containers()[0]
	assert.Contains(t, db.Aliases, "store")
	assert.Equal(t, map[string]string{"/etc/db.conf": ""}, db.Files)
	assert.False(t, db.MayFinish)
	assert.Equal(t, []string{"deploy.mode", "ipc"}, p.Ignored)
	assert.Contains(t, p.Warnings[0], "ipv4_address has no effect")
}

func TestAHealthCheckInheritsFromItsImage(t *testing.T) {
	ofImage, minute := &container.Health{Args: []string{"ping"}, Timeout: time.Second, Retries: 5}, types.Duration(time.Minute)
	want := &container.Health{Args: []string{"ping"}, Timeout: time.Minute, Retries: 5, Interval: 30 * time.Second, StartPeriod: time.Minute}
	assert.Equal(t, want, healthOf(&types.HealthCheckConfig{Timeout: &minute, StartPeriod: &minute}, ofImage))
	assert.Equal(t, time.Second, healthOf(&types.HealthCheckConfig{Test: []string{"CMD", "true"}}, ofImage).Timeout)
	assert.Nil(t, healthOf(&types.HealthCheckConfig{Test: []string{"NONE"}}, ofImage))
	assert.Nil(t, healthOf(&types.HealthCheckConfig{Timeout: &minute}, nil))
}

func TestSharedVolumes(t *testing.T) {
	for _, c := range []struct {
		source, job string
		want        []Volume
	}{
		{"data", "chown -R 70 /in", nil},
		{"data", "sh -c 'chown 70 /in && chmod 700 /in'", nil},
		{"data", "sh -c 'chown 70 /in; make-keys'", []Volume{{"data", "/data"}}},
		{"./new", "make-keys", []Volume{{"./new", "/data"}}},
		{t.TempDir(), "make-keys", []Volume{{"db:/data", "/data"}}},
	} {
		text := fmt.Sprintf("db: {image: a, volumes: ['%s:/data']}, job: {image: b, volumes: ['%[1]s:/in'], command: %q}", c.source, c.job)
		p, err := load(t, services(text), Options{})
		require.NoError(t, err)
		assert.Equal(t, c.want, p.Group("db").Volumes, text)
	}
}
