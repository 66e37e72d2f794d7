# `make` lists the targets. docs/design/contributing.md says when to run which.

# The packages that use goroutines, and their test suites. The rest is single-threaded, which internal/repo/tidy enforces.
RACE_PACKAGES = $(addprefix ./,client internal/testkit/clienttest client/dial client/realtime internal/testkit/runtimetest internal/testkit/clocktest clock/wall cmd/zoobreak internal/testkit/disktest \
	disk/osdisk examples/database examples/webapp checkers/properties/external internal/lib/inbox hunt/realrun net/memnet internal/testkit/nettest net/tcp node/host reports/ui scenarios hunt \
	cmd/zoobreak/internal/play/web hunt/internal/lab hunt/worker server/... sim/guest sim/proc workloads/guest zooserver zootest/...)

# Most tests of these run the simulator on one thread, where the race detector finds nothing and costs ten times as much.
# make race runs only RACE_TESTS of them, and make long runs all.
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

# A pattern for go test that matches exactly the names of a list.
any_of = ^($$(echo $(1) | tr ' ' '|'))$$

# The maintainers' tools are modules of their own, so that users do not download them.
TOOLS = internal/repo/tidy internal/repo/mutants bench

# The example modules that CI tests. The others have large dependencies, and are rows of make long.
EXAMPLES = etcd-raft hashicorp-raft valkeyrie

# The modules of the examples show one finding each, or pass, under the faults that they ask for. The recipes in bench cannot ask
# for short seeds, because they are measured with no setting; make long tests them so.
SHORT_SEEDS = ZOOBREAK_WITHOUT=thorough,kills,pauses

# Contributors have one set of flags, so that all their targets share one build. It has no debug information, which is a sixth
# of the compile time, and no inlining, which is a quarter. The standard library keeps inlining where the tests spend their
# time, which is outside COLD. Packages already compile in parallel, so more threads in each compiler only cost time.
# End-to-end tests, long checks and benchmarks run long, and so get the machine code that users get.
# The flags also reach the go commands that tests start. make check runs go vet.
INLINED = $(E2E_TESTS)$(LONG_TESTS)
COLD = archive/... crypto/... debug/... encoding/gob encoding/xml go/... html/... log/... math/big net/... testing/... text/... vendor/...
no_inlining = $(foreach pattern,$(1),'-gcflags=$(pattern)=-l -c=1 -dwarf=false')
COMPILER = $(if $(INLINED),'-gcflags=all=-c=1 -dwarf=false',$(call no_inlining,all) '-gcflags=std=-c=1 -dwarf=false' $(call no_inlining,$(COLD)))
QUICK = GOGC=800 GOFLAGS="$$(go env GOFLAGS) -vet=off -ldflags=-w $(COMPILER)"

# Race builds share no compiled package with plain builds. Without inlining and debug information they compile
# in 60 % of the time, and the detector sees the same memory accesses.
RACE_GCFLAGS = '-gcflags=all=-l -c=1 -dwarf=false'

# go test, which ends with the slowest tests and the skipped ones.
SUITE = $(CURDIR)/bin/suite

# More packages at a time than cores, because some tests mostly wait.
JOBS = $$(($$(getconf _NPROCESSORS_ONLN) + 2))

# The go command starts packages in the order given. These take longest or mostly wait, and would run alone at the end.
FIRST = ./server ./zooserver ./internal/testkit/clienttest ./zootest ./cmd/zoobreak ./scenarios ./scenarios/catalogue ./hunt

# The packages of this module that have benchmarks. A nested module, such as examples/etcd, runs its own.
BENCH_PACKAGES = $(shell go list -f '{{range .TestGoFiles}}{{$$.Dir}}/{{.}} {{end}}{{range .XTestGoFiles}}{{$$.Dir}}/{{.}} {{end}}' ./... | \
	sed 's|$(CURDIR)/|./|g' | xargs grep -l '^func Benchmark' | xargs -r -n 1 dirname | sort -u)

# How long make long may take, and a pattern for the names of its rows.
FOR = 30m
ROWS =

# The Go releases that make overlay tries: one of each that tier B supports.
RELEASE = $(shell cat sim/exact/overlay/releases.txt)

