# `make` lists the targets. docs/design/contributing.md says when to run which.

# The packages that use goroutines, and their test suites. The rest is single-threaded, which internal/repo/tidy enforces.
RACE_PACKAGES = $(addprefix ./,client internal/testkit/clienttest client/dial client/realtime internal/testkit/runtimetest internal/testkit/clocktest clock/wall cmd/zoobreak internal/testkit/disktest \
	disk/osdisk examples/database examples/webapp checkers/properties/external internal/lib/inbox hunt/realrun net/memnet internal/testkit/nettest net/tcp node/host reports/ui scenarios hunt \
	cmd/zoobreak/internal/play/web hunt/internal/lab hunt/worker server/... sim/guest sim/proc workloads/guest zooserver zootest/...)

# Most tests of these run the simulator on one thread, where the race detector finds nothing and costs ten times as much.
# make race runs only RACE_TESTS of them, and make race-long runs all.
RACE_IN_PART = $(addprefix ./,cmd/zoobreak examples/database examples/webapp node/host scenarios hunt zootest)
RACE_TESTS = DoctorFindsNothingWithoutALeak ALongBuildIsAFewLinesOfALog WithoutTokens WritingBlindly \
	ServersInTheRealWorld AMajorityGoesOnInTheRealWorld ADiskThatFailsStopsTheServer \
	TheLockIsCleanInACalmWorld AGuestThatPanicsIsAFinding AGuestThatDoesNotEndIsNotClean AGuestThatStandsStillIsAFinding \
	AGuestServerThatExitsIsRestarted ABusyLoopIsABugWithAHistory \
	TheListenerHearsEverythingInOrder AnInterruptedHuntTellsWhatItHas AHuntByTimeEnds AHangIsToldAtOnce ALostWorkerIsAskedAgain \
	ADamagedJournalCostsOnlyRuns AStrategyHuntsForATime ASoakThatEndsEarlyTellsWhatItSaw \
	AFailedAssertionIsAFinding ADataRaceIsAFinding ParallelHuntsTakeTurns AHuntWithoutTimeFails

# The tests that call slowtest.Rebuilds, and their packages.
REBUILD_FILES = $(shell grep -rlF --include='*_test.go' slowtest.Rebuilds .)
REBUILD_TESTS = $(shell awk -F '[^A-Za-z0-9_]' '/^func Test/ {name = $$2} /slowtest\.Rebuilds/ {print name}' $(REBUILD_FILES))

# The tests of zootest that skip themselves in tier A.
TIER_B_TESTS = AnEngineWhoseCloseFailsGetsANewProcess WorkloadsFindAnEngineThatDoesNotSync AStoreOutsideItsServerCannotShowALostWrite

# The maintainers' tools are modules of their own, so that users do not download them.
TOOLS = internal/repo/tidy internal/repo/mutants bench

# The example modules that CI builds, besides etcd. The others have large dependencies.
EXAMPLES = etcd-raft hashicorp-raft memberlist valkeyrie

# The example modules with tests that run only in tier B, besides etcd and those that make field runs. make examples ALL=1 runs them.
TIER_B_EXAMPLES = hashicorp-raft kubernetes memberlist nats redsync field/blind

# Settings that save CPU time and change no machine code. Debug information is a sixth of the compile time.
# They also reach the go commands that tests start. make check runs go vet.
QUICK = GOGC=800 GOFLAGS="$$(go env GOFLAGS) -vet=off -ldflags=-w -gcflags=all=-dwarf=false"

# Most of make test is compiling, and without inlining that takes a quarter less. The standard library keeps it where the tests
# spend their time, which is outside COLD. So do the end-to-end tests, which run long, and check the code as users get it.
# Packages already compile in parallel, so more threads in each compiler only cost time.
COLD = archive/... crypto/... debug/... encoding/gob encoding/xml go/... html/... log/... math/big net/... testing/... text/... vendor/...
no_inlining = $(foreach pattern,$(1),'-gcflags=$(pattern)=-l -c=1 -dwarf=false')
QUICKER = $(if $(E2E_TESTS),$(QUICK),GOGC=800 GOFLAGS="$$(go env GOFLAGS) -vet=off -ldflags=-w $(call no_inlining,all) '-gcflags=std=-c=1 -dwarf=false' $(call no_inlining,$(COLD))")

