package core

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// BenchmarkBloomFilter is a look-up with the filter in front of the map and without
// it, of codes that were never issued and of codes that were. One of a size alone:
//
//	go test ./engine/internal/core -run '^$' -bench BenchmarkBloomFilter/1M -count 3
//
// 20M takes half a minute to fill and 2 GB of memory.
func BenchmarkBloomFilter(b *testing.B) {
	for _, size := range []struct {
		name  string
		codes uint64
	}{{"1M", 1_000_000}, {"20M", 20_000_000}} {
		b.Run(size.name, func(b *testing.B) { compareFilter(b, size.codes) })
	}
}

func compareFilter(b *testing.B, codes uint64) {
	group, query := filledGroup(b, codes), shard.Query{Project: 1, Rules: coupon.DefaultCodeRules()}
	var l shard.Look
	for _, asked := range []struct {
		name  string
		first uint64 // of as many numbers as there are codes
	}{{"unknown", codes}, {"issued", 0}} {
		want := asked.first == 0
		run := func(name string, look func()) {
			b.Run(asked.name+"/"+name, func(b *testing.B) {
				for i := range uint64(b.N) {
					query.Hash, query.Folded = numberedCode(query.Folded[:0], asked.first+spread(i)%codes)
					if look(); l.View.Found != want {
						b.Fatalf("%s: found: %v", query.Folded, !want)
					}
				}
			})
		}
		run("map", func() { group.State.Look(&query, &l) })
		run("filter+map", func() {
			if l.View = (tables.CodeView{}); group.Bloom.Filter.Test(tables.BloomKey(query.Hash)) {
				group.State.Look(&query, &l)
			}
		})
	}
}

// filledGroup is a shard with codes from 0 on, and its filter as the engine keeps it.
func filledGroup(b *testing.B, codes uint64) *ShardGroup {
	b.Helper()
	f, err := NewBloomFilter()
	if err != nil {
		b.Fatal(err)
	}
	s := shard.New(shard.Config{Last: coupon.Slots - 1, Epoch: 1, BloomFilter: f})
	b.Cleanup(s.Close)
	const now = int64(1_700_000_000_000)
	h := shard.Header{Kind: journal.KindImport, Epoch: 1, NotAfter: now, CatalogIndex: 1,
		ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil, FingerprintVersion: 1, Actor: 1}
	q := shard.Import{Project: 1, Rules: coupon.DefaultCodeRules(), Job: 1, Chunk: 1}
	var cmd []byte
	replies := make([]shard.Reply, 1)
	for done := uint64(0); done < codes; q.Chunk++ {
		q.Codes = q.Codes[:0]
		for ; len(q.Codes) < coupon.ImportChunkCodesMax && done < codes; done++ {
			hash, text := numberedCode(nil, done)
			q.Codes = append(q.Codes, tables.NewCode{Hash: hash, Issued: text, Spec: tables.Spec{Mask: tables.SpecLimit, Limit: 1}})
		}
		cmd = shard.AppendImport(shard.AppendHeader(cmd[:0], &h), &q)
		if err := s.Apply(now, [][]byte{cmd}, replies); err != nil || replies[0].Outcome != coupon.OK {
			b.Fatalf("%+v, %v", replies[0], err)
		}
	}
	err = f.Filter.Rebuild(context.Background(), uint64(s.Issued()), func(yield func(uint64) bool) error {
		s.BloomKeys(yield)
		return nil
	})
	if err != nil {
		b.Fatal(err)
	}
	return &ShardGroup{State: s, Bloom: f}
}

// numberedCode appends the text of code n, and returns a hash of it as good as the
// keyed one, which both ways would have to make first.
func numberedCode(dst []byte, n uint64) (coupon.Hash, []byte) {
	const digits = "0123456789abcdefghjkmnpqrstvwxyz"
	for i, x := 0, spread(n+1); i < 12; i, x = i+1, x>>5 {
		dst = append(dst, digits[x&31])
	}
	return coupon.Hash{Hi: spread(n + 2), Lo: spread(n + 3)}, dst
}

// spread is the finaliser of SplitMix64, which maps every number to another one.
func spread(x uint64) uint64 {
	x *= 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
