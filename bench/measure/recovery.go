package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/dev/ports"
)

const (
	partRecovery = "recovery"

	buildCurrent  = "scrip"
	buildBaseline = "baseline"
)

// recoveryRun measures restarts, joins and restores of shops that differ only in their history.
type recoveryRun struct {
	commonFlags

	sizes    []int64 // ascending
	rounds   int
	budget   string
	baseline string
	port     int // the next port for a server, or 0 for any free one
	fillOnly bool

	// Each role has its own addresses, since a cluster identifies its members by them.
	source, voter, nonVoter, restored nodeAddresses
}

// nodeAddresses are fixed, because a joining node restarts itself.
type nodeAddresses struct{ http, ops, cluster string }

// recoveryBuild is a program under test.
type recoveryBuild struct {
	name, binary, version        string
	hasArchiveCache, hasOnDemand bool
}

func recoveryCommand(ctx context.Context, args []string) error {
	r, err := newRecoveryRun(args)
	if err != nil {
		return err
	}

	report, err := r.measure(ctx)
	if err != nil || r.fillOnly {
		return err
	}

	text := r.head(ctx, commandLine("make bench-recovery", args)) + report.markdown()

	return r.publish(report, partRecovery, text, report.Goals, nil)
}

func newRecoveryRun(args []string) (*recoveryRun, error) {
	r := new(recoveryRun)

	f := flag.NewFlagSet(partRecovery, flag.ContinueOnError)
	r.add(f, partRecovery)
	orders := f.String("orders", "500000,5000000", "the sizes of the history, separated by commas")
	f.IntVar(&r.rounds, "rounds", 3, "repetitions of each restart, join and restore")
	f.StringVar(&r.budget, "budget", "256MiB", "the memory budget; fewer than 500,000 orders need a smaller one to be archived")
	f.StringVar(&r.baseline, "baseline", "", "another optimized build to compare with, which sells its own orders")
	f.IntVar(&r.port, "port", 0, "the first of 12 loopback ports for the servers; 0 uses any free ones")
	f.BoolVar(&r.fillOnly, "fill", false, "only sell the orders into -dir, where later runs reuse them")

	if err := f.Parse(args); err != nil {
		return nil, err
	}

	if r.quick {
		*orders, r.rounds, r.budget = "25000,50000", 1, "16MiB"
	}
	if r.rounds < 1 {
		return nil, errors.New("-rounds must be positive")
	}

	var err error
	if r.sizes, err = parseOrderCounts(*orders); err != nil {
		return nil, err
	}

	return r, errors.Join(r.resolve(f), requireDisk(r.dir), r.assignAddresses())
}

// parseOrderCounts returns distinct sizes in ascending order.
func parseOrderCounts(list string) ([]int64, error) {
	var sizes []int64

	for text := range strings.SplitSeq(list, ",") {
		orders, err := strconv.ParseInt(text, 10, 64)
		if err != nil || orders <= 0 || orders%fillBatch != 0 {
			return nil, fmt.Errorf("-orders: %q is not a positive multiple of %d", text, fillBatch)
		}

		sizes = append(sizes, orders)
	}

	slices.Sort(sizes)

	return slices.Compact(sizes), nil
}

func (r *recoveryRun) assignAddresses() (err error) {
	for _, node := range []*nodeAddresses{&r.source, &r.voter, &r.nonVoter, &r.restored} {
		for _, address := range []*string{&node.http, &node.ops, &node.cluster} {
			if *address, err = r.takeAddress(); err != nil {
				return err
			}
		}
	}

	return nil
}

func (r *recoveryRun) takeAddress() (string, error) {
	if r.port == 0 {
		return freeAddress()
	}

	r.port++

	return ports.Address(r.port - 1), nil
}

// measure alternates between all shops in each round.
func (r *recoveryRun) measure(ctx context.Context) (_ *recoveryReport, err error) {
	scratch, err := os.MkdirTemp(r.dir, "recovering-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()

	shops, err := r.prepareShops(ctx, scratch)
	if err != nil || r.fillOnly {
		return nil, err
	}

	for number := 1; number <= r.rounds; number++ {
		for _, shop := range shops {
			logf("round %d of %d: %s", number, r.rounds, shop)

			round := recoveryRound{run: r, shop: shop, dir: filepath.Join(scratch, "round")}
			if err := round.measure(ctx); err != nil {
				return nil, fmt.Errorf("%s: %w", shop, err)
			}
		}
	}

	return newRecoveryReport(shops), nil
}

func (r *recoveryRun) prepareShops(ctx context.Context, scratch string) ([]*soldShop, error) {
	builds, err := r.inspectBuilds(ctx)
	if err != nil {
		return nil, err
	}

	var shops []*soldShop

	for _, orders := range r.sizes {
		for _, build := range builds {
			shop := newSoldShop(build, orders, r.budget, r.dir, scratch)
			if err := shop.prepare(ctx, r.source); err != nil {
				return nil, fmt.Errorf("%s: %w", shop, err)
			}

			shops = append(shops, shop)
		}
	}

	return shops, nil
}

func (r *recoveryRun) inspectBuilds(ctx context.Context) ([]recoveryBuild, error) {
	current, err := inspectBuild(ctx, buildCurrent, r.binary)
	if err != nil || r.baseline == "" {
		return []recoveryBuild{current}, err
	}

	binary, err := filepath.Abs(r.baseline)
	if err != nil {
		return nil, err
	}

	baseline, err := inspectBuild(ctx, buildBaseline, binary)

	return []recoveryBuild{current, baseline}, err
}

// inspectBuild finds a program's options in its help.
func inspectBuild(ctx context.Context, name, binary string) (recoveryBuild, error) {
	version, versionErr := programVersion(ctx, binary)
	serveHelp, serveErr := exec.CommandContext(ctx, binary, "serve", "--help").Output()
	restoreHelp, restoreErr := exec.CommandContext(ctx, binary, "restore", "--help").Output()

	if err := errors.Join(versionErr, serveErr, restoreErr); err != nil {
		return recoveryBuild{}, fmt.Errorf("%s: %w", name, err)
	}

	version, _, _ = strings.Cut(version, "  ") // the toolchain and platform follow

	return recoveryBuild{
		name:            name,
		binary:          binary,
		version:         version,
		hasArchiveCache: definesFlag(serveHelp, flagArchiveCache),
		hasOnDemand:     definesFlag(restoreHelp, flagOnDemand),
	}, nil
}

// definesFlag ignores flags that descriptions mention, which are indented further.
func definesFlag(help []byte, flag string) bool {
	return regexp.MustCompile(`(?m)^( {6}|  -\w, )` + regexp.QuoteMeta(flag) + `[=\s]`).Match(help)
}