# Race builds share no compiled package with plain builds. Without inlining and debug information they compile
# in 60 % of the time, and the detector sees the same memory accesses.
RACE_GCFLAGS = '-gcflags=all=-l -dwarf=false'

# Runs a command that prints the events of go test -json. It prints go test's usual lines, and then counts the skipped tests.
# If EXPECTED_SKIPS names a file, as in CI, a skip that is not listed there fails.
COUNT_SKIPS = go run ./internal/repo/skips -expect='$(EXPECTED_SKIPS)'

# More packages at a time than cores, because some tests mostly wait.
JOBS = $$(($$(getconf _NPROCESSORS_ONLN) + 2))

# The go command starts packages in the order given. These take longest or mostly wait, and would run alone at the end.
FIRST = ./server ./zooserver ./internal/testkit/clienttest ./zootest ./cmd/zoobreak ./scenarios ./scenarios/catalogue ./hunt

# The packages of this module that have benchmarks. A nested module, such as examples/etcd, runs its own.
BENCH_PACKAGES = $(shell go list -f '{{range .TestGoFiles}}{{$$.Dir}}/{{.}} {{end}}{{range .XTestGoFiles}}{{$$.Dir}}/{{.}} {{end}}' ./... | \
	sed 's|$(CURDIR)/|./|g' | xargs grep -l '^func Benchmark' | xargs -r -n 1 dirname | sort -u)

# The commit that make last-release compares with.
LAST_RELEASE = 2e644c9e

# The Go releases that make overlay tries: one of each that tier B supports.
RELEASE = $(shell cat sim/exact/overlay/releases.txt)

# One plan must give the same digest in 500 processes, on one CPU and on two.
SOAK = go test -count=1 -timeout=30m -run=TestServersRunAlikeInEveryProcess ./scenarios -soak.repeats=500

# Three servers that are killed and stopped at random for five minutes, while clients write.
SOAK_FIRE = LONG_TESTS=1 go test -count=1 -timeout=20m -v -run=TestAnEnsembleUnderFire ./cmd/zoobreak -soak.fire=5m

# How many seeds soak-guests runs in each way.
GUESTS = 1000

# Determinism of tier B. REPEAT runs a program full of races many times, in one process and in several.
# DOCTOR runs each seed of the scenario lock in several processes.
REPEAT = LONG_TESTS=1 go run ./cmd/zoobreak test -count=1 -timeout=0 -v -run='Nasty|SeedsRepeat|FirstRun' ./sim/exact -exact.seeds=$(GUESTS)
DOCTOR = go run ./cmd/zoobreak doctor lock --tier B --seeds 1..$(GUESTS)

# go-zookeeper/zk's own tests, from its module, against zoobreak serve.
ZK_SUITE = ZOOBREAK=$(CURDIR)/bin/zoobreak ZOOKEEPER_BIN_PATH=$(CURDIR)/scripts/zk-suite ZK_VERSION=3.8.0 go test -vet=off -count=1 -timeout=20m -v github.com/go-zookeeper/zk

# Compares the recipe models and the witness checker with a brute-force search, on a million small histories each.
FUZZ = go test -count=1 -timeout=0 -v -run=AgreeWithTryingEveryOrder ./checkers/linear -rapid.checks=5000

# Flags for mutation testing of the checkers, whose tests must kill 95 % of the mutants. MUTANTS='-n 0' tries all.
# MUTANTS=blind mutates the server, the client and the recipes instead, and hunts them.
MUTANTS =

# How many seeds of each recipe make recipes hunts.
SEEDS = 20000

# Flags for bench/zookeeper, such as ZOOKEEPER='-rounds 9 -mixes 0,100 -conns 200'.
ZOOKEEPER =

# The tests that make go-suite runs, as a pattern such as ^os.TestFifo.
GO_SUITE = .

