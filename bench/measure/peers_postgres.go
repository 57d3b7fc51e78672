package main

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/bench"
)

// postgresRateMax bounds the unique codes of a run.
const postgresRateMax = 20_000

func (p *peersRun) postgres(ctx context.Context, dir string) (err error) {
	bin, ok := findPostgres()
	if !ok {
		p.missing(postgresHint)
		return nil
	}
	server, err := startPostgres(ctx, bin, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, server.stop()) }()
	if p.report.Versions[systemPostgres], err = server.version(ctx); err != nil {
		return err
	}
	for _, name := range []string{loadHot, loadUnique} {
		for _, c := range []int{1, 32, 64} {
			l := p.peerLoad(name, c, postgresRateMax)
			if err := server.fill(ctx, l); err != nil {
				return err
			}
			result, acks, err := bench.DrivePeer(ctx, server.peer(ctx), l)
			if err != nil {
				return err
			}
			p.record(systemPostgres, name, c, result, server.audit(ctx, l, acks))
		}
	}
	return nil
}
