# Every target is one plain command, shown by `make` alone; nothing here is needed to
# work on the project without make.

# What has goroutines, and the suites that run it. Elsewhere one thread does everything, as internal/tidy sees to, and
# the race detector would only make it slow.
RACE_PACKAGES = $(addprefix ./,client client/clienttest client/dial client/realtime client/runtimetest clock/clocktest clock/wall cmd/zoobreak disk/disktest \
	disk/osdisk examples/database examples/webapp internal/inbox net/memnet net/nettest net/tcp node/host reports/ui scenarios scenarios/campaign \
	scenarios/play/web scenarios/worker server/... sim/guest sim/proc workloads/guest zooserver zootest/...)

# Most tests of these run the simulator on one thread, where the race detector finds nothing and costs ten times as much.
# make race runs only RACE_TESTS of them, and make race-long runs all.
RACE_IN_PART = $(addprefix ./,cmd/zoobreak examples/database examples/webapp node/host scenarios scenarios/campaign zootest)
RACE_TESTS = DoctorFindsNothingWithoutALeak ALongBuildIsAFewLinesOfALog WithoutTokens WritingBlindly \
	ServersInTheRealWorld AMajorityGoesOnInTheRealWorld ADiskThatFailsStopsTheServer \
	TheLockIsCleanInACalmWorld AGuestThatPanicsIsAFinding AGuestThatDoesNotEndIsNotClean AGuestThatStandsStillIsAFinding \
	AGuestServerThatExitsIsRestarted ABusyLoopIsABugWithAHistory \
	TheListenerHearsEverythingInOrder AnInterruptedHuntTellsWhatItHas AHuntByTimeEnds AHangIsToldAtOnce ALostWorkerIsAskedAgain \
	ADamagedJournalCostsOnlyRuns AStrategyHuntsForATime ASoakThatEndsEarlyTellsWhatItSaw \
	AFailedAssertionIsAFinding ParallelHuntsTakeTurns AHuntWithoutTimeFails

# The example modules that CI builds, besides etcd. The others have large dependencies.
EXAMPLES = etcd-raft hashicorp-raft valkeyrie

# Settings that save CPU time and change no compiled package, so the build cache stays shared with plain go commands.
# They also reach the go commands that tests start. make check runs go vet.
QUICK = GOGC=400 GOFLAGS="$$(go env GOFLAGS) -vet=off -ldflags=-w"

# More packages at a time than cores, because some tests mostly wait.
JOBS = $$(($$(getconf _NPROCESSORS_ONLN) + 1))

BENCH_PACKAGES = $(shell grep -rl --include='*_test.go' '^func Benchmark' . | xargs -r -n 1 dirname | sort -u)

# The oldest release of Go that the module is for, see go.mod. The go command fetches it from
# the module proxy.
OLDER = go1.25.8

# The Go releases that make overlay tries: one of each that tier B supports.
RELEASE = $(OLDER) go1.26.8 go1.27.5

# Other builds, which must give the digests that this one gives.
BUILDS = bin/zoobreak-$(OLDER) bin/zoobreak-arm64

# One plan in 500 processes, on one processor and on two: an exact scenario runs alike in all.
SOAK = go test -count=1 -timeout=30m -run=TestServersRunAlikeInEveryProcess ./scenarios -soak.repeats=500

# Three servers that are killed and stopped at random for five minutes, while clients write.
SOAK_FIRE = LONG_TESTS=1 go test -count=1 -timeout=20m -v -run=TestAnEnsembleUnderFire ./cmd/zoobreak -soak.fire=5m

# How many seeds soak-guests runs in each way.
GUESTS = 1000

# Guests in tier B: a program that leaves everything to chance, again and again in one process and in others, and seeds of the
# scenario lock, each in several processes. In environments of their own, see zoobreak env.
REPEAT = LONG_TESTS=1 go run ./cmd/zoobreak test -count=1 -timeout=0 -v -run='Nasty|SeedsRepeat|FirstRun' ./sim/exact -exact.seeds=$(GUESTS)
DOCTOR = go run ./cmd/zoobreak doctor lock --tier B --seeds 1..$(GUESTS)