# ALL=1 makes make examples and make example-plans reach every folder of examples.
ALL =

# Flags for make example-plans, such as PLANS='-run curator -releases DIR'.
PLANS =

# The packages and flags that make arm64 tests with, such as ARM64='./sim/host/trap -run Threads'.
ARM64 = ./sim/host/... ./internal/repo/pins

# Flags for make verdicts, such as VERDICTS='-run TierB -programs 7,20..29 -show'.
VERDICTS =

.PHONY: arm64 arm64-vet verdicts changed bin/zoobreak last-release dist java java-library examples-tier-b examples-maven examples-frameworks example-plans go-suite controls field libraries python-checks real-builds newest test-rebuilds determinism determinism-tier-b test-long race-long bin/lint etcd etcd-bugs installing overlay compat readme-exact grpc slurm recipes mutants soak-guests repeat repeat-race repeat-lock repeat-lock-race repeat-busy examples docs settings consumers screenshots fuzz zookeeper-clients zookeeper bench-kazoo bench-curator bench-large bench-raft bench-recipes bench-reported bench-loop bench-subtle test-tier-b zk-suite other-languages help build test check bench race soak soak-builds bin/zoobreak-arm64

help:
	@echo 'Everyday:'
	@echo '  make changed             check and test only the packages that you have changed (BASE=main)'
	@echo '  make build               compile every package'
	@echo '  make test                test every package, with few seeds and without the slowest tests'
	@echo '  make check               run gofmt, go vet, and staticcheck on the files added since the first release'
	@echo '  make docs                regenerate the command output in docs/course, and the page of system calls'
	@echo '  make settings            regenerate the files that follow the table of settings, and test every front end'
	@echo '  make dist                build the archive, .deb, wheel, npm package and Maven artifact in dist/ (PLATFORMS="linux/amd64 darwin/arm64")'
	@echo 'Also run by .ci/run:'
	@echo '  make test E2E_TESTS=1    also run the end-to-end tests: browsers, Java, whole hunts, the examples of the docs'
	@echo '  make test-rebuilds       run the tests that compile zoobreak again, for tier B'
	@echo '  make race                run the tests that use goroutines with the race detector'
	@echo '  make determinism         compare the digests of all deterministic scenarios across processes and with a race build'
	@echo '  make determinism-tier-b  compare the digests of the scenario lock across processes, in tier B'
	@echo '  make compat              check the manual of the last release, and the stored files of each; type-check for other platforms'
	@echo '  make arm64-vet           build the command for linux/arm64, and vet the packages that have files for it'
	@echo '  make examples            lint and test these modules in examples/: $(EXAMPLES)'
	@echo '  make etcd                lint examples/etcd and run a few seeds, in tier B'
	@echo '  make python-checks       run flake8 and mypy on the Python files'
	@echo '  make java                lint, test and install the Java library with Maven, and run its tutorial'
	@echo '  make zk-suite            run the tests of go-zookeeper/zk against zoobreak serve'
	@echo 'Longer tests:'
	@echo '  make test-long           run all tests with all their seeds'
	@echo '  make test-tier-b         run the tests of zootest that need tier B'
	@echo '  make controls            check that correct programs pass in tier B; with LONG_TESTS=1, on 300 new seeds'
	@echo '  make verdicts            check the verdicts of over 1,000 generated tests; needs kazoo, pytest, junit5 and libzookeeper-java'
	@echo '  make last-release        compare the verdicts and the CPU time of correct tests with $(LAST_RELEASE); needs kazoo, Curator and Redis'
	@echo '  make real-builds         test both libraries with Java 8 to 25, JUnit 5 and 6, Maven, Gradle, Kotlin, Spring, and Python 3.9 and 3.15'
	@echo '  make newest              run failing and passing projects with the newest releases of all tools (NEWEST=go runs one part)'
	@echo '  make arm64               test sim/host and the pins in an emulated arm64 machine; needs Debian, qemu-system-arm and cpio'
	@echo '  make race-long           run all tests of the packages that use goroutines with the race detector'
	@echo '  make fuzz                compare the checkers with a brute-force search; fuzz lost replies and crash recovery'
	@echo '  make mutants             mutate the checkers and list the mutants that no test kills (MUTANTS=-help)'
	@echo '  make recipes             hunt $(SEEDS) seeds of each recipe; resumes until you remove zoobreak-out/recipes'
	@echo '  make soak                run test-long, race-long, soak-builds, grpc, readme-exact, installing and hours of seeds'
	@echo '  make soak-builds         compare digests with a race build and arm64 (needs qemu-user)'
	@echo '  make soak-guests         check that tier B is deterministic over $(GUESTS) runs in each of several settings (GUESTS=20000)'
	@echo '  make overlay             test tier B on $(RELEASE), or list what another release needs (RELEASE=go1.29rc1)'
	@echo '  make readme-exact        run the examples of README.md and docs/go-servers.md in tier B'
	@echo '  make installing          test go install and go get -tool, from a local git URL and a file-based module proxy'
	@echo 'Other software:'
	@echo '  make examples ALL=1      also test the examples that CI leaves out, and that have no plans of real processes'
	@echo '  make example-plans       replay the committed plans of real processes from a new clone (PLANS=-help); ALL=1 adds those that need Maven'
	@echo '  make etcd-bugs           replay the historical bugs of etcd on their affected and fixed releases'
	@echo '  make field               hunt the reported bugs of the libraries in examples/field (FIELD="-cases confd -seeds 50")'
	@echo '  make libraries           hunt the examples of kazoo and Curator (HUNT="--seeds 1..5"); needs both, and a JDK'
	@echo '  make go-suite            run the tests of seven packages of Go on Linux and as simulated processes (GO_SUITE=^os.Test)'
	@echo '  make grpc                test examples/grpc'
	@echo '  make zookeeper           compare behavior and speed with Apache ZooKeeper; installs it on Debian (ZOOKEEPER=-help)'
	@echo '  make zookeeper-clients   test the built-in client and recipes against Apache ZooKeeper, at ZOOBREAK_ZOOKEEPER if set'
	@echo '  make other-languages     run the Python and C programs of examples/test-server; installs their clients on Debian'
	@echo '  make consumers           check the exports with Mermaid and a JUnit schema (needs npm, chromium and xmllint)'
	@echo '  make slurm               run docs/ci/slurm.sh on a one-node cluster (needs root, slurmctld, slurmd, slurm-client and munge)'
	@echo 'Measurements and pictures:'
	@echo '  make bench               run the Go benchmarks of the main module'
	@echo '  make bench-loop          compare the time from an edit to a verdict with the checkout BEFORE; LOOP has more flags'
	@echo '  make bench-raft          hunt the bugs that are planted in a small Raft store; RAFT has more flags'
	@echo '  make bench-recipes       hunt the mistakes that are planted in recipes on go-zookeeper/zk; RECIPES has more flags'
	@echo '  make bench-reported      hunt reported bugs of Go, Java and Python libraries; REPORTED has flags and names'
	@echo '  make bench-subtle        replay the plans of the subtle mistakes, with and without them; needs kazoo 2.10 (SUBTLE=--help)'
	@echo '  make bench-curator       hunt the mistakes that are planted in a service on Curator (MISTAKES=correct); needs Maven and jq'
	@echo '  make bench-kazoo         test the correct service on kazoo, or its MISTAKE; needs kazoo and pytest'
	@echo '  make bench-large         measure the memory and restart time of a server with a million znodes'
	@echo '  make screenshots         save every page (light, dark, phone, print) and plot in screenshots/'

