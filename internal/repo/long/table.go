package main

import "slices"

// row is one check. Its script is for bash, follows prelude.sh, and has LONG_TESTS set.
type row struct {
	name    string
	minutes int // on two cores; an estimate, which the record replaces
	needs   []programs
	script  string
}

func check(name string, minutes int, script string, needs ...programs) row {
	return row{name, minutes, needs, script}
}

// lastRelease is the commit with which verdicts and costs are compared.
const lastRelease = "2e644c9e"

// table has every check that neither make test nor CI runs. Rows that have never run go in this order.
var table = slices.Concat(claims, fullSizeTests, verdicts, determinism, searches, examples, platforms, benchmarks)

// claims are what the README and the manual tell users.
var claims = []row{
	check("findings", 6, `RELEASE_395=$(apache_release 3.9.5) tests -run ReplaysOfTheFindingsPage ./internal/repo/readme`, curator, galera, kazoo, maven, patroni, zookeeper),
	check("findings-etcd", 8, `tests -run EtcdBugOfTheFindingsPage ./internal/repo/readme`),
	check("findings-maven", 15, `java_library; maven_fetch examples/bookkeeper; maven_fetch examples/kafka
		maven_plans 'bookkeeper|kafka'`, maven, namespaces),
	check("findings-apache", 10, `tests -run EachPlanOfApache ./cmd/zoobreak
		ZOOBREAK_ZOOKEEPER_HOME=$(apache_release 3.9.5) tests -run EachPlanOfTodaysApache ./cmd/zoobreak`, maven, zookeeper),
	check("manual", 60, `tests -skip '^TestMaven|OfTheFindingsPage' ./internal/repo/readme`, ofCI),
	check("manual-maven", 30, `java_library; tests -run ^TestMaven ./internal/repo/readme`, ofCI, maven),
	check("installing", 15, `tests -run Installing ./cmd/zoobreak`),
	check("cost", 25, `usual_sizes; go run -C bench ./loop -before `+lastRelease+` -rows defaults`, maven, namespaces, venv),
	check("last-release", 30, `usual_sizes; go run -C bench ./loop -before `+lastRelease+` -rows correct`, curator, kazoo, namespaces, redis),
}

// fullSizeTests are those of all packages, with all their seeds. What one skips is another row.
var fullSizeTests = []row{
	check("tests-checkers", 8, `scripts/consumers.sh
		tests ./checkers/... ./history/... ./workloads/... ./reports/...`, ofCI),
	check("tests-zookeeper", 8, `tests ./node/... ./wire/... ./client/... ./recipes/... ./server/... ./zooserver/...`, ofCI),
	check("tests-libraries", 4, `tests ./net/... ./disk/... ./clock/... ./internal/lib/... ./internal/testkit/...`, ofCI),
	check("tests-sim", 10, `tests -skip GoSuite ./sim/...`, ofCI),
	check("tests-scenarios", 15, `tests ./scenarios/...`, ofCI),
	check("tests-hunt", 6, `tests ./hunt/...`, ofCI),
	check("tests-zootest", 25, `tests ./zootest/... ./examples/... ./docs/...`, ofCI),
	check("tests-command", 30, `tests -skip 'Installing|BySlurm|EachPlanOf(Todays)?Apache' ./cmd/...`, ofCI),
	check("tests-verdicts", 15, `tests ./internal/repo/verdicts`, ofCI),
	check("tests-tools", 6, `tests ./internal/repo/{exampleplans,licenses,long,pins,suite}
		for module in internal/repo/{tidy,mutants} bench; do (cd $module; tests ./...); done`, compiler),
	check("tests-compat", 20, `java_library; cd internal/repo/compat; tests . -binary $root/bin/zoobreak`, ofCI, maven),
	check("tests-tier-b", 4, `tier_b
		tests -run 'AnEngineWhoseCloseFailsGetsANewProcess|WorkloadsFindAnEngineThatDoesNotSync|AStoreOutsideItsServerCannotShow' ./zootest`),
	check("race", 30, `usual_sizes; E2E_TESTS=1 go test -race '-gcflags=all=-l -c=1 -dwarf=false' -short -timeout=120m $RACE_PACKAGES`, ofCI),
}

