package tables

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
)

// crowdedSlot gets all codes of these tests, so that they share pages.
const crowdedSlot = 7

func crowdedText(ordinal uint32) *Text {
	text := fmt.Sprint("CODE-", ordinal)
	return &Text{Project: 1, Rules: textRules, Hash: hashOf(text).In(crowdedSlot), Folded: []byte(text)}
}

func addCrowded(s *Set, n uint32) {
	issue := s.Codes.AddIssue(1, 0, textRules)

	for range n {
		text := crowdedText(s.Codes.slots[crowdedSlot].rows.n)
		s.Codes.Add(issue, &NewCode{Hash: text.Hash, Issued: text.Folded}, Code{})
	}
}

func appendBatch(s *Set, batch []byte) {
	s.Journal.Append(crowdedSlot, &journal.Record{Kind: journal.KindRetire, Details: journal.AppendDetail(nil, journal.TagRetired, batch)})
}

func retireCrowded(s *Set, ordinals []uint32) {
	for len(ordinals) > 0 {
		batch, n := s.Codes.Retire(crowdedSlot, ordinals)
		appendBatch(s, batch)
		ordinals = ordinals[n:]
	}
}

// crowdedCode returns a resident or retired code, by its text.
func crowdedCode(s *Set, ordinal uint32) Code {
	code := s.Codes.Find(crowdedText(ordinal), new([]byte))
	if !code.Exists() {
		code, _ = s.Codes.RetiredWithText(crowdedText(ordinal), retired.Found{}, new([]byte))
	}

	return code
}

// crowdedModel is the expected state of a slot.
type crowdedModel struct {
	rng   *rand.Rand
	codes []crowdedState
}

type crowdedState struct {
	id      coupon.ID
	updated int64
	uses    int64
}

var crowdedCustomer = coupon.ID{Slot: 1, Seq: 1}

// change adds, retires, revives or edits random codes.
func (m *crowdedModel) change(s *Set) {
	defer s.Tx.Commit()

	ordinal := m.rng.Uint32N(uint32(max(len(m.codes), 1)))
	place := journal.CodePlace{Slot: crowdedSlot, Ordinal: ordinal}

	switch choice := m.rng.IntN(10); {
	case len(m.codes) == 0 || choice == 0:
		s.Journal.SetGeneration(uint16(m.rng.IntN(3)))

		for range 1 + m.rng.IntN(20) {
			addCrowded(s, 1)
			m.codes = append(m.codes, crowdedState{id: s.Codes.At(crowdedSlot, uint32(len(m.codes))).ID()})
		}
	case choice == 1:
		end := min(ordinal+m.rng.Uint32N(80), uint32(len(m.codes)))
		resident := slices.Collect(s.Codes.slots[crowdedSlot].rows.resident(ordinal, end))
		retireCrowded(s, slices.DeleteFunc(resident, func(uint32) bool { return m.rng.IntN(20) == 0 }))
	case s.Codes.IsRetired(place):
		s.Codes.Revive(s.Codes.RetiredAt(place, retired.Found{}))
	case choice%2 == 0:
		m.codes[ordinal].updated = 1 + m.rng.Int64N(1000)
		s.Codes.At(crowdedSlot, ordinal).SetUpdated(m.codes[ordinal].updated)
	default:
		m.codes[ordinal].uses++
		s.Uses.Add(place, crowdedCustomer, 1)
	}
}

func (m *crowdedModel) check(t *testing.T, s *Set) {
	t.Helper()

	for i, want := range m.codes {
		code := crowdedCode(s, uint32(i))
		if !code.Exists() {
			t.Fatalf("code %d is missing", i)
		}

		got := crowdedState{id: s.Codes.ID(code.Place()), updated: viewOf(code).Updated}
		got.uses, _ = s.Uses.Count(code.Place(), crowdedCustomer)

		for _, uses := range code.RetiredUses() {
			got.uses += uses
		}

		if got != want || code.ID() != want.id {
			t.Fatalf("code %d = %+v, want %+v", i, got, want)
		}
	}
}

func TestRetirementKeepsCodesAndOpenSnapshots(t *testing.T) {
	for seed := range uint64(20) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()

			s, m := newSet(t), &crowdedModel{rng: rand.New(rand.NewPCG(seed, 0))}

			for range 4 {
				for range 60 {
					m.change(s)
				}

				want := imageOf(t, s)
				restored := restore(t, want)
				m.check(t, restored)
				equal(t, "restored budget", restored.Budget.logical(), s.Budget.logical())
				equal(t, "restored retired codes", restored.Codes.Retired(), s.Codes.Retired())

				snap, changes := s.Snapshot(), 0
				changeSome := func() {
					if changes++; changes < 200 {
						m.change(s)
					}
				}

				var got bytes.Buffer
				_, err := WriteWithHooks(snap, &got, WriteHooks{AfterRow: changeSome})
				must(t, err)
				snap.Release()

				equal(t, "the snapshot is unaffected", bytes.Equal(got.Bytes(), want), true)
				m.check(t, s)
			}
		})
	}
}

func TestResidentCodesKeepLittleMemoryOfRetiredOnes(t *testing.T) {
	const codes, survivorEvery = 8 * orderPageCodes, 50

	s := newSet(t)
	addCrowded(s, codes)

	var ordinals []uint32
	for ordinal := range uint32(codes) {
		if ordinal%survivorEvery != 0 {
			ordinals = append(ordinals, ordinal)
		}
	}

	retireCrowded(s, ordinals)
	s.Tx.Commit()

	log := s.Codes.CreationLog()
	for _, page := range log.SparsePages() {
		appendBatch(s, s.Codes.Trim(page))
	}

	for _, s := range andRestored(t, s) {
		survivors, tables := int64(codes-len(ordinals)), s.Memory().Tables

		if each := (tables.Codes + tables.Indexes) / survivors; each > 80 {
			t.Errorf("a surviving code takes %d bytes, want at most 80", each)
		}

		log := s.Codes.CreationLog()
		_, isResident := log.Place(codes - 1)
		equal(t, "the last page of the creation log is resident", isResident, false)
		equal(t, "codes ever issued", log.Codes(), codes)
	}
}

func TestCountersOfACrowdedSlotStayInMemory(t *testing.T) {
	s := newSet(t)
	addCrowded(s, 1)
	place := journal.CodePlace{Slot: crowdedSlot}

	for n := range uint64(movableUsesMax + 1) {
		s.Uses.Add(place, coupon.ID{Seq: n + 1}, 1)
	}

	retireCrowded(s, []uint32{0})

	for _, s := range andRestored(t, s) {
		uses, _ := s.Uses.Count(place, coupon.ID{Seq: 1})
		equal(t, "uses in memory", uses, 1)
		equal(t, "bytes of retired counters", len(crowdedCode(s, 0).Stored().Uses), 0)
	}
}
