# Every development and CI task is a target here; longer recipes are in tools/scripts/. `make` lists the
# targets.

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

MODULE := github.com/scrip-engine/scrip

# Use the installed toolchain; never download one.
export GOTOOLCHAIN := local

# Binaries, tests and checks share build flags, so that packages are compiled once. Binaries are
# linked without debug information, so the compiler need not generate it.
export GOFLAGS := -trimpath -buildvcs=false -gcflags=all=-dwarf=false
export CGO_ENABLED := 0

# COMPILER_ENV sets variables for the compiler and linker only. Tests and cache keys are unaffected.
COMPILER_ENV ?= $(shell tools/scripts/compiler-env.sh)
ifneq ($(COMPILER_ENV),)
GOFLAGS += '-toolexec=env $(COMPILER_ENV)'
endif

# SHARDS=1 builds everything with a single in-memory shard.
ifneq ($(SHARDS),)
GOFLAGS += $(or $(shell tools/scripts/shards.sh $(SHARDS)),$(error SHARDS=$(SHARDS) cannot be built))
endif

# The linker sets the version, so VCS stamping is not needed. It would also fail in a tree owned by
# another user, as in a container.
VERSION ?= $(shell tools/scripts/version.sh)
BUILD_FLAGS = -trimpath -buildvcs=false $(if $(filter-out off,$(PGO)),$(PGO_FLAGS)) -ldflags "$(strip -s -w -X main.version=$(VERSION) $(TEST_HOOKS))"

# A profile-guided build shares no compiled packages with the tests, so only releases and benchmarks
# use the profile. For the same reason it is not named default.pgo.
PROFILED_GOALS = $(filter-out bench-check bench-pgo,$(filter dist bench-%,$(MAKECMDGOALS)))
PGO ?= $(if $(PROFILED_GOALS),cmd/scrip/checkout.pgo,off)
# Profile-guided inlining makes the state of each SHA-256 call escape to the heap.
PGO_FLAGS = -pgo=$(PGO) -gcflags=crypto/...=-d=pgoinline=0

# A package that exceeds this timeout is assumed to hang.
TEST_TIMEOUT ?= 20m
CRASH_POINTS ?= 20000
FUZZTIME ?= 30s
HTTP_ADDR ?= 127.0.0.1:8080

.PHONY: help
help: ## print this list
	@awk 'BEGIN {FS = ":.*## "} /^[a-z-]+:.*## / {printf "  make %-15s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: build
build: ## build bin/scrip; PGO=cmd/scrip/checkout.pgo optimizes it like a release
	@[ -e bin/scrip ] || echo 'Compiling Scrip and its dependencies. The first build takes several minutes.'
	CGO_ENABLED=0 go build $(BUILD_FLAGS) -o bin/scrip ./cmd/scrip

ARCHS ?= amd64 arm64

.PHONY: dist
dist: ## build archives, Debian packages, checksums and the container build context in dist/ (ARCHS, MACOS_ARCHS)
	@tools/scripts/dist.sh '$(VERSION)' '$(BUILD_FLAGS)' $(ARCHS)

.PHONY: connectors
connectors: ## package the shop plugins and libraries into dist/; ONLY=vendure selects one
	@tools/scripts/connectors.sh pack $(ONLY)

.PHONY: release-files
release-files: ## after dist and connectors, collect a release in dist/release, with its image, chart and SBOM; needs Buildah
	@tools/scripts/release-files.sh '$(VERSION)'

.PHONY: manifest
manifest: ## render packaging/kubernetes.yaml from the Helm chart
	@tools/scripts/manifest.sh

.PHONY: web
web: web-deps ## check and build the console, whose built files are committed (web/dist)
	npm --prefix web run build

.PHONY: run
run: build ## build and serve a demo on HTTP_ADDR (127.0.0.1:8080) with its data in ./data
	bin/scrip serve --demo --data ./data --http-addr $(HTTP_ADDR)