// verdicts hunt correct and generated programs, with new seeds each time.
var verdicts = []row{
	check("verdicts-plain-go", 30, `make verdicts VERDICTS='-run "VerdictsInTierA|VerdictsOfGoProcesses" -new 12'`, namespaces),
	check("verdicts-tier-b", 30, `make verdicts VERDICTS='-run VerdictsInTierB -new 32'`),
	check("verdicts-python", 30, `make verdicts VERDICTS='-run "VerdictsOfTheCommand|VerdictsInPytest" -new 8'`, kazoo, namespaces),
	check("verdicts-junit", 20, `make verdicts VERDICTS='-run VerdictsInJUnit -new 4'`, junit, namespaces),
	check("controls", 20, `tier_b; tests -run CorrectProgramsPass ./zootest`),
	check("controls-etcd", 30, `cd examples/etcd; tier_b; tests -run CorrectProgramsPass .`),
}

// These repeat a program full of races, in one process and in several, and each seed of the scenario lock in several processes.
const (
	repeat = `tier_b; tests -run 'Nasty|SeedsRepeat|FirstRun' ./sim/exact -exact.seeds=1000`
	doctor = `zoobreak doctor lock --tier B --seeds 1..1000`
)

var determinism = []row{
	check("digests-processes", 3, `tests -run ServersRunAlikeInEveryProcess ./scenarios -soak.repeats=500`),
	// Scenarios with guests are left out, because their digests depend on the build.
	check("digests-builds", 30, `GOARCH=arm64 go build -o bin/zoobreak-arm64 ./cmd/zoobreak
		zoobreak doctor --race --against 'qemu-aarch64 bin/zoobreak-arm64' --seeds 1..30`, compiler, programs{{"qemu-aarch64", "qemu-user"}}),
	check("repeat", 4, repeat),
	check("repeat-race", 20, repeat+` -race`, compiler),
	check("repeat-lock", 2, doctor),
	check("repeat-lock-race", 15, doctor+` --race`, compiler),
	check("repeat-lock-busy", 5, `for _ in 1 2 3 4; do while :; do :; done & done; trap 'kill $(jobs -p)' EXIT; `+doctor),
}

// searches look for bugs in the built-in ZooKeeper, its recipes and the checkers.
var searches = []row{
	check("soak", 30, `zoobreak soak --seeds 2000 servers observers servers-{1,5} observers-{1,5} reconfig calls register handovers \
			replication api-{wire,members,client}
		zoobreak soak --seeds 200 wire wire-reconfig reconnect-storm watch-herd retry-storm`),
	check("soak-kills", 6, `tests -run AnEnsembleUnderFire ./cmd/zoobreak -soak.fire=5m`),
	check("recipes", 30, `for recipe in $(zoobreak list recipes | awk '/^recipe-/ {print $1}'); do
			zoobreak hunt $recipe --seeds 1..2000 --keep-going --out zoobreak-out/recipes/$recipe
		done`),
	check("fuzz", 30, `tests -run AgreeWithTryingEveryOrder ./checkers/linear -rapid.checks=5000
		tests -run RaiseNoAlarm ./checkers/witness -rough.seeds=300000
		tests -run RaiseNoAlarm ./checkers/crosscheck -stories=30000 -merged.seeds=300
		tests -run NoRowOfCrashes ./node/txnlog -rapid.checks=20000`),
	check("mutants", 30, `go build -C internal/repo/mutants -o $root/bin/mutants .; mutants`),
	check("mutants-blind", 60, `usual_sizes; go build -C internal/repo/mutants -o $root/bin/mutants .; mutants blind`),
}

// examples are those that CI leaves out, mostly for their large dependencies.
var examples = []row{
	check("example-plans", 15, `offline 'make example-plans'`, ofCI),
	check("example-plans-maven", 30, `java_library; for project in examples/reported/*/; do maven_fetch $project; done
		for version in 0.9.0 0.9.1; do maven_fetch examples/helix -Dhelix.version=$version; done
		maven_plans 'helix|reported'`, maven, namespaces),
	check("examples-tier-b", 30, `make bin/lint; usual_sizes; short_seeds
		for module in etcd kubernetes memberlist nats redsync field/blind; do
			(cd examples/$module; tier_b; lint ./...; go mod download; offline 'go test -count=1 -timeout=60m ./...')
		done`, etcd, namespaces, redis, programs{{"mosquitto", "mosquitto"}, {"nats-server", "nats-server"}}),
	// A failure keeps its plan, so this runs in a copy.
	check("example-wallet", 1, `copy=$(mktemp -d); trap 'rm -r "$copy"' EXIT; cp -R examples/wallet/. "$copy"; cd "$copy"
		export PYTHONPATH=$root/cmd/zoobreak/packages/python ZOOBREAK_SHRINK=0
		ends 1 '/usr/bin/python3 -B -m pytest -p zoobreak.pytest_plugin' 'overdrew the wallet'`, kazoo, namespaces),
	// The two flaky tests of Curator pass in its next release.
	check("examples-maven", 10, `java_library; short_seeds; scripts/java-builds.sh spring
		maven_fetch examples/tests/existing -Dcurator.version=5.6.0
		offline "mvn -B -o -f examples/tests/existing test -Dcurator.version=5.6.0 -Dzoobreak.seeds=2 \
			'-Dtest=SelectorTest#testLostRestart,MutexTest#testReentrantSingleLock'"`, conda, maven, namespaces),
	check("example-grpc", 3, `usual_sizes; short_seeds; cd examples/grpc; tests ./...`),
	check("example-test-server", 1, `offline scripts/other-languages.sh`, compiler, kazoo, namespaces,
		programs{{"/usr/include/zookeeper/zookeeper.h", "libzookeeper-mt-dev"}, {"curl-config", "libcurl4-openssl-dev"}}),
	check("etcd-bugs", 30, `short_seeds; examples/etcd/releases/replay.sh`),
	check("field", 30, `usual_sizes; make field`),
	check("client-libraries", 30, `HUNT='--seeds 1..2' offline scripts/client-libraries.sh`, curator, kazoo, namespaces),
}

