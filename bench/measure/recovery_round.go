package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"time"
)

const (
	flagArchiveCache = "--archive-cache"
	flagOnDemand     = "--on-demand"
	archiveCacheSize = "64MiB"
)

// The steps of a round. All but stepVote end when the node sells and its reports are complete.
const (
	stepRestart  = "restart"
	stepJoin     = "join of a voter"
	stepVote     = "join of a voter, until it votes"
	stepNonVoter = "join of a non-voter with a cache"
	stepRestore  = "restore"
	stepOnDemand = "restore on demand"
)

var recoverySteps = []string{stepRestart, stepJoin, stepVote, stepNonVoter, stepRestore, stepOnDemand}

// recoveryCost covers the recovering node and, in a restore, the command before it.
type recoveryCost struct {
	CPU          float64     `json:"cpu_seconds"`
	Wall         float64     `json:"wall_seconds"`
	SenderCPU    float64     `json:"sender_cpu_seconds,omitempty"` // of the node that a join copies from
	PeakResident int64       `json:"peak_resident_bytes"`
	Size         storedBytes `json:"size"` // on the node's disk
}

// recoveryRound takes one shop through every step that its build supports. It works on a copy, so
// that all rounds start from the same state.
type recoveryRound struct {
	run  *recoveryRun
	shop *soldShop
	dir  string

	returned int64 // old orders; the nodes of a cluster cannot return the same one
}

// recovery is a step in progress.
type recovery struct {
	began     time.Time
	sender    *scrip        // nil unless it is a join
	senderCPU time.Duration // when it began
	command   *os.ProcessState
}

func beginRecovery(sender *scrip) (r recovery, err error) {
	// Otherwise the step's own syncs would wait for the files of the previous one.
	syscall.Sync()

	if sender != nil {
		r.sender = sender
		r.senderCPU, err = cpuTimeOf(sender.pids())
	}

	r.began = time.Now()

	return r, err
}

// costSoFar reads the kernel's counters for a node that the step has started.
func (r recovery) costSoFar(node *scrip) (recoveryCost, error) {
	wall := time.Since(r.began)
	cpu, cpuErr := cpuTimeOf(node.pids())
	peak, peakErr := statusBytes(node.cmd.Process.Pid, "VmHWM")
	cost := recoveryCost{CPU: cpu.Seconds(), Wall: wall.Seconds(), PeakResident: peak}

	if r.command != nil {
		cost.CPU += (r.command.UserTime() + r.command.SystemTime()).Seconds()

		if usage, ok := r.command.SysUsage().(*syscall.Rusage); ok {
			cost.PeakResident = max(peak, int64(usage.Maxrss)<<10)
		}
	}

	if r.sender != nil {
		senderCPU, err := cpuTimeOf(r.sender.pids())
		if err != nil {
			return cost, err
		}

		cost.SenderCPU = (senderCPU - r.senderCPU).Seconds()
	}

	var sizeErr error
	cost.Size, sizeErr = storedBytesOf(node.data)

	return cost, errors.Join(cpuErr, peakErr, sizeErr)
}

func (r *recoveryRound) measure(ctx context.Context) (err error) {
	if err := os.Mkdir(r.dir, 0o700); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(r.dir)) }()

	if err := r.restartAndJoin(ctx); err != nil {
		return err
	}
	if err := r.restore(ctx, stepRestore); err != nil {
		return err
	}

	if !r.shop.build.hasOnDemand {
		return nil
	}

	return r.restore(ctx, stepOnDemand, flagOnDemand)
}

func (r *recoveryRound) restartAndJoin(ctx context.Context) (err error) {
	const name = "source"

	if err := copyData(filepath.Join(r.dir, name), r.shop.data); err != nil {
		return err
	}

	restart, err := beginRecovery(nil)
	if err != nil {
		return err
	}

	source, err := r.launchMember(name, r.run.source)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, source.discard()) }()

	if err := r.finish(ctx, stepRestart, restart, source); err != nil {
		return err
	}

	// The voter comes last, because the cluster has no quorum once it is gone.
	if r.shop.build.hasArchiveCache {
		if err := r.joinNonVoter(ctx, source); err != nil {
			return err
		}
	}

	return r.joinVoter(ctx, source)
}

func (r *recoveryRound) launchMember(name string, at nodeAddresses, flags ...string) (*scrip, error) {
	flags = append([]string{"--node-id", name, "--cluster-addr", at.cluster}, flags...)

	return r.shop.launch(filepath.Join(r.dir, name), at, flags...)
}

func beginJoin(ctx context.Context, source *scrip) (recovery, error) {
	if err := source.awaitIdle(ctx); err != nil {
		return recovery{}, err
	}

	return beginRecovery(source)
}

func (r *recoveryRound) joinNonVoter(ctx context.Context, source *scrip) (err error) {
	join, err := beginJoin(ctx, source)
	if err != nil {
		return err
	}

	node, err := r.launchMember("non-voter", r.run.nonVoter, "--join", r.run.source.cluster, "--no-vote", flagArchiveCache, archiveCacheSize)
	if err != nil {
		return err
	}
	// Stopping it also removes it from the cluster.
	defer func() { err = errors.Join(err, node.stop(), os.RemoveAll(node.data)) }()

	return r.finish(ctx, stepNonVoter, join, node)
}

func (r *recoveryRound) joinVoter(ctx context.Context, source *scrip) (err error) {
	const name = "voter"

	join, err := beginJoin(ctx, source)
	if err != nil {
		return err
	}

	node, err := r.launchMember(name, r.run.voter, "--join", r.run.source.cluster)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, node.discard()) }()

	if err := r.finish(ctx, stepJoin, join, node); err != nil {
		return err
	}

	if err := node.awaitRecovery(ctx, func(ctx context.Context) error { return source.checkVotes(ctx, name) }); err != nil {
		return fmt.Errorf("%s: %w", stepVote, err)
	}

	return r.record(stepVote, join, node)
}

func (r *recoveryRound) restore(ctx context.Context, step string, flags ...string) (err error) {
	data := filepath.Join(r.dir, "restored")

	restore, err := beginRecovery(nil)
	if err != nil {
		return err
	}

	restore.command, err = r.shop.command(ctx, append([]string{"restore", "--from", r.shop.backup, "--data", data, "--erasures", r.shop.backup}, flags...)...)
	if err != nil {
		return err
	}

	node, err := r.shop.launch(data, r.run.restored, "--end-recovery")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, node.discard()) }()

	return r.finish(ctx, step, restore, node)
}

// finish records the cost until the node sells and reports. It then verifies an old order.
func (r *recoveryRound) finish(ctx context.Context, step string, started recovery, node *scrip) error {
	if err := node.awaitSale(ctx, "after "+step); err != nil {
		return fmt.Errorf("%s: %w", step, err)
	}
	if err := node.awaitReports(ctx, r.shop.Orders+1); err != nil {
		return fmt.Errorf("%s: %w", step, err)
	}

	if err := r.record(step, started, node); err != nil {
		return err
	}

	order := soldOrderID(r.returned)
	r.returned++

	if err := node.returnSale(ctx, order); err != nil {
		return fmt.Errorf("%s: %s: %w", step, order, err)
	}

	return nil
}

func (r *recoveryRound) record(step string, started recovery, node *scrip) error {
	cost, err := started.costSoFar(node)
	if err != nil {
		return fmt.Errorf("%s: %w", step, err)
	}

	logf("%s: %.2f CPU s, %.2f s", step, cost.CPU, cost.Wall)
	r.shop.Steps[step] = append(r.shop.Steps[step], cost)

	return nil
}