.PHONY: storefront
storefront: build ## run the example storefront on PORT (3000) with a temporary Scrip; needs Node.js 26
	@node examples/storefront/main.mjs

.PHONY: run-events
run-events: build ## run Scrip with a queue and a webhook receiver, and deliver a redemption event to both
	@go run ./internal/dev/runevents

CLUSTER_PORT ?= 8101

.PHONY: cluster
cluster: build ## run three nodes on this machine, and redeem while you kill one (CLUSTER_PORT, data in ./data/cluster)
	@bin/scrip cluster demo --port $(CLUSTER_PORT)

.PHONY: test-deps
test-deps: ## install the npm packages of the end-to-end tests, inside the repository
	@tools/scripts/test-deps.sh

.PHONY: race-deps
race-deps:
	@tools/scripts/race-deps.sh

# The test tiers are described in docs/contributing/testing.md.
.PHONY: test
test: build test-deps ## run all Go and end-to-end tests
	@tools/scripts/test.sh all -timeout $(TEST_TIMEOUT)

.PHONY: test-unit
test-unit: ## run the packages without whole-node or end-to-end tests; `make test` then reuses the results
	@tools/scripts/test.sh unit -timeout $(TEST_TIMEOUT)

.PHONY: test-release
test-release: ## run every check at full size on fixed seeds, except those that passed with the same inputs; needs Debian and root
	@.ci/run --release --resume

# SIZE=quick shortens test-norace and test-race.
SIZE ?= full

.PHONY: test-race-core
test-race-core: build race-deps ## run the concurrent core under the race detector; needs a C compiler
	@tools/scripts/test.sh race-core -timeout $(TEST_TIMEOUT)

.PHONY: test-race
test-race: build test-deps race-deps ## run all concurrent packages at full size under the race detector
	@SCRIP_TEST_SIZE=$(SIZE) tools/scripts/test.sh race -timeout 1h

.PHONY: test-norace
test-norace: build test-deps ## run the tests that test-race leaves out, at full size
	@SCRIP_TEST_SIZE=$(SIZE) tools/scripts/test.sh norace -timeout $(TEST_TIMEOUT)

COUNT ?= 10

.PHONY: test-repeat
test-repeat: build ## run the concurrency and cluster tests COUNT times (10); any failure fails the target
	@tools/scripts/test-repeat.sh $(COUNT) -timeout $$((5 * $(COUNT) + 10))m

.PHONY: test-shards
test-shards: ## run all tests with one in-memory shard, then with four
	SCRIP_TEST_SIZE=$(SIZE) $(MAKE) test test-race-core SHARDS=1
	SCRIP_TEST_SIZE=$(SIZE) $(MAKE) test test-race-core SHARDS=4

.PHONY: test-measure
test-measure: build race-deps ## test the database comparison harness
	cd bench/measure && CGO_ENABLED=1 go test -vet=off -race -tags pebblegozstd -timeout $(TEST_TIMEOUT) ./...

.PHONY: test-connectors
test-connectors: build ## test the shop libraries and a Vendure shop against a real server
	@tools/scripts/connectors.sh test

.PHONY: test-medusa
test-medusa: build ## test a Medusa shop against a real server
	@connectors/medusa/test/run.sh

.PHONY: test-chart
test-chart: ## lint the Helm chart, and install it on a real Kubernetes API server; needs Linux and root
	@tools/scripts/test-chart.sh

.PHONY: test-s3
test-s3: build system-deps ## test the archive location and restores against SeaweedFS; needs Linux and root
	@tools/scripts/test-s3.sh

.PHONY: test-system
test-system: test-host test-browser ## run test-host and test-browser

.PHONY: test-host
test-host: build bin/scrip-wrongclock system-deps ## test with small disks, limits, wrong clocks, proxies and brokers; needs Linux and root
	@tools/scripts/previous-release.sh
	unshare --mount --propagation private tools/scripts/tests-with.sh '^//go:build system' $(SYSTEM_TEST) -run '^TestSystem' -skip '^TestSystemConsole'

