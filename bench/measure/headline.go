package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

// headlineRounds are as many as fit into five minutes.
const headlineRounds = 5

// headlineCommand measures one hot code on each system, one right after the other, while all of
// them run. The speed of a shared machine drifts by a third within minutes: what was measured a
// minute later is no measure for what came before.
func headlineCommand(ctx context.Context, args []string) error {
	var c common
	f := flag.NewFlagSet("measure headline", flag.ContinueOnError)
	c.add(f, "headline")
	rounds := f.Int("rounds", headlineRounds, "how often all take their turn")
	if err := f.Parse(args); err != nil {
		return err
	}
	if err := c.settle(f); err != nil {
		return err
	}
	s := peersSettings{Binary: c.binary, Dir: c.dir, Rounds: *rounds, Duration: 3 * time.Second, WarmUp: 500 * time.Millisecond, Connections: []int{64, 256}, Quick: c.quick}
	if c.quick {
		s.Rounds, s.Duration = 1, 500*time.Millisecond
	}
	p, err := newPeersRun(ctx, s, commandLine("make bench-headline", args))
	if err != nil {
		return err
	}
	p.round = 1
	if err := p.inDirectory(ctx, "all in turn", p.headline); err != nil {
		return err
	}
	r := p.report
	r.concludeHeadline()
	if c.page != "" {
		if err := rewrite(readme, partHeadline, r.headline()); err != nil {
			return err
		}
	}
	err = c.publish(r, partHeadline, r.headlineMarkdown(), r.Goals, r.Failures)
	if c.page != "" {
		err = errors.Join(err, writeChart(c.page))
	}
	return err
}

// contestant is a system that stays up while the others have their turn.
type contestant struct {
	system string
	drive  func(ctx context.Context, connections int) (r *bench.Result, audit, err error)
	pids   func() []int // of its processes, where few do all the work
	stop   func() error
}

// headline has every system take its turn, in both orders.
func (p *peersRun) headline(ctx context.Context, dir string) (err error) {
	if err := os.Chmod(dir, 0o755); err != nil { // PostgreSQL has a user of its own
		return err
	}
	var all []*contestant
	defer func() {
		for _, one := range all {
			err = errors.Join(err, one.stop())
		}
	}()
	for _, start := range []func(context.Context, string) (*contestant, error){
		p.scripInTurn, p.homemadeInTurn, p.bareInTurn, p.redisInTurn, p.postgresInTurn,
	} {
		own, err := os.MkdirTemp(dir, "system-")
		if err != nil {
			return err
		}
		one, err := start(ctx, own)
		if one != nil {
			all = append(all, one)
		}
		if err != nil {
			return err
		}
	}
	if err := p.takeTurns(ctx, all); err != nil {
		return err
	}
	return p.device(ctx)
}