# The packages and flags that make arm64 tests with, such as ARM64='./sim/host/trap -run Threads'.
ARM64 = ./sim/host/... ./internal/repo/pins

# Flags for make verdicts, such as VERDICTS='-run TierB -programs 7,20..29 -show'.
VERDICTS = -run Verdicts -new 8

.PHONY: help bin/zoobreak bin/suite bin/lint changed test check long docs settings dist compat java examples zk-suite race tier-b \
	verdicts overlay arm64 field example-plans screenshots bench bench-raft bench-recipes bench-reported bench-kazoo

help:
	@echo 'Everyday:'
	@echo '  make bin/zoobreak    build the command quickly; make test shares that build'
	@echo '  make changed         check and test only the packages that you have changed (BASE=main)'
	@echo '  make test            test every package; E2E_TESTS=1 adds browsers, Java, whole hunts and the examples of the docs'
	@echo '  make check           run gofmt, go vet, staticcheck, flake8 and mypy'
	@echo '  make long            run the checks that CI leaves out, the oldest first (FOR=30m ROWS=pattern); FOR=0 lists them'
	@echo '  make docs            regenerate the command output in docs/course, and the page of system calls'
	@echo '  make settings        regenerate the files that follow the table of settings, and test every front end'
	@echo '  make dist            build the archive, .deb, wheel, npm package and Maven artifact in dist/ (PLATFORMS="linux/amd64 darwin/arm64")'
	@echo 'The other steps of .ci/run:'
	@echo '  make compat          check the manual of the last release, and the stored files of each; type-check for other platforms'
	@echo '  make java            lint, test and install the Java library with Maven, and run the projects that use it'
	@echo '  make examples        lint and test these modules in examples/: $(EXAMPLES)'
	@echo '  make zk-suite        run the tests of go-zookeeper/zk against zoobreak serve'
	@echo '  make race            run the tests that use goroutines with the race detector, and compare digests with that build'
	@echo '  make tier-b          run the tests that compile zoobreak again for tier B'
	@echo 'Rows of make long that take arguments:'
	@echo '  make verdicts        check the verdicts of new generated tests (VERDICTS="-run TierB -new 100")'
	@echo '  make overlay         test tier B on $(RELEASE), or list what another release needs (RELEASE=go1.29rc1)'
	@echo '  make arm64           test sim/host and the pins in an emulated arm64 machine (ARM64="./sim/host/trap -run Threads")'
	@echo '  make field           hunt the reported bugs of the libraries in examples/field (FIELD="-cases confd -seeds 50")'
	@echo '  make example-plans   replay the committed plans of real processes from a new clone (PLANS=-help)'
	@echo '  make screenshots     save every page (light, dark, phone, print) and plot in screenshots/'
	@echo '  make bench           run the Go benchmarks of the main module (BENCH="-benchtime 1x")'
	@echo '  make bench-raft      hunt the bugs that are planted in a small Raft store; RAFT has more flags'
	@echo '  make bench-recipes   hunt the mistakes that are planted in recipes on go-zookeeper/zk; RECIPES has more flags'
	@echo '  make bench-reported  hunt reported bugs of Go, Java and Python libraries; REPORTED has flags and names'
	@echo '  make bench-kazoo     test the correct service on kazoo, or its MISTAKE; needs kazoo and pytest'

compat java examples zk-suite race tier-b verdicts overlay arm64 field example-plans screenshots: INLINED = 1
bench bench-raft bench-recipes bench-reported bench-kazoo: INLINED = 1

# These are phony, because only the go command knows whether they are up to date.
bin/zoobreak:
	@$(QUICK) go build -o $@ ./cmd/zoobreak

bin/suite:
	@$(QUICK) go build -o $@ ./internal/repo/suite

bin/lint:
	@$(QUICK) go build -C internal/repo/lint -o $(CURDIR)/$@ .

changed:
	$(QUICK) scripts/check-changed.sh $(BASE)