.PHONY: test-browser
test-browser: build bin/scrip-wrongclock system-deps ## test the console in Chromium; PAGE_WALKS=off leaves out the tests that repeat pages for each role or set of defaults
	$(SYSTEM_TEST) -v -parallel $$(nproc) -run '^TestSystemConsole' $(SKIP_PAGE_WALKS) ./test | grep -v '^=== '

SKIP_PAGE_WALKS = $(if $(filter off,$(PAGE_WALKS)),-skip '^TestSystemConsole(Roles|Keyboard|RecommendedDefaults)$$')
SYSTEM_TEST := go test -vet=off -tags e2e,system -count=1 -timeout 45m

# One target, so that parallel jobs do not compete for the package manager's lock.
.PHONY: system-deps
system-deps: web-deps
	@tools/scripts/browser-deps.sh
	@tools/scripts/system-deps.sh

# In a combined run all slow targets have the same prerequisites, so they start in the given order
# and after the installation. On their own, these need no root.
ifneq ($(filter system-deps test-system test-host test-browser,$(MAKECMDGOALS)),)
mutants mutants-changed test-connectors test-medusa test-measure: build bin/scrip-wrongclock system-deps
endif

# The steps with which .ci/run prepares the targets that it runs side by side.
.PHONY: ci-deps test-binaries previous-release race-packages
ci-deps: system-deps test-deps race-deps
	@tools/scripts/bench-check-deps.sh
	@tools/scripts/connectors.sh php-deps

test-binaries: build bin/scrip-wrongclock

previous-release:
	@tools/scripts/previous-release.sh

race-packages: race-deps
	@tools/scripts/test.sh race-build

# A release build whose clock tests can skew. It differs only in linker flags, so it compiles nothing.
.PHONY: bin/scrip-wrongclock
bin/scrip-wrongclock: TEST_HOOKS = -X $(MODULE)/internal/sys/clock.skewVariable=SCRIP_TEST_CLOCK \
	-X $(MODULE)/engine/internal/node.archiveEarlyVariable=SCRIP_TEST_ARCHIVE_EARLY
bin/scrip-wrongclock:
	go build $(BUILD_FLAGS) -o bin/scrip-wrongclock ./cmd/scrip

.PHONY: nemesis-short
nemesis-short: bin/scrip-wrongclock ## inject each fault once into a three-node cluster under load
	tools/scripts/nemesis.sh go test -vet=off -tags e2e,nemesis -count=1 -timeout 1h -v -run '^TestNemesisShort' ./test

TIME ?= 30m
SEED ?=
# Only the targets that explore use a new seed.
NEW_SEED = $(or $(SEED),$(shell echo $$((RANDOM * 32768 + RANDOM + 1))))

.PHONY: explore
explore: build test-deps ## run the Go tests, the simulation and the accountant on a new seed, or on SEED
	@tools/scripts/explore.sh $(NEW_SEED)

.PHONY: nemesis
nemesis: bin/scrip-wrongclock ## inject combined faults into clusters under load for TIME (30m); SEED repeats a round, SHARDS=1 uses one shard
	SCRIP_NEMESIS_TIME=$(TIME) SCRIP_SEED=$(NEW_SEED) tools/scripts/nemesis.sh go test -vet=off -tags e2e,nemesis -count=1 -timeout 24h -v -run '^TestNemesis$$' ./test

# TIME has a default for the nemesis, which does not apply here.
STEPS ?= 160
SHRINK ?= 20
SEEDS ?= $(if $(SEED),1,16)
# Shops have every kind of offer from seed 2000.
SIM_SEEDS = $(if $(filter-out file,$(origin TIME)),-sim.time=$(TIME) -sim.seed=$(NEW_SEED),-sim.seed=$(or $(SEED),2000) -sim.seeds=$(SEEDS))
.PHONY: sim
sim: ## compare a cluster under faults with a healthy engine, on fixed seeds; TIME explores new ones, SEED repeats one
	go test -vet=off -count=1 -timeout 24h -v -run '^TestSimulation$$' ./engine/test $(SIM_SEEDS) -sim.steps=$(STEPS) -sim.shrink=$(SHRINK)