build:
	$(QUICK) go build ./...

changed:
	$(QUICK) scripts/check-changed.sh $(BASE)

test:
	$(QUICKER) $(COUNT_SKIPS) sh -ec 'go test -json -p $(JOBS) -timeout=120m $(FIRST) ./...; \
		for module in $(TOOLS); do go test -C $$module -json ./...; done'

# One package at a time, or two of them would compile tier B at once.
test-rebuilds:
	REBUILD_TESTS=1 $(QUICK) $(COUNT_SKIPS) go test -json -p 1 -timeout=30m -run="^($$(echo $(REBUILD_TESTS) | tr ' ' '|'))$$" $(sort $(dir $(REBUILD_FILES)))

test-long:
	LONG_TESTS=1 $(QUICK) go test -timeout=60m ./...
	for module in $(TOOLS); do LONG_TESTS=1 $(QUICK) go test -C $$module ./... || exit 1; done
	LONG_TESTS=1 $(MAKE) test-tier-b controls

test-tier-b: bin/zoobreak
	$(QUICK) bin/zoobreak test --tier B -count=1 -run="^Test($$(echo $(TIER_B_TESTS) | tr ' ' '|'))$$" ./zootest

# The correct programs in tier B, where they are also paused and killed. With LONG_TESTS=1 each runs 300 new seeds.
controls: bin/zoobreak
	E2E_TESTS=1 $(QUICK) bin/zoobreak test --tier B -count=1 -timeout=60m -v -run=CorrectProgramsPass ./zootest
	cd examples/etcd && $(QUICK) ../../bin/zoobreak test --tier B -count=1 -timeout=120m -v -run=CorrectProgramsPass .