# make java and make tier-b run the tests that this skips, and make long has bench/subtle.
test: bin/zoobreak bin/suite
	$(QUICK) $(SUITE) -p $(JOBS) -timeout=120m -skip="^TestMaven|$(call any_of,$(REBUILD_TESTS))" $(FIRST) ./...
	for module in $(TOOLS); do (cd $$module && $(SHORT_SEEDS) $(QUICK) $(SUITE) -timeout=60m $$(go list ./... | grep -v /subtle/)) || exit 1; done

check: bin/lint
	@unformatted=$$(gofmt -l .) || exit 1; if [ -n "$$unformatted" ]; then echo "not gofmt-clean: run gofmt -w on"; echo "$$unformatted"; exit 1; fi
	for module in . $(TOOLS); do $(QUICK) go vet -C $$module ./... || exit 1; done
	$(QUICK) scripts/staticcheck.sh . $(TOOLS)
	cd internal/repo/compat && $(QUICK) ../../../bin/lint .
	cd internal/repo/lint && $(QUICK) ../../../bin/lint . && $(QUICK) go test .
	scripts/python-checks.sh

long: export LONG_TESTS = 1
long: bin/zoobreak bin/suite
	@$(QUICK) RACE_PACKAGES='$(RACE_PACKAGES)' go run ./internal/repo/long -for '$(FOR)' -rows '$(ROWS)'

docs:
	E2E_TESTS=1 $(QUICK) go test -count=1 ./internal/repo/readme -run=Course -rewrite
	$(QUICK) go test -count=1 ./sim/host/trap -run=ReferencePage -rewrite

settings:
	$(QUICK) go test -count=1 ./scenarios/settings -rewrite
	cd cmd/zoobreak/packages/java && java src/test/java/zoobreak/SingleFile.java
	$(QUICK) go test -count=1 ./scenarios/spec -run=Published -rewrite
	E2E_TESTS=1 $(QUICK) go test -count=1 ./cmd/zoobreak -run='EverySetting|SettingsDecide|TestHelpAndLists' -update

# The script describes its variables, which make passes on.
dist:
	scripts/dist.sh

compat: bin/zoobreak bin/suite
	cd internal/repo/compat && $(QUICK) $(SUITE) -count=1 -timeout=60m -skip=^TestMaven . -binary $(CURDIR)/bin/zoobreak

