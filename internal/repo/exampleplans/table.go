package main

import (
	"cmp"
	"path"
	"slices"
	"strings"
)

// example says how some plans are run.
type example struct {
	dir   string // below examples; the plans run there
	plans string // a pattern, relative to dir
	// program follows "--". NAME stands for the plan's file name up to its first dot. Empty: the scenario is built in.
	program string
	env     string // NAME=VALUE, in which RELEASE stands for the folder of the release

	debian  string // the packages that it needs
	npm     bool   // it needs npm install in dir
	release string // the folder of a release that Debian lacks; its bin comes first in PATH

	// maven has the arguments of mvn, for a plan that only its JUnit test can run. RELEASE stands for the folder of the release.
	maven   string
	expects bool // that test expects the finding, and so passes if the plan shows it

	// neighbors is set for a plan whose timing depends on jars that differ between machines. A neighbor may show its defect.
	neighbors bool

	build  string    // a script to run first
	edits  []replace // as the example's README describes them
	edited string    // the file that they change, if it is not the program
	// prints is set if there is no signature: for a plan that passes, or a scenario file that fails. The output shows the defect.
	prints string
}

type replace struct{ old, new string }

// editedFile is relative to dir.
func (e example) editedFile() string { return cmp.Or(e.edited, e.program) }

const (
	curator   = "libcurator-recipes-java libslf4j-java openjdk-17-jdk-headless"
	etcd      = "etcd-server etcd-client"
	galera    = mariadb + " galera-4 rsync"
	kazoo     = "python3-kazoo"
	mariadb   = "mariadb-server python3-pymysql"
	mosquitto = "mosquitto mosquitto-clients"
	patroni   = postgres + " patroni python3-kazoo"
	postgres  = "postgresql-15 python3-psycopg2"
	rabbitmq  = "rabbitmq-server python3-pika"
	redis     = "redis-server"
	redisPy   = redis + " python3-redis"

	bookkeeperControl = "test -Dtest=BookKeeperTest#syncsTheJournal"
	bookkeeperSources = "src/test/java/bookkeepertest/"
	helixOnJava8      = "test -Dtest=HelixTest#disablesParticipants -Djvm=RELEASE/bin/java"

	pgHBA = "          pg_hba: [host all all all trust, host replication all all trust]\n"
)

