package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

const (
	// goalPause is in milliseconds.
	goalPause = 5
	// pausesWarm codes, or half of the total, are excluded to skip the shard's initial allocation.
	pausesWarm = 100_000
	snapshots  = 5
	// pausesCampaign and pausesProject own the codes.
	pausesCampaign, pausesProject = 1, 1
)

// pauses measures the longest exclusive hold on a shard during imports and snapshot creation,
// without a log or disk. It reports thread CPU time, which includes page faults but excludes other
// processes.
func (r *scaleRun) pauses(ctx context.Context, _ string) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	f := newFiller(r.nextSeed())
	defer f.s.Close()
	if err := f.open(); err != nil {
		return err
	}
	var first, grown pause
	for f.created < r.Codes {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		p := &grown
		if f.created < min(pausesWarm, r.Codes/2) {
			p = &first
		}
		if err := f.add(p); err != nil {
			return err
		}
	}
	var moment, beside pause
	for range snapshots {
		if err := f.snapshot(&moment, &beside); err != nil {
			return err
		}
	}
	codes := thousands(float64(r.Codes))
	r.goal("N5", fmt.Sprintf("longest pause to apply %d new codes, while tables grow to %s", coupon.ImportChunkCodesMax, codes),
		goalPause, " ms", millis(grown.used))
	r.goal("N5", fmt.Sprintf("longest pause to start a snapshot of %s codes", codes), goalPause, " ms", millis(moment.used))
	r.note("the same by the clock on the wall: %.1f ms and %.1f ms; for an entry beside a snapshot that is written %.1f ms",
		millis(grown.wall), millis(moment.wall), millis(beside.wall))
	return nil
}

func millis(d time.Duration) float64 { return d.Seconds() * 1e3 }

type pause struct{ used, wall time.Duration }

func (p *pause) measure(f func() error) error {
	start, used := time.Now(), threadTime()
	err := f()
	p.used, p.wall = max(p.used, threadTime()-used), max(p.wall, time.Since(start))
	return err
}

// filler issues codes in a shard, a chunk an entry.
type filler struct {
	s       *shard.Shard
	secret  *coupon.Secret
	codes   bench.Codes
	created uint64
	header  shard.Header
	chunk   shard.Import
	cmd     []byte
}

func newFiller(seed uint64) *filler {
	rules := coupon.CodeRules{Version: coupon.CodeRulesVersion}
	return &filler{
		s:      shard.New(shard.Config{Last: coupon.Slots - 1, Epoch: 1}),
		secret: coupon.NewSecret([32]byte{1}), codes: bench.NewCodes(seed),
		header: shard.Header{Epoch: 1, NotAfter: 1, CatalogIndex: 1, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil},
		chunk: shard.Import{Project: pausesProject, Campaign: pausesCampaign, Rules: rules, Job: 1,
			Codes: make([]tables.NewCode, coupon.ImportChunkCodesMax)},
	}
}

func (f *filler) open() error {
	f.header.Kind = journal.KindCampaign
	f.cmd = shard.AppendCampaign(shard.AppendHeader(nil, &f.header), &tables.Campaign{Ordinal: pausesCampaign, Project: pausesProject, Limit: 1})
	f.header.Kind = journal.KindImport
	return f.apply()
}

func (f *filler) apply() error {
	replies := make([]shard.Reply, 1)
	if err := f.s.Apply(1, [][]byte{f.cmd}, replies); err != nil {
		return err
	}
	if r := &replies[0]; r.Outcome != coupon.OK || r.Failed > 0 {
		return fmt.Errorf("the shard answers %v, %d codes failed", r.Outcome, r.Failed)
	}
	return nil
}

// add issues one chunk. Only its application counts.
func (f *filler) add(p *pause) error {
	f.chunk.Chunk++
	for i := range f.chunk.Codes {
		text := f.codes.Append(nil, f.created)
		f.chunk.Codes[i] = tables.NewCode{Hash: f.secret.Hash("project", coupon.DomainCode, text), Issued: text}
		f.created++
	}
	f.cmd = shard.AppendImport(shard.AppendHeader(f.cmd[:0], &f.header), &f.chunk)
	return p.measure(f.apply)
}

// snapshot takes one and writes it, and adds codes meanwhile.
func (f *filler) snapshot(moment, beside *pause) error {
	var taken *tables.Snapshot
	if err := moment.measure(func() (err error) { taken, err = f.s.Snapshot(); return err }); err != nil {
		return err
	}
	written := make(chan error, 1)
	go func() { _, err := taken.WriteTo(io.Discard); written <- err }()
	for {
		select {
		case err := <-written:
			taken.Release()
			return err
		default:
		}
		if err := f.add(beside); err != nil {
			taken.Release()
			return errors.Join(err, <-written)
		}
	}
}