// takeTurns has one after the other, each second round from behind.
func (p *peersRun) takeTurns(ctx context.Context, all []*contestant) error {
	for p.round = 1; p.round <= p.Rounds; p.round++ {
		for _, connections := range p.Connections {
			for i := range all {
				if p.round%2 == 0 {
					i = len(all) - 1 - i
				}
				if err := p.turn(ctx, all[i], connections); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// turn is one run of one system.
func (p *peersRun) turn(ctx context.Context, one *contestant, connections int) error {
	before, err := processorTimeOf(one.pids())
	if err != nil {
		return err
	}
	r, audit, err := one.drive(ctx, connections)
	if err != nil {
		return fmt.Errorf("%s: %w", one.system, err)
	}
	after, err := processorTimeOf(one.pids())
	if err != nil {
		return err
	}
	p.enter(one.system, loadHot, connections, r, audit)
	runs := p.report.cell(one.system, loadHot, connections).Runs
	if asked := r.Sent + r.WarmUp; asked > 0 {
		runs[len(runs)-1].Server = float64((after - before).Microseconds()) / float64(asked)
	}
	return nil
}

func (p *peersRun) scripInTurn(ctx context.Context, dir string) (*contestant, error) {
	s, err := startScrip(ctx, p.Binary, filepath.Join(dir, "data"))
	if err != nil {
		return nil, err
	}
	peer, err := s.peer()
	return &contestant{systemScrip, func(ctx context.Context, connections int) (*bench.Result, error, error) {
		l := p.peerLoad(loadHot, connections, scripRateMax)
		code, err := s.code(ctx, l.Seed, 0)
		if err != nil {
			return nil, nil, err
		}
		r, told, err := bench.DrivePeer(ctx, peer, l)
		if err != nil {
			return nil, nil, err
		}
		v, err := s.admin.Voucher(ctx, code)
		if err != nil {
			return nil, nil, err
		}
		return r, balance(told, v.Redemption.RedeemedQuantity), nil
	}, s.pids, s.stop}, err
}

// homemadeInTurn runs the service as it is quickest for each number of connections.
func (p *peersRun) homemadeInTurn(ctx context.Context, dir string) (*contestant, error) {
	if !p.have("redis-server", redisHint) {
		return nil, nil
	}
	r, err := startRedis(ctx, dir)
	if err != nil {
		return nil, err
	}
	for _, connections := range p.Connections {
		if err := p.tryHomemade(ctx, r, dir, connections); err != nil {
			return nil, errors.Join(err, r.stop())
		}
	}
	return &contestant{systemHomemade, func(ctx context.Context, connections int) (*bench.Result, error, error) {
		return p.driveHomemade(ctx, r, dir, p.best[connections], p.peerLoad(loadHot, connections, redisRateMax))
	}, noPids, r.stop}, nil
}

func (p *peersRun) bareInTurn(ctx context.Context, dir string) (*contestant, error) {
	server, addr, err := startBare(ctx, p.Binary, dir)
	if err != nil {
		return nil, err
	}
	peer := &bench.Peer{Address: addr, Protocol: func(s *bench.Shape) bench.Protocol { return bench.NewHTTP(addr, bench.Credentials{}, s) }}
	return &contestant{systemBare, func(ctx context.Context, connections int) (*bench.Result, error, error) {
		r, _, err := bench.DrivePeer(ctx, peer, p.peerLoad(loadAny, connections, 0))
		return r, nil, err
	}, server.pids, func() error { return server.stop(syscall.SIGTERM) }}, nil
}

func (p *peersRun) redisInTurn(ctx context.Context, dir string) (*contestant, error) {
	if !p.have("redis-server", redisHint) {
		return nil, nil
	}
	r, err := startRedis(ctx, dir)
	if err != nil {
		return nil, err
	}
	p.report.Versions[systemRedis], err = r.version()
	return &contestant{systemRedis, func(ctx context.Context, connections int) (*bench.Result, error, error) {
		l := p.peerLoad(loadHot, connections, redisRateMax)
		if err := r.fill(l); err != nil {
			return nil, nil, err
		}
		result, told, err := bench.DrivePeer(ctx, r.peer(), l)
		if err != nil {
			return nil, nil, err
		}
		return result, r.audit(l, told), nil
	}, r.pids, r.stop}, err
}

// postgresConnections are few: with as many as clients PostgreSQL does less.
const postgresConnections = 32

func (p *peersRun) postgresInTurn(ctx context.Context, dir string) (*contestant, error) {
	bin, ok := findPostgres()
	if !ok {
		p.missing(postgresHint)
		return nil, nil
	}
	server, err := startPostgres(ctx, bin, dir)
	if err != nil {
		return nil, err
	}
	p.report.Versions[systemPostgres], err = server.version(ctx)
	return &contestant{systemPostgres, func(ctx context.Context, _ int) (*bench.Result, error, error) {
		l := p.peerLoad(loadHot, postgresConnections, postgresRateMax)
		if err := server.fill(ctx, l); err != nil {
			return nil, nil, err
		}
		result, told, err := bench.DrivePeer(ctx, server.peer(ctx), l)
		if err != nil {
			return nil, nil, err
		}
		return result, server.audit(ctx, l, told), nil
	}, noPids, server.stop}, err
}

func noPids() []int { return nil }

// headlineSystems are the rows of the table, with the words for somebody who reads nothing else.
var headlineSystems = [][2]string{
	{systemScrip, "**Scrip**"},
	{systemHomemade, "Go service on Redis"},
	{systemRedis, "Redis script alone, without HTTP"},
	{systemPostgres, "PostgreSQL function, 32 connections"},
	{systemBare, "HTTP alone, without logic or storage"},
}

// headline is the one table that everybody reads: everybody uses the same code.
func (r *peersReport) headline() string {
	var b strings.Builder
	b.WriteString("| redemptions/s |")
	line := "\n| --- |"
	for _, c := range r.Settings.Connections {
		fmt.Fprintf(&b, " %d clients |", c)
		line += " ---: |"
	}
	b.WriteString(line + "\n")
	for _, row := range headlineSystems {
		fmt.Fprintf(&b, "| %s |", row[1])
		for _, c := range r.Settings.Connections {
			fmt.Fprintf(&b, " %s |", r.middle(answeredOf, thousands, r.find(row[0], loadHot, c)...))
		}
		b.WriteString("\n")
	}
	b.WriteString("\n")
	for _, c := range r.Settings.Connections {
		for _, cell := range r.find(systemScrip, loadHot, c) {
			p50, p99 := cell.over(func(s *sample) float64 { return s.P50 }), cell.over(func(s *sample) float64 { return s.P99 })
			fmt.Fprintf(&b, "Scrip's latency with %d clients: p50 %s ms, p99 %s ms.\n", c, latency(p50), latency(p99))
		}
	}
	return b.String()
}

// middle is a figure of the middle round; "" where none was measured.
func (r *peersReport) middle(of func(*sample) float64, text func(float64) string, cells ...*cell) string {
	if v := values(r.byRound(of, cells...)); len(v) > 0 && bench.SpreadOf(v).Median > 0 {
		return text(bench.SpreadOf(v).Median)
	}
	return ""
}

func serverOf(s *sample) float64 { return s.Server }

// headlineMarkdown has the same for who wants to know more.
func (r *peersReport) headlineMarkdown() string {
	var b strings.Builder
	line := func(format string, args ...any) { _, _ = fmt.Fprintf(&b, format+"\n", args...) } // into memory: cannot fail
	writeHead(line, r.Began.Format("2006-01-02 15:04 MST"), &r.Machine, r.Commit, r.Command)
	line("- %d interleaved rounds: %v measured after %v of warm-up%s", r.Settings.Rounds, r.Settings.Duration, r.Settings.WarmUp, quickText(r.Settings.Quick))
	for _, setup := range r.Homemade {
		line("- Go service on Redis, %s", setup)
	}
	line("\n| connections | system | requests/s | min–max | p50 ms | p99 ms | server CPU µs/request |\n| ---: | --- | ---: | ---: | ---: | ---: | ---: |")
	for _, c := range r.Settings.Connections {
		for _, row := range headlineSystems {
			for _, cell := range r.find(row[0], loadHot, c) {
				rate := cell.over(answeredOf)
				line("| %d | %s | %s | %s–%s | %s | %s | %s |", c, row[0], thousands(rate.Median), thousands(rate.Min), thousands(rate.Max),
					latency(cell.over(func(s *sample) float64 { return s.P50 })), latency(cell.over(func(s *sample) float64 { return s.P99 })),
					r.middle(serverOf, func(v float64) string { return fmt.Sprintf("%.1f", v) }, cell))
			}
		}
	}
	writeList(line, "Not measured", r.NotMeasured)
	writeList(line, "Failed runs", r.Failures)
	return b.String()
}

// concludeHeadline compares Scrip with the others, round by round.
func (r *peersReport) concludeHeadline() {
	r.Goals = nil
	for _, c := range r.Settings.Connections {
		of := func(figure func(*sample) float64, system string) map[int]float64 {
			return r.byRound(figure, r.find(system, loadHot, c)...)
		}
		compare := func(name, what string, goal float64, most bool, figure func(*sample) float64, other string) {
			r.Goals = append(r.Goals, newGoal(name, fmt.Sprintf("%d connections: %s", c, what), goal, most, "", ratios(of(figure, systemScrip), of(figure, other))))
		}
		compare("S1", "redemptions, to the Go service on Redis", forConnections(c, goalHomemade, goalHomemade64), false, answeredOf, systemHomemade)
		compare("S2", "processor time of the server, to the bare handler", forConnections(c, goalServer, goalServer64), true, serverOf, systemBare)
		compare("S3", "redemptions, to the answers of the bare handler", forConnections(c, goalBare, goalBare64), false, answeredOf, systemBare)
		compare("S10", "redemptions, to PostgreSQL", goalPostgres, false, answeredOf, systemPostgres)
		compare("N1", "redemptions, to Redis", goalRedis, false, answeredOf, systemRedis)
	}
}