# go-zookeeper/zk's own tests, from its module, on servers of ours.
ZK_SUITE = ZOOBREAK=$(CURDIR)/bin/zoobreak ZOOKEEPER_BIN_PATH=$(CURDIR)/scripts/zk-suite ZK_VERSION=3.8.0 go test -count=1 -timeout=20m -v github.com/go-zookeeper/zk

# A million small histories, judged by the models of recipes and by trying every order, and a million of znodes, judged by
# the witness as well.
FUZZ = go test -count=1 -timeout=0 -v -run=AgreeWithTryingEveryOrder ./checkers/linear -rapid.checks=5000

# Small mistakes in the sources of the checkers, one at a time: their tests have to notice 95 of 100. MUTANTS='-n 0' makes all.
MUTANTS =

# How many seeds of each recipe make recipes hunts.
SEEDS = 20000

# What bench/zookeeper is told, such as ZOOKEEPER='-rounds 9 -mixes 0,100 -conns 200'.
ZOOKEEPER =

.PHONY: field test-long race-long bin/lint etcd etcd-bugs installing overlay compat readme-exact grpc tier-c slurm recipes mutants soak-guests repeat repeat-race repeat-older repeat-lock repeat-lock-race repeat-busy examples docs consumers screenshots fuzz zookeeper-clients zookeeper bench-large zk-suite other-languages help build test check bench race soak soak-builds $(BUILDS)

help:
	@echo 'make build   go build ./...'
	@echo 'make test    go test ./..., with few seeds and without the slowest tests; see docs/testing.md'
	@echo 'make test-long   LONG_TESTS=1 go test ./...: all tests, with all their seeds'
	@echo 'make check   gofmt, go vet, and staticcheck on the files added since the release'
	@echo 'make compat  the API, flags, JSON fields, signatures and stored files of the release still work; type check for other platforms'
	@echo 'make docs    go test ./internal/readme -run Course -rewrite: the pages of docs/course, with what their commands print'
	@echo 'make bench   go test -run "^$$" -bench . -benchmem ./...'
	@echo 'make bench-large   a server with a million znodes: what is resident, and how long a start after SIGKILL takes'
	@echo 'make examples   go vet, staticcheck and go test -short in these modules below examples/: $(EXAMPLES)'
	@echo 'make etcd    go vet, staticcheck and a few seeds of examples/etcd, in tier B'
	@echo 'make etcd-bugs   replay the historical bugs of etcd on their affected and fixed releases'
	@echo 'make field   hunt the reported bugs of real libraries in examples/field, and print the tables; FIELD="-cases confd -seeds 50"'
	@echo 'make installing   go install and go get -tool, from a local git URL and a file-based module proxy'
	@echo 'make grpc    go test in examples/grpc'
	@echo 'make readme-exact   the test of the README by zoobreak test, in a module of its own'
	@echo 'make overlay RELEASE=go1.28rc1   try tier B on a Go release or release candidate; without RELEASE, on $(RELEASE)'
	@echo 'make tier-c  go test in internal/wasi: guests as WebAssembly under wazero give the same digests run after run'
	@echo 'make race    go test -race on the tests that use goroutines'
	@echo 'make race-long   go test -race -short on every package that has goroutines'
	@echo 'make fuzz    $(FUZZ); then histories full of lost answers, and rows of crashes'
	@echo 'make mutants   go run ./internal/mutants: mistakes in the sources of the checkers, and which of them no test notices; MUTANTS=-help'
	@echo 'make soak    $(SOAK); $(SOAK_FIRE); more seeds for the ledger (zoobreak soak); then make test-long race-long soak-builds tier-c grpc readme-exact'
	@echo 'make recipes   $(SEEDS) seeds of each recipe, one after the other; it goes on where it was cut off, until zoobreak-out/recipes is removed'
	@echo 'make slurm   docs/ci/slurm.sh on a Slurm of one node (as root; apt-get install slurmctld slurmd slurm-client munge)'
	@echo 'make zk-suite   the tests of github.com/go-zookeeper/zk, on servers of ours'
	@echo 'make zookeeper   the recordings against a real ZooKeeper (Debian, installed if it is not there), one load on both by turns, then zookeeper-clients; ZOOKEEPER=-help'
	@echo 'make zookeeper-clients   the suite of our clients, and the recipes, against the ZooKeeper at ZOOBREAK_ZOOKEEPER, or one that it starts'
	@echo 'make screenshots   pictures of every page (light, dark, phone, print) and plot, in screenshots/'
	@echo 'make consumers   the exports, read by Mermaid itself and held to a JUnit schema; needs npm, chromium and xmllint'
	@echo 'make other-languages   scripts/other-languages.sh: the programs of docs/other-languages.md, in Python and C (installs their clients on Debian)'
	@echo 'make soak-guests   equal seeds give equal runs of guests, $(GUESTS) times in each way: repeat, repeat-race, repeat-older, repeat-lock, repeat-lock-race, repeat-busy; GUESTS=20000'
	@echo 'make soak-builds   go test -short by $(OLDER); doctor over 300 seeds: race detector, $(OLDER), and arm64 in qemu-aarch64 (apt-get install qemu-user)'