verdicts:
	LONG_TESTS=1 $(QUICK) go test -count=1 -timeout=0 -v ./internal/repo/verdicts -many $(VERDICTS)

# These two are phony, because only the go command knows whether they are up to date.
bin/zoobreak:
	go build -o $@ ./cmd/zoobreak

bin/lint:
	go build -C internal/repo/lint -o $(CURDIR)/$@ .

# The examples show one finding each, or pass, under the faults that they ask for.
examples examples-tier-b examples-frameworks examples-maven etcd etcd-bugs grpc field: export ZOOBREAK_WITHOUT = thorough,kills,pauses

examples: bin/lint
	$(QUICK) $(COUNT_SKIPS) sh -c 'for module in $(EXAMPLES); do (cd examples/$$module && ../../bin/lint ./... && go test -json -short ./...) || exit 1; done'
ifdef ALL
	$(MAKE) examples-tier-b examples-maven examples-frameworks etcd grpc other-languages field etcd-bugs
endif

# field/blind needs Debian's etcd-server, mosquitto, nats-server and redis-server.
examples-tier-b: bin/lint bin/zoobreak
	$(QUICK) sh -ec 'for module in $(TIER_B_EXAMPLES); do (cd examples/$$module && tier_b=$$($(CURDIR)/bin/zoobreak env) && eval "$$tier_b" && $(CURDIR)/bin/lint ./... && go test -count=1 -timeout=60m ./...) || exit 1; done'

# The examples in JUnit and Node, and the wallet's pytest, which must find its bug. That runs in a copy, because a failure keeps its plan.
examples-frameworks: bin/zoobreak
	LONG_TESTS=1 $(QUICK) go test -count=1 -timeout=30m -v -run='TheCopiedJavaFileKeepsAPlan|KeepingATestWithNode' ./internal/repo/readme
	copy=$$(mktemp -d) && trap 'rm -r "$$copy"' EXIT && cp -R examples/wallet/. "$$copy" && cd "$$copy" && \
		PATH=$(CURDIR)/bin:$$PATH PYTHONPATH=$(CURDIR)/cmd/zoobreak/packages/python ZOOBREAK_SHRINK=0 \
		/usr/bin/python3 -B -m pytest -p zoobreak.pytest_plugin | awk '1; /overdrew the wallet/ {found = 1} END {exit !found}'

# The two flaky tests of Curator pass in its next release.
examples-maven: java-library
	scripts/java-builds.sh spring
	mvn -B -f examples/tests/existing test -Dcurator.version=5.6.0 -Dzoobreak.seeds=2 '-Dtest=SelectorTest#testLostRestart,MutexTest#testReentrantSingleLock'

java-library:
	mvn -B -q -f cmd/zoobreak/packages/java install -DskipTests