LIFECYCLES ?= 100000
.PHONY: accountant
accountant: ## check the accounting invariants on LIFECYCLES (100000) random orders without faults, starting at SEED
	go test -vet=off -count=1 -timeout 24h -v -run '^TestAccountant$$' ./engine/test -sim.seed=$(or $(SEED),0) -sim.lifecycles=$(LIFECYCLES)

.PHONY: check
check: lint check-web ## run lint and check-web, then check gofmt, internal/dev/lint, tidy modules, generated files and web/dist
	@tools/scripts/check.sh

.PHONY: lint
lint: web-deps ## run the linters; ONLY=go, shell, js, php or workflows selects one language
	@tools/scripts/lint-deps.sh
	@tools/scripts/lint.sh $(ONLY)

.PHONY: check-web
check-web: web-deps ## run the console's type check, linter and unit tests
	npm --prefix web run --silent check

.PHONY: web-deps
web-deps:
	@tools/scripts/web-deps.sh

.PHONY: record-release
record-release: ## record the data and language keys of RELEASE, which later versions must open
	$(if $(RELEASE),,$(error give the name of the release: make record-release RELEASE=v1.8.0))
	go test -vet=off -count=1 ./test/released -run '^TestRecord$$' -record $(RELEASE)
	gzip -9nc web/dist/words.json >web/testdata/words-$(RELEASE).json.gz

.PHONY: mutants
mutants: ## apply known mutations and require a named test to catch each
	go run ./internal/dev/mutants

.PHONY: mutants-changed
mutants-changed: ## run the mutants of files changed since CI_BASE or main, or all if that is unknown
	if changes=$$(tools/scripts/changed.sh); then go run ./internal/dev/mutants -changed -- $$changes; else go run ./internal/dev/mutants; fi

.PHONY: bench-check
bench-check: ## compare allocations and instructions with the recorded values (BENCH_FLAGS=-record updates them)
	@tools/scripts/bench-check-deps.sh
	go run ./internal/dev/benchcheck $(BENCH_FLAGS)

# BENCH_FLAGS is passed to bin/measure: -quick, -dir DIR; see `bin/measure headline -h`. Run benchmarks
# on an idle machine.
.PHONY: bench-headline
bench-headline: build bin/measure ## sustained rates of Scrip, a Redis service and the floor, into README.md and docs/concepts/benchmarks.md (12 minutes)
	bin/measure headline $(BENCH_FLAGS)

.PHONY: bench-sale
bench-sale: build bin/measure ## latency in a long sale, into docs/concepts/benchmarks.md; BENCH_FLAGS='-workload production' sells checkouts (14 minutes)
	bin/measure sale $(BENCH_FLAGS)

.PHONY: bench-features
bench-features: build bin/measure ## variations of a redemption, into docs/concepts/benchmarks.md; BENCH_FLAGS='-baseline BINARY' compares two builds (three minutes)
	bin/measure features $(BENCH_FLAGS)

.PHONY: bench-calls
bench-calls: build bin/measure ## the cost of each call of a shop; BENCH_FLAGS='-baseline BINARY -orders FILE' (four minutes)
	bin/measure calls $(BENCH_FLAGS)

.PHONY: bench-archive
bench-archive: build bin/measure ## a checkout with up to 5 million archived orders (one minute; at first five, and 2 GB of disk)
	bin/measure archive $(BENCH_FLAGS)

.PHONY: bench-zones
bench-zones: build bin/measure ## three nodes 1 ms and 10 ms apart, and their failover, into docs/concepts/benchmarks.md; BENCH_FLAGS='-baseline BINARY' adds another build (three minutes each)
	bin/measure zones $(BENCH_FLAGS)

