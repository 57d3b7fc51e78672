package shard

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/shard/tables"
)

// The model knows nothing of retirement, so any reply or read that it changes shows here (S18).
//
//test:norace
func TestModelWithRetiredCodes(t *testing.T) {
	t.Parallel()

	for name, run := range map[string]func(*rapid.T, *pair){"all kinds": modelOfAllKinds, "orders": modelOfOrders} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			suite.Check(t, func(t *rapid.T) {
				p := newPair(t)
				p.index = &modelIndex{history: &p.history}
				p.quiet.UseIndex(p.index)
				p.moved.UseIndex(p.index)

				run(t, p)
			})
		})
	}
}

func newPair(t *rapid.T) *pair {
	return &pair{t: t, quiet: modelShard(quietShards), moved: modelShard(movedShards), m: newModel()}
}

func (p *pair) close() {
	p.quiet.Close()
	p.moved.Close()
}

// propose applies a command as the engine does, with the retired codes that it asks for.
func (p *pair) propose(stamp int64, c *command) [2]Reply {
	replies := p.apply(stamp, c.h.Kind, c.encode())

	for attempt := 0; replies[0].NeedsRetired; attempt++ {
		cmd, err := p.quiet.WithRetired(c.encode(), replies[0].Retired)
		if err != nil || attempt == 2 {
			p.t.Fatalf("%v still needs retired codes after %d attempts: %v", c.h.Kind, attempt, err)
		}

		replies = p.apply(stamp, c.h.Kind, cmd)
	}

	return replies
}

// retire retires most codes, and may archive the resulting records.
func (p *pair) retire() {
	p.archiveOld()

	for _, code := range p.m.codes {
		if !pick(p.gen, "retire", true, true, true, false) {
			continue
		}

		h := Header{Kind: journal.KindRetire, Slot: code.place.Slot, Epoch: 1, NotAfter: tables.AlwaysUntil}
		cmd := AppendRetire(AppendHeader(nil, &h), &Retire{Ordinals: []uint32{uint32(code.place.Seq)}, KeepsGroupings: code.place.Slot%2 == 0})

		if reply := p.apply(p.m.now, journal.KindRetire, cmd)[0]; reply.Seq != 0 {
			p.m.event(&Header{Kind: journal.KindRetire}, h.Slot, journal.KindRetire)
		}
	}

	if pick(p.gen, "retire publications", true, true, false) {
		p.retirePublications()
	}

	if pick(p.gen, "archive the batches", true, false) {
		p.archiveOld()
	}
}

func (p *pair) retirePublications() {
	var slots []uint16
	for _, publication := range p.m.publications {
		slots = append(slots, publication.customer.Slot, publication.q.Source.Slot())
	}

	for _, slot := range slots {
		h := Header{Kind: journal.KindRetirePublications, Slot: slot, Epoch: 1, NotAfter: tables.AlwaysUntil}
		cmd := AppendRetire(AppendHeader(nil, &h), &Retire{Ordinals: p.quiet.FindDeadPublications(slot)})

		if reply := p.apply(p.m.now, h.Kind, cmd)[0]; reply.Seq != 0 {
			p.m.event(&Header{Kind: journal.KindRetire}, slot, journal.KindRetire)
		}
	}
}

// modelIndex finds retired codes by reading all records. It lags until it is asked to catch up.
type modelIndex struct {
	history *[]string
	upTo    int
}

func (x *modelIndex) find(slot uint16, matches func(*retired.Code) bool) (retired.Found, error) {
	found, seen := retired.Found{UpTo: uint64(x.upTo)}, map[uint32]bool{}

	for _, rec := range slices.Backward((*x.history)[:x.upTo]) {
		batch, isBatch := tables.BatchOf([]byte(rec))
		if !isBatch || batch.Chain != slot {
			continue
		}

		for code := range retired.List(batch.Content).All() {
			if !seen[code.Place] && matches(&code) {
				found.Codes = found.Codes.With(&code)
			}

			seen[code.Place] = true
		}
	}

	return found, nil
}

func (x *modelIndex) MayContain(uint16, uint32, uint64) bool { return true }

func (x *modelIndex) ByHash(slot uint16, hash uint32) (retired.Found, error) {
	return x.find(slot, func(c *retired.Code) bool { return c.Hash == hash })
}

func (x *modelIndex) ByOrdinal(slot uint16, ordinal uint32) (retired.Found, error) {
	return x.find(slot, func(c *retired.Code) bool { return c.Ordinal() == ordinal })
}

func (x *modelIndex) Publication(name coupon.Hash) (retired.FoundPublication, error) {
	found := retired.FoundPublication{UpTo: uint64(x.upTo)}

	for _, rec := range (*x.history)[:x.upTo] {
		batch, isBatch := tables.BatchOf([]byte(rec))
		if !isBatch || batch.Chain != retired.PublicationChain(name.Slot()) {
			continue
		}

		if entry, isListed := retired.Publications(batch.Content).Find(name); isListed {
			found.Entry = entry
		}
	}

	return found, nil
}

func (x *modelIndex) CreationPage(uint32) (retired.CreationPage, error) { return nil, nil }

func (x *modelIndex) TryCatchUp(chain uint16) error { return x.CatchUp(chain) }

func (x *modelIndex) CatchUp(uint16) error {
	x.upTo = len(*x.history)
	return nil
}