# The checks run in tier B too, so that etcd is compiled once.
etcd: bin/lint bin/zoobreak
	$(QUICK) $(COUNT_SKIPS) sh -c 'cd examples/etcd && tier_b=$$(../../bin/zoobreak env) && eval "$$tier_b" && ../../bin/lint ./... && go test -json -count=1 ./...'

example-plans: bin/zoobreak $(if $(ALL),java-library)
	go run ./internal/repo/exampleplans $(if $(ALL),-maven) $(PLANS)

etcd-bugs:
	examples/etcd/releases/replay.sh

# It compiles Vitess, Prometheus and Vault, so CI leaves it out.
field: bin/zoobreak
	cd examples/field && go test . && go run . $(FIELD)

libraries: bin/zoobreak
	scripts/client-libraries.sh

# The script describes its variables, which make passes on.
dist:
	scripts/dist.sh

python-checks:
	scripts/python-checks.sh

# It takes the oldest and the newest tools that the docs name from conda-forge, so CI leaves it out.
real-builds: java-library
	scripts/java-builds.sh
	scripts/python-versions.sh

# It takes whatever is newest, so it can fail without a change here. CI leaves it out, and a scheduled workflow runs it.
newest:
	$(QUICK) scripts/newest.sh $(NEWEST)

# It installs the artifact into the local Maven repository, where the tests' projects find it.
# Maven ends before the optimizing compiler of its JVM pays off.
java: export MAVEN_OPTS += -XX:TieredStopAtLevel=1
java:
	mvn -B -f cmd/zoobreak/packages/java install checkstyle:check
	for project in bench/curator examples/bookkeeper examples/helix examples/reported/*/; do mvn -B -q -f $$project test-compile || exit 1; done
	MAVEN_TESTS=1 $(QUICK) go test -count=1 -timeout=60m -run='^TestMaven' ./internal/repo/readme

# The next three are slow, so only make soak runs them.
installing:
	go test -count=1 -timeout=30m -run=Installing ./cmd/zoobreak -install

grpc:
	cd examples/grpc && go test -count=1 ./...

readme-exact:
	go test -count=1 -run=InTierB ./internal/repo/readme -soak.exact

# Lists what a release of Go needs (docs/design/go-releases.md). If it needs nothing, the tests that depend on its runtime follow.
overlay:
	for release in $(RELEASE); do export LONG_TESTS=1 GOTOOLCHAIN=$$release; \
		go test -count=1 -v -run=^TestPort ./sim/exact/overlay && \
		go test -count=1 ./sim/internal/bubbleclock ./sim/host/gotest ./hunt/codecov && \
		go test -count=1 -run=ThreadsID ./sim/host/trap/internal/child && \
		go test -count=1 -failfast -timeout=30m -skip=^TestPort ./sim/exact/overlay || exit 1; done

check: bin/lint
	@unformatted=$$(gofmt -l .) || exit 1; if [ -n "$$unformatted" ]; then echo "not gofmt-clean: run gofmt -w on"; echo "$$unformatted"; exit 1; fi
	go vet ./...
	for module in $(TOOLS); do go vet -C $$module ./... || exit 1; done
	scripts/staticcheck.sh . $(TOOLS)
	cd internal/repo/compat && ../../../bin/lint .
	cd internal/repo/lint && ../../../bin/lint . && go test -vet=off .

# The pins have the flags of make test, so that CI takes their result from the cache.
compat:
	$(QUICK) $(COUNT_SKIPS) go test -json -timeout=120m ./internal/repo/pins
	MAVEN_TESTS=$(E2E_TESTS) $(QUICK) $(COUNT_SKIPS) go test -C internal/repo/compat -json -count=1 -timeout=30m .

# make compat type-checks all the rest, but neither assembles nor links.
arm64-vet:
	GOARCH=arm64 $(QUICK) go build -o /dev/null ./cmd/zoobreak
	GOARCH=arm64 $(QUICK) go vet $(addprefix ./,$(sort $(dir $(shell git ls-files '*_arm64.*' '*_arm64_test.go' ':!*/testdata/*'))))

# Each package gets a machine of its own. Emulation is slow, so CI leaves it out. Unless ARM64 is given, it runs the end-to-end
# tests too, and leaves out only those that the list names.
ifeq ($(origin ARM64),file)
arm64: export E2E_TESTS = 1
arm64: EXPECTED_SKIPS = scripts/arm64/skips.txt
endif
arm64:
	scripts/arm64/build.sh
	$(QUICK) $(COUNT_SKIPS) env GOARCH=arm64 go test -json -exec=$(CURDIR)/scripts/arm64/run.sh -timeout=60m $(ARM64)

go-suite:
	mkdir -p bin
	GO_SUITE='$(GO_SUITE)' GO_SUITE_REPORT=$(CURDIR)/bin/go-suite.txt go test -count=1 -timeout=30m ./sim/host/trap -run=TestGoSuite
	cat bin/go-suite.txt

settings:
	go test -count=1 ./scenarios/settings -rewrite
	cd cmd/zoobreak/packages/java && java src/test/java/zoobreak/SingleFile.java
	go test -count=1 ./scenarios/spec -run=Published -rewrite
	E2E_TESTS=1 go test -count=1 ./cmd/zoobreak -run='EverySetting|SettingsDecide|TestHelpAndLists' -update

docs:
	E2E_TESTS=1 go test -count=1 ./internal/repo/readme -run=Course -rewrite
	go test -count=1 ./sim/host/trap -run=ReferencePage -rewrite

bench:
	go test -run '^$$' -bench . -benchmem -cpu 1 $(BENCH_PACKAGES)

bench-loop:
	go run -C bench ./loop -before '$(abspath $(BEFORE))' $(LOOP)

last-release:
	go run -C bench ./loop -before $(LAST_RELEASE) -rows correct $(LOOP)

bench-raft: bin/zoobreak
	go run -C bench ./raft -zoobreak $(CURDIR)/bin/zoobreak $(RAFT)

bench-recipes: bin/zoobreak
	go test -C bench -c -o $(CURDIR)/bin/tier-a ./recipes/coord
	tier_b=$$(bin/zoobreak env) && eval "$$tier_b" && go test -C bench -c -o $(CURDIR)/bin/tier-b ./recipes/coord
	go run -C bench ./recipes $(RECIPES) $(CURDIR)/bin/tier-a $(CURDIR)/bin/tier-b

bench-reported: bin/zoobreak
	go build -C bench -o $(CURDIR)/bin/bench-reported ./reported
	bin/bench-reported $(REPORTED)

bench-subtle: bin/zoobreak
	bench/subtle/hunt.py --zoobreak bin/zoobreak $(or $(SUBTLE),plans)

bench-curator: java-library
	bench/curator/hunt.sh $(MISTAKES)

# The plan of one mistake must not find the next.
bench-kazoo: bin/zoobreak
	rm -rf bench/kazoo/zoobreak-plans
	cd bench/kazoo && MISTAKE='$(MISTAKE)' PATH=$(CURDIR)/bin:$$PATH PYTHONPATH=$(CURDIR)/cmd/zoobreak/packages/python \
		python3 -m pytest -p zoobreak.pytest_plugin

bench-large:
	go test -count=1 -run '^$$' -bench '^BenchmarkLarge$$' -benchtime 1x -timeout 30m ./cmd/zoobreak -large 1000000

race:
	SLOW_TESTS=1 $(QUICK) $(COUNT_SKIPS) go test -json -race $(RACE_GCFLAGS) -short -p $(JOBS) -timeout=30m $(filter-out $(RACE_IN_PART) $(RACE_IN_PART:=/...),$(RACE_PACKAGES))
	SLOW_TESTS=1 $(QUICK) $(COUNT_SKIPS) go test -json -race $(RACE_GCFLAGS) -short -timeout=30m -run="^Test($$(echo $(RACE_TESTS) | tr ' ' '|'))$$" $(RACE_IN_PART)

# The race detector changes timing and memory layout, so it exposes a run that depends on either.
determinism: bin/zoobreak
	GOFLAGS="$$(go env GOFLAGS) -ldflags=-w $(RACE_GCFLAGS)" bin/zoobreak doctor --race --seeds 1..2

determinism-tier-b:
	$(QUICK) go run ./cmd/zoobreak doctor lock --tier B --seeds 1..50

race-long:
	SLOW_TESTS=1 E2E_TESTS=1 go test -race $(RACE_GCFLAGS) -short -timeout=60m $(RACE_PACKAGES)

fuzz:
	$(FUZZ)
	go test -count=1 -timeout=0 -run=RaiseNoAlarm ./checkers/witness -rough.seeds=300000
	go test -count=1 -timeout=0 -run=RaiseNoAlarm ./checkers/crosscheck -stories=30000 -merged.seeds=300
	go test -count=1 -timeout=0 -run=NoRowOfCrashes ./node/txnlog -rapid.checks=20000

mutants:
	go build -C internal/repo/mutants -o $(CURDIR)/bin/mutants .
	$(if $(filter blind,$(MUTANTS)),,LONG_TESTS=1) bin/mutants $(MUTANTS)

consumers:
	scripts/consumers.sh
	go test -count=1 -v ./reports/export

screenshots:
	E2E_TESTS=1 go test -count=1 -run=InABrowser ./reports/page ./reports/ui ./reports/export ./cmd/zoobreak -pictures=$(CURDIR)/screenshots
	go run ./cmd/zoobreak zoo --bug cut-unkept --bug closing-goes-on --strategy portfolio --strategy uniform --hunts 3 --plot screenshots/zoo.png

zookeeper-clients:
	scripts/zookeeper-clients.sh

recipes: bin/zoobreak
	for recipe in $$(bin/zoobreak list recipes | awk '/^recipe-/ {print $$1}'); do out=zoobreak-out/recipes/$(SEEDS)/$$recipe; \
		[ -e $$out/clean ] || { bin/zoobreak hunt $$recipe --seeds 1..$(SEEDS) --keep-going --resume --out $$out && touch $$out/clean; } || exit 1; done

slurm:
	E2E_TESTS=1 ZOOBREAK_SLURM=1 scripts/slurm.sh go test -count=1 -v -run=BySlurm ./cmd/zoobreak

zk-suite: bin/zoobreak
	$(ZK_SUITE)

zookeeper: bin/zoobreak
	scripts/zookeeper.sh --install
	go build -C bench -o $(CURDIR)/bin/bench-zookeeper ./zookeeper
	bin/bench-zookeeper $(ZOOKEEPER)
	scripts/zookeeper-clients.sh

other-languages:
	scripts/other-languages.sh

soak:
	$(SOAK)
	$(SOAK_FIRE)
	go run ./cmd/zoobreak soak --seeds 10000 servers observers servers-1 observers-1 servers-5 observers-5 reconfig calls register handovers replication api-wire api-members api-client
	go run ./cmd/zoobreak soak --seeds 1000 wire wire-reconfig reconnect-storm watch-herd retry-storm
	$(MAKE) test-long race-long soak-builds grpc readme-exact installing

# Every build must give the same digests. Scenarios with guests are left out: their digests depend on the build.
soak-builds: bin/zoobreak-arm64
	go run ./cmd/zoobreak doctor --race --against 'qemu-aarch64 bin/zoobreak-arm64' --seeds 1..300

bin/zoobreak-arm64:
	GOOS=linux GOARCH=arm64 go build -o $@ ./cmd/zoobreak

soak-guests: overlay repeat repeat-race repeat-lock repeat-lock-race repeat-busy

# These two must print the same digests.
repeat:
	$(REPEAT)

repeat-race:
	$(REPEAT) -race

# GOMAXPROCS 1 and 2, in processes of their own.
repeat-lock:
	$(DOCTOR)

repeat-lock-race:
	$(DOCTOR) --race

# The same under load from four busy loops.
repeat-busy:
	@for i in 1 2 3 4; do while :; do :; done & busy="$$busy $$!"; done; trap 'kill $$busy' EXIT; $(DOCTOR)
