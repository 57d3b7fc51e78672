package shard

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// A batch of unique codes out of very many: each row, text and index page is in
// memory and in no cache. Figures are of one code. Most of the time goes by until
// memory answers, so they show what the stage benchmarks with their one warm code
// cannot.

// coldCodes is how many there are: 60 MB of rows, texts and pages, above the caches
// of the machines that we measure on, and filled in two seconds.
const coldCodes = 1 << 20

// coldShard is a shard with codes of one campaign for a single use each.
func coldShard(b *testing.B) (*Shard, *Header) {
	b.Helper()
	s := New(Config{Last: coupon.Slots - 1, Epoch: 1})
	b.Cleanup(s.Close)
	h := &Header{Kind: journal.KindCampaign, Epoch: 1, NotAfter: coldNow + 10_000, CatalogIndex: 100,
		ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil, FingerprintVersion: 1, Fingerprint: 7, Actor: 1}
	coldApply(b, s, AppendCampaign(AppendHeader(nil, h), &tables.Campaign{Ordinal: 1, Project: 1, Limit: 1}))
	h.Kind = journal.KindImport
	q := Import{Project: 1, Campaign: 1, Rules: testRules, Job: 1}
	for n := uint64(0); n < coldCodes; {
		q.Codes, q.Chunk = q.Codes[:0], q.Chunk+1
		for ; len(q.Codes) < coupon.ImportChunkCodesMax && n < coldCodes; n++ {
			hash, text := coldCode(nil, n)
			q.Codes = append(q.Codes, tables.NewCode{Hash: hash, Issued: text})
		}
		coldApply(b, s, AppendImport(AppendHeader(nil, h), &q))
	}
	return s, h
}

const coldNow = int64(1_700_000_000_000)

func coldApply(b *testing.B, s *Shard, cmds ...[]byte) {
	b.Helper()
	replies := make([]Reply, len(cmds))
	if err := s.Apply(coldNow, cmds, replies); err != nil {
		b.Fatal(err)
	}
	for i := range replies {
		if replies[i].Outcome != coupon.OK {
			b.Fatalf("%+v", replies[i])
		}
	}
}

// coldCode is the text of code n and a hash as good as the keyed one.
func coldCode(dst []byte, n uint64) (coupon.Hash, []byte) {
	const digits = "0123456789abcdefghjkmnpqrstvwxyz"
	for i, x := 0, codec.SeqHash(n); i < 12; i, x = i+1, x>>5 {
		dst = append(dst, digits[x&31])
	}
	return coupon.Hash{Hi: codec.SeqHash(n + coldCodes), Lo: codec.SeqHash(n + 2*coldCodes)}, dst
}

const coldBatch = 100

// BenchmarkColdLook looks at codes as the evaluation of a batch does.
func BenchmarkColdLook(b *testing.B) {
	s, _ := coldShard(b)
	var queries [coldBatch]Query
	var looks [coldBatch]Look
	n := uint64(0)
	for b.Loop() {
		i := n % coldBatch
		if i == 0 {
			var hashes [coldBatch]coupon.Hash
			for k := range queries {
				q := &queries[k]
				q.Project, q.Rules = 1, testRules
				q.Hash, q.Folded = coldCode(q.Folded[:0], codec.SeqHash(n+uint64(k))%coldCodes)
				hashes[k] = q.Hash
				s.PrefetchIndex(q.Hash)
			}
			s.Prefetch(hashes[:])
		}
		if s.Look(&queries[i], &looks[i]); !looks[i].View.Found {
			b.Fatalf("%s is not there", queries[i].Folded)
		}
		n++
	}
}

// BenchmarkColdApply uses each code once, a batch an entry. Writing the commands is
// part of it.
func BenchmarkColdApply(b *testing.B) {
	var s *Shard
	var h *Header
	var places []uint32 // in no order, as far as memory knows
	q := Redeem{Project: 1, Campaign: 1, Order: 10_000, Discount: 1_000, Applied: 1_000, Currency: 840}
	cmds, replies := make([][]byte, coldBatch), make([]Reply, coldBatch)
	for n := range uint64(b.N) {
		if n%coldCodes == 0 {
			b.StopTimer()
			s, h = coldShard(b)
			h.Kind, places = journal.KindRedeem, places[:0]
			for i := range uint32(coldCodes) {
				slot, ordinal, _ := s.Place(i * 0x9E3779B1 % coldCodes)
				places = append(places, journal.PackPlace(slot, ordinal))
			}
			b.StartTimer()
		}
		h.Slot, q.Ordinal = journal.UnpackPlace(places[n%coldCodes])
		h.Key = coupon.Hash{Hi: codec.SeqHash(n), Lo: n + 1}
		i := n % coldBatch
		cmds[i] = AppendRedeem(AppendHeader(cmds[i][:0], h), &q)
		if i < coldBatch-1 {
			continue
		}
		if err := s.Apply(coldNow, cmds, replies); err != nil || replies[i].Outcome != coupon.OK {
			b.Fatalf("%+v, %v", replies[i], err)
		}
	}
}