// examples has a row for each plan. The first that matches counts.
var examples = []example{
	{dir: "apache", plans: "*.json", debian: "zookeeper"},
	{dir: "apache", plans: "3.9.5/ZOOKEEPER-5088.json", env: "ZOOBREAK_ZOOKEEPER_HOME=RELEASE", release: "zookeeper-3.9.5", neighbors: true},
	{dir: "apache", plans: "3.9.5/*.json", env: "ZOOBREAK_ZOOKEEPER_HOME=RELEASE", release: "zookeeper-3.9.5"},

	named("clusters/blind/apscheduler", example{debian: redisPy + " python3-apscheduler"}),
	named("clusters/blind/influxdb", example{debian: "influxdb curl"}),
	named("clusters/blind/memcached", example{debian: "memcached", npm: true}),
	named("clusters/blind/nats-*", example{debian: "nats-server", npm: true}),
	named("clusters/blind/paho", example{debian: mosquitto + " python3-paho-mqtt"}),
	named("clusters/blind/pysyncobj", example{debian: "python3-pysyncobj"}),
	named("clusters/blind/redis-cluster", example{debian: redis}),
	named("clusters/blind/rq", example{debian: redis + " python3-rq"}),
	named("clusters/blind/sentinel", example{debian: "python3-redis", release: "redis-server-7.0.10"}),
	named("clusters/blind/tarantool", example{debian: "tarantool"}),
	named("clusters/blind/valkey", example{debian: "python3-redis", release: "valkey-server-9.1.0"}),
	named("clusters/blind/*", example{debian: redis, npm: true}),

	cluster("celery", "plan", example{debian: redisPy + " python3-celery"}),
	cluster("celery", "late-ack", example{debian: redisPy + " python3-celery", env: "ACKS_LATE=1"}),
	{dir: "clusters/drivers", plans: "plan.json", program: "redis.yaml", debian: redis + " python3"},
	cluster("etcd", "plan", example{debian: etcd + " python3"}),
	cluster("galera", "plan", example{debian: galera}),
	cluster("galera", "findings/missing-fsync", example{
		debian: galera, env: "FLUSH=1", prints: "`test`.`t` is corrupted",
		edits: []replace{{"[mysqld]\n", "[mysqld]\n        innodb_flush_method=fsync\n"}},
	}),
	cluster("galera", "findings/state-transfer", example{debian: galera, env: "FLUSH=1", prints: "should be at least"}),
	cluster("galera", "findings/*", example{debian: galera, env: "FLUSH=1"}),
	cluster("mongodb", "plan", example{debian: "python3-pymongo", release: "mongodb-8.3.7"}),
	cluster("nats", "plan", example{debian: "python3", release: "nats-server-2.12.1"}),
	cluster("patroni", "plan", example{debian: patroni}),
	cluster("patroni", "findings/pg-hba", example{
		debian: patroni, env: "SYNC=true", edits: []replace{{pgHBA, ""}, {"bootstrap:\n", "bootstrap:\n" + pgHBA}},
	}),
	cluster("patroni", "findings/*", example{debian: patroni, env: "SYNC=true"}),
	cluster("rabbitmq", "plan", example{debian: rabbitmq}),
	cluster("rabbitmq", "findings/*", example{debian: rabbitmq, env: "QUEUE=quorum"}),
	named("clusters/redis/store", example{debian: redis}),
	cluster("sentinel", "plan", example{debian: redisPy}),

	{dir: "clusters/transactions", plans: "mariadb-early-read.*", program: "mariadb.yaml", debian: mariadb, env: "SNAPSHOT=ON"},
	named("clusters/transactions/mariadb", example{debian: mariadb}),
	named("clusters/transactions/mongodb", example{debian: "python3-pymongo", release: "mongodb-4.2.6", env: "MONGOBIN=RELEASE/bin"}),
	named("clusters/transactions/postgres", example{debian: postgres, release: "postgresql-12.3", env: "PGBIN=RELEASE/bin"}),

	ofCurator("double_barrier_*", "double_barrier.yaml"),
	ofCurator("double_create", "read_write.yaml"),
	ofCurator("latch", "java -cp examples.jar Latch"),
	ofCurator("latch_re*", "latch.yaml"),
	ofCurator("abandoned_node", "selector.yaml"),
	ofCurator("semaphore_*", "semaphore.yaml"),
	ofCurator("null_path", "mutex.yaml"),
	ofCurator("*", "NAME.yaml"),
	named("curator/closing/closing", example{debian: curator, build: "./build.sh"}),

	named("field/blind/node/mqtt-js", example{debian: mosquitto, npm: true}),
	named("field/blind/node/nedb", example{npm: true}),
	named("field/blind/node/node-etcd3", example{debian: etcd, npm: true}),
	named("field/blind/node/node-zookeeper", example{npm: true}),
	named("field/blind/node/*", example{debian: redis, npm: true}),
	named("field/blind/python/beanstalkd", example{debian: "beanstalkd python3"}),
	named("field/blind/python/redis-py", example{debian: redisPy, release: "redis-py-4.4.2", env: "PYTHONPATH=RELEASE"}),
	named("field/blind/python/redis-py-pubsub", example{debian: redisPy, release: "redis-py-5.3.0", env: "PYTHONPATH=RELEASE"}),
	named("field/blind/shell/mosquitto", example{debian: mosquitto}),
	named("field/blind/shell/redis-aof", example{debian: redis}),

	{
		dir: "bookkeeper", plans: "findings/short-ledger.json", maven: bookkeeperControl,
		edited: bookkeeperSources + "BookKeeperTest.java",
		edits:  []replace{{`@Accept(value = "assert-always: a closed handle`, `// @Accept(value = "assert-always: a closed handle`}},
	},
	{
		dir: "bookkeeper", plans: "findings/failed-start.json", maven: bookkeeperControl,
		edited: "bookkeeper.yaml", edits: []replace{{"bookkeepertest.Bookie ", "org.apache.bookkeeper.server.Main "}},
	},
	{
		dir: "bookkeeper", plans: "findings/stale-bookies.json", maven: bookkeeperControl, neighbors: true,
		edited: bookkeeperSources + "Writer.java", edits: []replace{{"MOST_ERRORS = 20", "MOST_ERRORS = 1000"}},
	},
	{dir: "bookkeeper", plans: "findings/lost-callback.json", maven: "test -Dtest=LongIdsTest", expects: true},
	{dir: "bookkeeper", plans: "zoobreak-plans/*/*/*.json", maven: "test -Dtest=BookKeeperTest#acknowledgesBeforeTheSync", expects: true},
	{dir: "helix", plans: "findings/helix-394.json", maven: helixOnJava8 + " -Dhelix.version=0.9.0", release: "openjdk-8"},
	{dir: "helix", plans: "findings/helix-641.json", maven: helixOnJava8 + " -Dhelix.version=0.9.1", release: "openjdk-8"},
	{dir: "kafka", plans: "findings/*.json", maven: "test -Dtest=KafkaTest#syncsEachRecord"},

	{dir: "kazoo", plans: "plans/double_create.json", program: "semaphore.yaml", debian: kazoo},
	{dir: "kazoo", plans: "plans/rwlock.json", program: "python3 rwlock.py", debian: kazoo},
	{dir: "kazoo", plans: "plans/*.json", program: "NAME.yaml", debian: kazoo},

	named("proper-lockfile/lockfile", example{npm: true}),

	{dir: "reported/bookkeeper", plans: "zoobreak-plans/*/*/*.json", maven: "test"},
	{dir: "reported/dubbo", plans: "zoobreak-plans/*/*/*.json", maven: "test"},
	{dir: "reported/pulsar", plans: "zoobreak-plans/*/*/*.json", maven: "test", neighbors: true},
}