build:
	go build ./...

test:
	$(QUICK) go test -p $(JOBS) -timeout=30m ./...

test-long:
	LONG_TESTS=1 go test -timeout=60m ./...

bin/lint:
	go build -C internal/lint -o $(CURDIR)/$@ .

examples: bin/lint
	export $(QUICK) && for module in $(EXAMPLES); do (cd examples/$$module && go vet ./... && ../../bin/lint ./... && go test -short ./...) || exit 1; done

# The checks run in tier B too, so that etcd is compiled once.
etcd: bin/lint
	go build -o bin/zoobreak ./cmd/zoobreak
	export $(QUICK) && cd examples/etcd && tier_b=$$(../../bin/zoobreak env) && eval "$$tier_b" && go vet ./... && ../../bin/lint ./... && go test -count=1 ./...

etcd-bugs:
	examples/etcd/releases/replay.sh

# It compiles Vitess, Prometheus and Vault, so CI leaves it out.
field:
	go build -o bin/zoobreak ./cmd/zoobreak
	cd examples/field && go test . && go run . $(FIELD)

# These take long, and are left to soak.
installing:
	go test -count=1 -timeout=30m -run=Installing ./cmd/zoobreak -install

grpc:
	cd examples/grpc && go test -count=1 ./...

readme-exact:
	go test -count=1 -run=InTierB ./internal/readme -soak.exact

# Lists every edit that does not fit. If all do, it runs the tests of tier B on that release.
overlay:
	for release in $(RELEASE); do LONG_TESTS=1 GOTOOLCHAIN=$$release go test -count=1 -failfast -timeout=30m ./sim/exact/overlay || exit 1; done

tier-c:
	cd internal/wasi && go test -count=1 -v .

check: bin/lint
	@unformatted=$$(gofmt -l .) || exit 1; if [ -n "$$unformatted" ]; then echo "not gofmt-clean: run gofmt -w on"; echo "$$unformatted"; exit 1; fi
	go vet ./...
	scripts/staticcheck.sh . internal/compat
	cd internal/lint && go vet . && ../../bin/lint . && go test -vet=off .

compat:
	cd internal/compat && go vet . && $(QUICK) go test -count=1 -timeout=30m .

docs:
	go test -count=1 ./internal/readme -run=Course -rewrite

bench:
	go test -run '^$$' -bench . -benchmem $(BENCH_PACKAGES)

bench-large:
	go test -count=1 -run '^$$' -bench '^BenchmarkLarge$$' -benchtime 1x -timeout 30m ./cmd/zoobreak -large 1000000

race:
	SLOW_TESTS=1 $(QUICK) go test -race -short -p $(JOBS) -timeout=30m $(filter-out $(RACE_IN_PART) $(RACE_IN_PART:=/...),$(RACE_PACKAGES))
	SLOW_TESTS=1 $(QUICK) go test -race -short -timeout=30m -run="^Test($$(echo $(RACE_TESTS) | tr ' ' '|'))$$" $(RACE_IN_PART)

