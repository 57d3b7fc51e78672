package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/redis/rueidis"
)

const (
	// peerCommand is the subcommand that runs a peer in its own process.
	peerCommand = "serve-peer"
	redisHint   = "Redis is not installed: apt-get install redis-server (or tools/scripts/bench-deps.sh)"
)

// startService starts the service, and a Redis that syncs each write and never rewrites its log.
func startService(ctx context.Context, t *target, w *workload, dir string) error {
	if _, err := exec.LookPath("redis-server"); err != nil {
		return fmt.Errorf("%s: %w", redisHint, err)
	}
	addr, err := freeAddress()
	if err != nil {
		return err
	}
	host, port, _ := strings.Cut(addr, ":")
	err = t.spawn(ctx, dir, addr, "redis-server", "--bind", host, "--port", port, "--dir", dir, "--save", "",
		"--appendonly", "yes", "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0")
	if err != nil {
		return err
	}
	quantity := "0"
	if w.soldOut {
		quantity = "1"
	}
	_, err = redisCommand(ctx, addr, "HSET", "v:"+hotCode, "active", "1", "from", "0", "until", "9999999999999",
		"quantity", quantity, "used", "0", "each", strconv.Itoa(w.usesPerCustomer()), "percent", "1000")
	if err != nil {
		return err
	}
	t.stored = func(ctx context.Context) (int64, error) { return redisCommand(ctx, addr, "XLEN", "redemptions") }
	if w.shop == nil {
		return t.spawnPeer(ctx, dir, systemService, addr)
	}

	if err := storePromotions(ctx, addr, w.shop); err != nil {
		return err
	}
	return t.spawnPeer(ctx, dir, peerShop, addr)
}

// redisCommand runs a command that returns an integer.
func redisCommand(ctx context.Context, addr string, args ...string) (int64, error) {
	redis, err := rueidis.NewClient(rueidis.ClientOption{InitAddress: []string{addr}, DisableCache: true})
	if err != nil {
		return 0, err
	}
	defer redis.Close()
	return redis.Do(ctx, redis.B().Arbitrary(args...).Build()).AsInt64()
}

func startFloor(ctx context.Context, t *target, _ *workload, dir string) error {
	t.isFloor = true

	return t.spawnPeer(ctx, dir, systemFloor, dir)
}

func (t *target) spawnPeer(ctx context.Context, dir, name, storage string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	if t.addr, err = freeAddress(); err != nil {
		return err
	}
	return t.spawn(ctx, dir, t.addr, self, peerCommand, name, t.addr, storage)
}

// spawn starts a program and waits until it accepts connections on addr.
func (t *target) spawn(ctx context.Context, dir, addr, program string, args ...string) error {
	cmd := exec.Command(program, args...)
	cmd.SysProcAttr = childProcAttr()
	p, err := launch(filepath.Join(dir, filepath.Base(program)+".log"), cmd)
	if err != nil {
		return err
	}
	t.pids = append(t.pids, p.pids()...)
	t.closers = append(t.closers, p.kill)
	return p.await(ctx, startWait, func(ctx context.Context) error {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
		if err != nil {
			return err
		}
		return conn.Close()
	})
}

// servePeer runs a peer until ctx ends. Its storage is the Redis address or the floor's directory.
func servePeer(ctx context.Context, name, addr, storage string) error {
	serve := serveService
	switch name {
	case systemFloor:
		serve = serveFloor
	case peerShop:
		serve = serveShop
	}
	failed := make(chan error, 1)
	go func() { failed <- serve(addr, storage) }()
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
		return nil
	}
}