// unplanned has a row for each scenario file that no plan uses, unless CI or a Maven test runs it.
var unplanned = slices.Concat(
	files(example{dir: "clusters/blind", debian: mosquitto + " python3-paho-mqtt"}, "mosquitto"),
	files(example{dir: "clusters/blind", debian: postgres + " pgbouncer"}, "pgbouncer"),
	files(example{dir: "clusters/celery", debian: "rabbitmq-server python3-celery"}, "control"),
	files(example{dir: "curator", debian: curator, build: "./build.sh"}, "barrier", "cache", "children_view", "node_view", "tree_view"),
	files(example{dir: "curator/workaround", debian: curator, build: "./build.sh"}, "workaround"),
	files(example{dir: "kazoo", debian: kazoo}, "data_watch", "election", "lock", "tree_cache"),
	files(example{dir: "kazoo", debian: kazoo, prints: "rule lock-granted ["}, "rwlock"), // its defect needs no fault
	files(example{dir: "kazoo/workaround", debian: kazoo}, "leader", "lock", "wait"),
)

// files returns a copy of e for each scenario file NAME.yaml.
func files(e example, names ...string) (all []example) {
	for _, name := range names {
		e.program = name + ".yaml"
		all = append(all, e)
	}
	return all
}

// named is for a plan NAME.plan.json beside its NAME.yaml.
func named(name string, e example) example {
	e.dir, e.plans, e.program = path.Dir(name), path.Base(name)+".plan.json", "NAME.yaml"
	return e
}

// cluster is for the plans in a folder that has one scenario file, of the folder's name.
func cluster(folder, plans string, e example) example {
	e.dir, e.plans, e.program = "clusters/"+folder, plans+".json", folder+".yaml"
	return e
}

func ofCurator(plans, program string) example {
	return example{dir: "curator", plans: "plans/" + plans + ".json", program: program, debian: curator, build: "./build.sh"}
}

// exampleOf returns the row of a plan, given by its path below examples, with NAME filled in.
func exampleOf(file string) (example, bool) {
	for _, e := range examples {
		if matches, _ := path.Match(path.Join(e.dir, e.plans), file); matches {
			name, _, _ := strings.Cut(path.Base(file), ".")
			e.program = strings.ReplaceAll(e.program, "NAME", name)
			return e, true
		}
	}
	return example{}, false
}
