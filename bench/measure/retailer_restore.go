package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

// verifyRestored restores a backup of the aged shop, joins a second node to it, and checks both.
func (r *retailerRun) verifyRestored(ctx context.Context, sales []firstWeekSale) (err error) {
	backup := filepath.Join(r.scratch, "backup")
	restored := r.newServer(filepath.Join(r.scratch, "restored"))
	joined := r.newServer(filepath.Join(r.scratch, "joined"))
	defer func() {
		err = errors.Join(err, joined.kill(), restored.kill(), os.RemoveAll(backup), os.RemoveAll(restored.data), os.RemoveAll(joined.data))
	}()

	if err := r.timeCommand(ctx, "backup", "--ops", r.aged.node.opsURL, "--data", r.aged.data, "--to", backup); err != nil {
		return err
	}
	if err := r.timeCommand(ctx, "restore", "--from", backup, "--data", restored.data, "--erasures", r.aged.data); err != nil {
		return err
	}

	addr, err := r.checkNode(ctx, restored, sales, "--end-recovery")
	if err != nil {
		return fmt.Errorf("restored node: %w", err)
	}
	if _, err := r.checkNode(ctx, joined, sales, "--join", addr); err != nil {
		return fmt.Errorf("joined node: %w", err)
	}

	return returnEverything(ctx, joined.api, sales)
}

func (r *retailerRun) timeCommand(ctx context.Context, args ...string) error {
	began := time.Now()
	if out, err := exec.CommandContext(ctx, r.binary, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("scrip %s: %w: %s", args[0], err, out)
	}
	r.report.add(args[0], "%.0f s", time.Since(began).Seconds())

	return nil
}

// checkNode starts a cluster node, checks its refunds, and returns its cluster address.
func (r *retailerRun) checkNode(ctx context.Context, s *shopServer, sales []firstWeekSale, flags ...string) (string, error) {
	addr, err := r.clusterAddress()
	if err != nil {
		return "", err
	}

	name, began := filepath.Base(s.data), time.Now()
	if err := s.start(ctx, append(flags, "--node-id", name, "--cluster-addr", addr)...); err != nil {
		return "", err
	}
	r.report.add("start until ready, on the "+name+" node", "%.0f s", time.Since(began).Seconds())

	return addr, checkRefunds(ctx, s.api, sales)
}