.PHONY: bench-retailer
bench-retailer: build bin/measure ## the full retailer in its third year, into docs/concepts/benchmarks.md (17 minutes; at first 20 to 40 more; 20 GB of disk)
	bin/measure retailer $(BENCH_FLAGS)

.PHONY: bench-backtest
bench-backtest: build bin/measure ## a backtest of a million orders and its effect on checkouts (one minute)
	bin/measure backtest $(BENCH_FLAGS)

.PHONY: bench-scale
bench-scale: build bin/measure ## Scrip with up to 50 million codes (quarter of an hour, 10 GB of disk)
	bin/measure scale $(BENCH_FLAGS)

.PHONY: bench-mailings
bench-mailings: build bin/measure ## 52 weekly mailings of 250,000 assigned codes, of which two are live (about an hour, 8 GB of disk)
	bin/measure mailings $(BENCH_FLAGS)

.PHONY: bench-recovery
bench-recovery: build bin/measure $(if $(BASELINE),bin/scrip-baseline) ## restarts, joins and restores after up to 5 million orders; BASELINE=COMMIT compares with that version
	bin/measure recovery $(if $(BASELINE),-baseline bin/scrip-baseline) $(BENCH_FLAGS)

# Another commit, compiled like bin/scrip. The build of previous-release is not optimized.
.PHONY: bin/scrip-baseline
bin/scrip-baseline: override VERSION = $(BASELINE)
bin/scrip-baseline:
	source=$$(mktemp -d); trap 'rm -rf "$$source"' EXIT; \
		git archive '$(BASELINE)' | tar x -C "$$source"; \
		go build -C "$$source" $(BUILD_FLAGS) -o '$(CURDIR)/$@' ./cmd/scrip

.PHONY: bench-cluster
bench-cluster: build bin/scrip-wrongclock ## failover time, and the CPU cost of redemptions and joins (PARTS; twenty minutes)
	tools/scripts/bench-cluster.sh $(PARTS)

# A separate module keeps other databases' drivers out of the product's dependencies.
.PHONY: bin/measure
bin/measure:
	go build -C bench/measure -trimpath -buildvcs=false -o ../../$@ .

.PHONY: bench-pgo
bench-pgo: build ## record the CPU profile that optimizes bin/scrip and releases (three minutes)
	tools/scripts/bench-pgo.sh

.PHONY: crash
crash: ## every crash point and failed operation (CRASH_POINTS), not only the sample of `make test`
	tools/scripts/tests-with.sh suite.CrashPoints env SCRIP_TEST_SIZE=full SCRIP_CRASH_POINTS=$(CRASH_POINTS) go test -count=1 -timeout 6h -run Crash

.PHONY: fuzz
fuzz: ## run each fuzz target for FUZZTIME (30s)
	FUZZTIME=$(FUZZTIME) tools/scripts/fuzz.sh

.PHONY: soak
soak: build ## a million codes, 64 clients, kill and restart, audit; then 100,000 cancellations from RabbitMQ, which needs root
	tools/scripts/tests-with.sh '^//go:build soak' go test -tags e2e,soak -count=1 -timeout 2h -v -run '^TestSoak'
	@tools/scripts/system-deps.sh
	SCRIP_CANCELLATIONS=100000 go test -tags e2e,system -count=1 -timeout 2h -v -run '^TestSystemCancellations$$' ./test

.PHONY: vuln
vuln: bin/govulncheck ## check dependencies for known vulnerabilities (needs the network)
	bin/govulncheck ./...

.PHONY: tools
tools: bin/govulncheck ## build the pinned tools of tools/go.mod into bin/

bin/govulncheck: tools/go.mod tools/go.sum
	go build -C tools -buildvcs=false -o ../$@ golang.org/x/vuln/cmd/govulncheck

.PHONY: clean
clean: ## remove build output; never touches ./data
	rm -rf .cache bin dist tmp
	find . -name node_modules -type d -prune -exec rm -rf {} +
	find . -name '*.test' -type f -delete