// platforms try other releases, machines and tools.
var platforms = []row{
	check("go-releases", 20, `make overlay`),
	check("go-suite", 10, `GO_SUITE_REPORT=$root/bin/go-suite.txt tests -run GoSuite ./sim/host/trap; cat bin/go-suite.txt`, namespaces),
	check("java-builds", 20, `java_library; scripts/java-builds.sh`, conda, maven, namespaces),
	check("python-versions", 10, `scripts/python-versions.sh`, conda, namespaces),
	check("newest", 30, `WITHOUT=linux scripts/newest.sh`, conda, namespaces),
	check("newest-linux", 10, `scripts/newest.sh linux`, programs{{"qemu-system-x86_64", "qemu-system-x86"}, {"cpio", "cpio"}}),
	// make compat type-checks for arm64, but neither assembles nor links.
	check("arm64-build", 5, `export GOARCH=arm64; go build -o /dev/null ./cmd/zoobreak
		go vet $(git ls-files '*_arm64.*' '*_arm64_test.go' ':!*/testdata/*' | xargs dirname | sort -u | sed 's|^|./|')`),
	check("arm64", 60, `usual_sizes; make arm64`, programs{{"qemu-system-aarch64", "qemu-system-arm"}, {"cpio", "cpio"}}),
	check("apache-clients", 2, `offline scripts/zookeeper-clients.sh`, namespaces, zookeeper),
	check("slurm", 2, `offline 'scripts/slurm.sh suite -count=1 -run BySlurm ./cmd/zoobreak'`, namespaces,
		programs{{"slurmctld", "slurmctld"}, {"slurmd", "slurmd"}, {"sinfo", "slurm-client"}, {"munged", "munge"}}),
	check("screenshots", 5, `make screenshots`, browser),
}

// benchmarks print the figures of BENCHMARKS.md.
var benchmarks = []row{
	check("bench", 15, `usual_sizes; make bench`),
	check("bench-raft", 5, `offline "make bench-raft RAFT='-scenarios declared -seeds 40'"`, compiler, namespaces),
	check("bench-recipes", 30, `usual_sizes; make bench-recipes`),
	check("bench-reported", 30, `usual_sizes; make bench-reported REPORTED=-install; offline 'make bench-reported'`, maven, namespaces, venv),
	check("bench-subtle", 5, `python3 -m venv bin/venv; bin/venv/bin/pip install -q kazoo==2.10.0; go -C bench mod download
		offline 'PATH=$PWD/bin/venv/bin:$PATH bench/subtle/hunt.py --zoobreak bin/zoobreak plans'`, namespaces, venv),
	check("bench-curator", 30, `java_library; maven_fetch bench/curator; MAVEN_ARGS=-o offline bench/curator/hunt.sh`, maven, namespaces, programs{{"jq", "jq"}}),
	check("bench-kazoo", 3, `offline 'PATH=/usr/bin:$PATH make bench-kazoo'`, kazoo, namespaces),
	check("bench-large", 3, `go test -count=1 -run '^$' -bench '^BenchmarkLarge$' -benchtime 1x -timeout 30m ./cmd/zoobreak -large 1000000`),
	check("bench-zookeeper", 8, `go build -C bench -o $root/bin/bench-zookeeper ./zookeeper; offline 'bench-zookeeper -rounds 3'`, namespaces, zookeeper),
}