# It installs the artifact into the local Maven repository, where the tests' projects find it.
# Maven ends before the optimizing compiler of its JVM pays off.
java: export MAVEN_OPTS += -XX:TieredStopAtLevel=1
java: bin/zoobreak bin/suite
	$(QUICK) mvn -B -f cmd/zoobreak/packages/java install checkstyle:check
	for project in bench/curator examples/bookkeeper examples/helix examples/reported/*/; do mvn -B -q -f $$project test-compile || exit 1; done
	E2E_TESTS=1 $(QUICK) $(SUITE) -count=1 -timeout=60m -run=^TestMaven ./internal/repo/readme
	cd internal/repo/compat && $(QUICK) $(SUITE) -count=1 -timeout=60m -run=^TestMaven . -binary $(CURDIR)/bin/zoobreak

examples: bin/lint bin/suite
	for module in $(EXAMPLES) memberlist; do (cd examples/$$module && $(QUICK) ../../bin/lint ./...) || exit 1; done
	for module in $(EXAMPLES); do (cd examples/$$module && $(SHORT_SEEDS) $(QUICK) $(SUITE) -short -timeout=60m ./...) || exit 1; done

zk-suite: bin/zoobreak
	ZOOBREAK=$(CURDIR)/bin/zoobreak ZOOKEEPER_BIN_PATH=$(CURDIR)/scripts/zk-suite ZK_VERSION=3.8.0 \
		$(QUICK) go test -count=1 -timeout=20m -v github.com/go-zookeeper/zk

# The race detector changes timing and memory layout, so doctor sees a run that depends on either.
# Its hunts stay on the stock runtime, which saves a third build of the module.
race: export ZOOBREAK_TIER = A
race: bin/zoobreak bin/suite
	$(QUICK) $(SUITE) -race $(RACE_GCFLAGS) -short -p $(JOBS) -timeout=30m $(filter-out $(RACE_IN_PART) $(RACE_IN_PART:=/...),$(RACE_PACKAGES))
	$(QUICK) $(SUITE) -race $(RACE_GCFLAGS) -short -timeout=30m -run="$(call any_of,$(addprefix Test,$(RACE_TESTS)))" $(RACE_IN_PART)
	GOFLAGS="$$(go env GOFLAGS) -ldflags=-w $(RACE_GCFLAGS)" bin/zoobreak doctor --race --seeds 1..2

# One package at a time, or two of them would compile tier B at once.
tier-b: bin/zoobreak bin/suite
	E2E_TESTS=1 $(QUICK) $(SUITE) -p 1 -timeout=60m -run="$(call any_of,$(REBUILD_TESTS))" $(sort $(dir $(REBUILD_FILES)))
	$(QUICK) bin/zoobreak doctor lock --tier B --seeds 1..50

verdicts: bin/zoobreak
	LONG_TESTS=1 $(QUICK) go test -count=1 -timeout=0 -v ./internal/repo/verdicts $(VERDICTS)

# Lists what a release of Go needs (docs/design/go-releases.md). If it needs nothing, the tests that depend on its runtime follow.
overlay:
	for release in $(RELEASE); do export LONG_TESTS=1 GOTOOLCHAIN=$$release; \
		go test -count=1 -v -run=^TestPort ./sim/exact/overlay && \
		go test -count=1 ./sim/internal/bubbleclock ./sim/host/gotest ./hunt/codecov && \
		go test -count=1 -run=ThreadsID ./sim/host/trap/internal/child && \
		go test -count=1 -failfast -timeout=30m -skip=^TestPort ./sim/exact/overlay || exit 1; done

# Each package gets a machine of its own. Unless ARM64 is given, it runs the end-to-end tests too, and leaves out only those that
# the list names.
ifeq ($(origin ARM64),file)
arm64: export E2E_TESTS = 1
arm64: export EXPECTED_SKIPS = scripts/arm64/skips.txt
endif
arm64: bin/suite
	scripts/arm64/build.sh
	$(QUICK) GOARCH=arm64 $(SUITE) -exec=$(CURDIR)/scripts/arm64/run.sh -timeout=60m $(ARM64)

field: bin/zoobreak
	cd examples/field && export $(SHORT_SEEDS) && go test . && go run . $(FIELD)

example-plans: bin/zoobreak
	$(QUICK) go run ./internal/repo/exampleplans $(PLANS)

screenshots: bin/zoobreak
	E2E_TESTS=1 $(QUICK) go test -count=1 -run=InABrowser ./reports/page ./reports/ui ./reports/export ./cmd/zoobreak -pictures=$(CURDIR)/screenshots
	bin/zoobreak zoo --bug cut-unkept --bug closing-goes-on --strategy portfolio --strategy uniform --hunts 3 --plot screenshots/zoo.png

bench:
	$(QUICK) go test -run '^$$' -bench . -benchmem -cpu 1 $(BENCH) $(BENCH_PACKAGES)

bench-raft: bin/zoobreak
	go run -C bench ./raft -zoobreak $(CURDIR)/bin/zoobreak $(RAFT)

bench-recipes: bin/zoobreak
	go test -C bench -c -o $(CURDIR)/bin/tier-a ./recipes/coord
	tier_b=$$(bin/zoobreak env) && eval "$$tier_b" && go test -C bench -c -o $(CURDIR)/bin/tier-b ./recipes/coord
	go run -C bench ./recipes $(RECIPES) $(CURDIR)/bin/tier-a $(CURDIR)/bin/tier-b

bench-reported: bin/zoobreak
	go build -C bench -o $(CURDIR)/bin/bench-reported ./reported
	bin/bench-reported $(REPORTED)

# The plan of one mistake must not find the next.
bench-kazoo: bin/zoobreak
	rm -rf bench/kazoo/zoobreak-plans
	cd bench/kazoo && MISTAKE='$(MISTAKE)' PATH=$(CURDIR)/bin:$$PATH PYTHONPATH=$(CURDIR)/cmd/zoobreak/packages/python \
		python3 -m pytest -p zoobreak.pytest_plugin