race-long:
	SLOW_TESTS=1 go test -race -short -timeout=60m $(RACE_PACKAGES)

fuzz:
	$(FUZZ)
	go test -count=1 -timeout=0 -run=RaiseNoAlarm ./checkers/witness -rough.seeds=300000
	go test -count=1 -timeout=0 -run=RaiseNoAlarm ./scenarios/opinion -stories=30000 -merged.seeds=300
	go test -count=1 -timeout=0 -run=NoRowOfCrashes ./node/txnlog -rapid.checks=20000

mutants:
	LONG_TESTS=1 go run ./internal/mutants $(MUTANTS)

consumers:
	scripts/consumers.sh
	go test -count=1 -v ./reports/export

screenshots:
	go test -count=1 -run=InABrowser ./reports/page ./reports/ui ./reports/export ./cmd/zoobreak -pictures=$(CURDIR)/screenshots
	go run ./cmd/zoobreak zoo --bug cut-unkept --bug closing-goes-on --strategy portfolio --strategy uniform --hunts 3 --plot screenshots/zoo.png

zookeeper-clients:
	scripts/zookeeper-clients.sh

recipes:
	go build -o bin/zoobreak ./cmd/zoobreak
	for recipe in $$(bin/zoobreak list recipes | awk '/^recipe-/ {print $$1}'); do out=zoobreak-out/recipes/$(SEEDS)/$$recipe; \
		[ -e $$out/clean ] || { bin/zoobreak hunt $$recipe --seeds 1..$(SEEDS) --keep-going --resume --out $$out && touch $$out/clean; } || exit 1; done

slurm:
	ZOOBREAK_SLURM=1 scripts/slurm.sh go test -count=1 -v -run=BySlurm ./cmd/zoobreak

zk-suite:
	go build -o bin/zoobreak ./cmd/zoobreak
	$(ZK_SUITE)

zookeeper:
	scripts/zookeeper.sh --install
	go build -o bin/zoobreak ./cmd/zoobreak
	go run ./bench/zookeeper $(ZOOKEEPER)
	scripts/zookeeper-clients.sh

other-languages:
	scripts/other-languages.sh

soak:
	$(SOAK)
	$(SOAK_FIRE)
	go run ./cmd/zoobreak soak --seeds 10000 servers observers servers-1 observers-1 servers-5 observers-5 reconfig calls register handovers replication api-wire api-client
	go run ./cmd/zoobreak soak --seeds 1000 wire wire-reconfig reconnect-storm watch-herd retry-storm
	$(MAKE) test-long race-long soak-builds tier-c grpc readme-exact installing

# The same digests in every build. Exact scenarios only: guests promise none.
soak-builds: $(BUILDS)
	SLOW_TESTS=1 GOTOOLCHAIN=$(OLDER) go test -short ./...
	go run ./cmd/zoobreak doctor --race --against bin/zoobreak-$(OLDER) --against 'qemu-aarch64 bin/zoobreak-arm64' --seeds 1..300

bin/zoobreak-$(OLDER):
	GOTOOLCHAIN=$(OLDER) go build -o $@ ./cmd/zoobreak

bin/zoobreak-arm64:
	GOOS=linux GOARCH=arm64 go build -o $@ ./cmd/zoobreak

soak-guests: overlay repeat repeat-race repeat-older repeat-lock repeat-lock-race repeat-busy

# The digests that these three print must be the same.
repeat:
	$(REPEAT)

repeat-race:
	$(REPEAT) -race

repeat-older:
	GOTOOLCHAIN=$(OLDER) $(REPEAT)

# GOMAXPROCS 1 and 2, in processes of their own.
repeat-lock:
	$(DOCTOR)

repeat-lock-race:
	$(DOCTOR) --race

# The same beside four programs that never rest.
repeat-busy:
	@for i in 1 2 3 4; do while :; do :; done & busy="$$busy $$!"; done; trap 'kill $$busy' EXIT; $(DOCTOR)
