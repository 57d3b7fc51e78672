package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/oldviews"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	goalRestartRatio = 1.25
	goalUpgradeRatio = 1.5
	goalRestoreRatio = 0.7

	// checkoutRetryInterval keeps rejected checkouts from slowing a server that is still indexing.
	checkoutRetryInterval = 100 * time.Millisecond
)

// startTimes are the seconds from a start until /readyz succeeds, and until a checkout has.
type startTimes struct {
	ready, checkout float64
	// CPU seconds of all of Scrip's processes.
	readyCPU, checkoutCPU float64
}

func (t startTimes) String() string {
	return fmt.Sprintf("ready %.2f s (CPU %.2f), checkout %.2f s (CPU %.2f)", t.ready, t.readyCPU, t.checkout, t.checkoutCPU)
}

// startRun measures starts on one copy of the aged shop.
type startRun struct {
	*retailerRun
	server    *shopServer
	checkouts int
}

// measureFirstCheckouts times restarts, upgrades and restores until the server has sold.
func (r *retailerRun) measureFirstCheckouts(ctx context.Context) (err error) {
	dir := filepath.Join(r.scratch, "starts")
	run := &startRun{retailerRun: r, server: r.newServer(filepath.Join(dir, "data"))}
	defer func() { err = errors.Join(err, run.server.kill(), os.RemoveAll(dir)) }()

	if err := errors.Join(os.Mkdir(dir, 0o700), copyData(run.server.data, r.builtDir(r.config.Weeks))); err != nil {
		return err
	}

	var previous releaseTimes
	if r.previous != "" {
		if previous, err = run.measureRelease(ctx, r.previous); err != nil {
			return fmt.Errorf("previous release, which must have run the stage %s: %w", stageBuild, err)
		}
	}

	current, err := run.measureRelease(ctx, r.binary)
	if err != nil {
		return err
	}

	if err := oldviews.OutdateReports(vfs.Default, run.server.data); err != nil {
		return err
	}
	newReports, err := run.timeStart(ctx, time.Now())
	if err != nil {
		return err
	}

	restart := current.restart.checkout
	r.report.add("after a restart", "%s", current.restart)
	r.report.add("with new reports", "%s", newReports)
	r.report.add("after a restore", "%s", current.restore)
	r.report.addGoal("first checkout with new reports ÷ restart", newReports.checkout/restart, goalUpgradeRatio, "")

	if r.previous != "" {
		r.report.add("after an upgrade", "%s", current.first)
		r.report.add("previous release, after a restart", "%s", previous.restart)
		r.report.add("previous release, after a restore", "%s", previous.restore)
		r.report.addGoal("first checkout after a restart ÷ previous release until ready", restart/previous.restart.ready, goalRestartRatio, "")
		r.report.addGoal("first checkout after an upgrade ÷ restart", current.first.checkout/restart, goalUpgradeRatio, "")
		r.report.addGoal("first checkout after a restore ÷ previous release", current.restore.checkout/previous.restore.checkout, goalRestoreRatio, "")
	}

	return nil
}

// releaseTimes are the starts of one binary. The first is an upgrade if another has served the data.
type releaseTimes struct{ first, restart, restore startTimes }

// measureRelease leaves the server stopped, with complete views. The restart follows the restore, or
// only the first of two releases would have the build's log to replay.
func (r *startRun) measureRelease(ctx context.Context, binary string) (times releaseTimes, err error) {
	r.server.binary = binary

	if times.first, err = r.timeStart(ctx, time.Now()); err != nil {
		return times, err
	}
	if err := r.checkPromotions(ctx, r.server, r.config.Weeks); err != nil {
		return times, err
	}

	if times.restore, err = r.timeRestore(ctx); err != nil {
		return times, err
	}
	if err := r.stopWhenIdle(ctx); err != nil {
		return times, err
	}

	if times.restart, err = r.timeStart(ctx, time.Now()); err != nil {
		return times, err
	}

	return times, r.stopWhenIdle(ctx)
}

func (r *startRun) stopWhenIdle(ctx context.Context) error {
	return errors.Join(r.server.awaitIndexes(ctx), r.server.stop())
}

// timeRestore replaces the running server's directory with a restored backup of it.
func (r *startRun) timeRestore(ctx context.Context) (startTimes, error) {
	s := r.server
	backup := s.data + ".backup"

	if _, err := s.command(ctx, "backup", "--ops", s.node.opsURL, "--data", s.data, "--to", backup); err != nil {
		return startTimes{}, err
	}
	if err := errors.Join(s.kill(), os.RemoveAll(s.data)); err != nil {
		return startTimes{}, err
	}

	began := time.Now()
	cpu, err := s.command(ctx, "restore", "--from", backup, "--data", s.data, "--erasures", backup)
	if err != nil {
		return startTimes{}, err
	}
	logf("scrip restore: %.2f s, CPU %.2f s", time.Since(began).Seconds(), cpu.Seconds())

	times, err := r.timeStart(ctx, began, "--end-recovery")
	times.readyCPU += cpu.Seconds()
	times.checkoutCPU += cpu.Seconds()

	return times, errors.Join(err, os.RemoveAll(backup))
}

// command runs the server's binary, and returns its CPU time.
func (s *shopServer) command(ctx context.Context, args ...string) (time.Duration, error) {
	cmd := exec.CommandContext(ctx, s.binary, args...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return 0, fmt.Errorf("scrip %s: %w: %s", args[0], err, out)
	}

	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), nil
}

// timeStart starts the server, and retries a checkout until it succeeds.
func (r *startRun) timeStart(ctx context.Context, began time.Time, flags ...string) (startTimes, error) {
	if err := r.server.start(ctx, flags...); err != nil {
		return startTimes{}, err
	}
	ready := time.Since(began)

	readyCPU, err := cpuTimeOf(r.server.pids)
	if err != nil {
		return startTimes{}, err
	}

	r.checkouts++
	if err := r.server.node.awaitEvery(ctx, startWait, checkoutRetryInterval, r.checkOut); err != nil {
		return startTimes{}, err
	}

	cpu, err := cpuTimeOf(r.server.pids)

	return startTimes{ready: ready.Seconds(), checkout: time.Since(began).Seconds(), readyCPU: readyCPU.Seconds(), checkoutCPU: cpu.Seconds()}, err
}

// checkOut scans a barcode, and redeems the promotions and a gift card on a regular's new order.
func (r *startRun) checkOut(ctx context.Context) error {
	if _, err := r.server.get(ctx, "/v1/products?identifier="+retailer.Barcode(0, 0)); err != nil {
		return err
	}

	order := fmt.Sprint("first-checkout-", r.checkouts)
	card := r.retailer.GiftCard(r.retailer.Size().GiftCards - 1)

	body := r.retailer.AppendCart([]byte("{"), &shopload.Visit{Number: 1, ID: []byte(order)})
	body = fmt.Appendf(body, `,"redeemables":[{"object":"voucher","id":%q,"gift":{"credits":1}}],"options":{"automatic_promotions":true}}`, card)

	req, err := http.NewRequestWithContext(ctx, http.MethodPost, r.server.node.url+"/v1/redemptions", bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header = http.Header{"X-App-Id": {appID}, "X-App-Token": {appToken}, "Content-Type": {"application/json"}, "Idempotency-Key": {order}}

	_, err = fetchText(req)

	return err
}
