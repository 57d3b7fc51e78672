package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

const (
	// homemadeName is the command of this program that serves it.
	homemadeName  = "home-made"
	homemadeToken = "token-0123456789abcdef"
	// tryTime is how long each of its settings is tried.
	tryTime = 500 * time.Millisecond
)

// homemadeSetup is one way to run the service.
type homemadeSetup struct {
	Processors, Connections int
	Pipelining              bool
}

func (s homemadeSetup) String() string {
	pipelining := "a pipeline where requests meet"
	if s.Pipelining {
		pipelining = "pipelined"
	}
	return fmt.Sprintf("GOMAXPROCS %d, %d connections to Redis, %s", s.Processors, 1<<s.Connections, pipelining)
}

// homemadeSetups are all that are tried before the first round.
func homemadeSetups() (all []homemadeSetup) {
	for processors := 1; processors <= runtime.NumCPU(); processors *= 2 {
		for _, connections := range []int{0, 2, 4} {
			all = append(all, homemadeSetup{processors, connections, false}, homemadeSetup{processors, connections, true})
		}
	}
	return all
}

// homemade measures the service in one turn. For each number of connections it runs as it is
// quickest.
func (p *peersRun) homemade(ctx context.Context, dir string) (err error) {
	if !p.have("redis-server", redisHint) {
		return nil
	}
	r, err := startRedis(ctx, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, r.stop()) }()
	for _, c := range p.Connections {
		if _, tried := p.best[c]; !tried {
			if err := p.tryHomemade(ctx, r, dir, c); err != nil {
				return err
			}
		}
		for _, name := range []string{loadHot, loadCustomer, loadUnique} {
			result, audit, err := p.driveHomemade(ctx, r, dir, p.best[c], p.peerLoad(name, c, redisRateMax))
			if err != nil {
				return err
			}
			p.enter(systemHomemade, name, c, result, audit)
		}
	}
	return nil
}

// tryHomemade finds the quickest way to run it for a number of connections.
func (p *peersRun) tryHomemade(ctx context.Context, r *redis, dir string, connections int) error {
	quickest := 0.0
	for _, setup := range homemadeSetups() {
		l := p.peerLoad(loadHot, connections, redisRateMax)
		if p.Requests == 0 { // else their number ends the run
			l.Load.WarmUp, l.Load.Duration = tryTime/2, tryTime
		}
		result, audit, err := p.driveHomemade(ctx, r, dir, setup, l)
		if err = errors.Join(err, audit); err != nil {
			return fmt.Errorf("%v: %w", setup, err)
		}
		if result.RedemptionRate > quickest {
			quickest, p.best[connections] = result.RedemptionRate, setup
		}
	}
	if quickest == 0 {
		return errors.New("the Go service on Redis redeemed nothing")
	}
	p.say("  %d connections: quickest with %v", connections, p.best[connections])
	p.report.Homemade = append(p.report.Homemade, fmt.Sprintf("%d connections: %v", connections, p.best[connections]))
	return nil
}

// driveHomemade starts the service for one load, and counts in Redis what came of it.
func (p *peersRun) driveHomemade(ctx context.Context, r *redis, dir string, setup homemadeSetup, l *bench.PeerLoad) (result *bench.Result, audit, err error) {
	if err := r.fill(l); err != nil {
		return nil, nil, err
	}
	server, addr, err := startHomemade(ctx, r.addr, dir, setup)
	if err != nil {
		return nil, nil, err
	}
	defer func() { err = errors.Join(err, server.stop(syscall.SIGTERM)) }()
	peer := &bench.Peer{Address: addr, Protocol: func(s *bench.Shape) bench.Protocol {
		return bench.NewHTTP(addr, bench.Credentials{AppID: "app", AppToken: homemadeToken}, s)
	}}
	result, told, err := bench.DrivePeer(ctx, peer, l)
	if err != nil {
		return nil, nil, err
	}
	return result, r.audit(l, told), nil
}

// startHomemade starts it as a process of its own.
func startHomemade(ctx context.Context, redis, dir string, setup homemadeSetup) (_ *process, addr string, err error) {
	self, err := os.Executable()
	if err != nil {
		return nil, "", err
	}
	if addr, err = freeAddress(); err != nil {
		return nil, "", err
	}
	cmd := exec.Command(self, homemadeName, "-redis", redis, "-addr", addr, "-token", homemadeToken,
		"-connections", strconv.Itoa(setup.Connections), "-pipelining="+strconv.FormatBool(setup.Pipelining))
	cmd.Env = append(os.Environ(), "GOMAXPROCS="+strconv.Itoa(setup.Processors))
	cmd.SysProcAttr = belongs()
	p, err := launch(filepath.Join(dir, "home-made.log"), cmd)
	if err != nil {
		return nil, "", err
	}
	err = p.await(ctx, startWait, func(ctx context.Context) error {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
		if err != nil {
			return err
		}
		return conn.Close()
	})
	if err != nil {
		return nil, "", errors.Join(err, p.stop(syscall.SIGTERM))
	}
	return p, addr, nil
}
