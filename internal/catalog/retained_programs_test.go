package catalog

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func (m *machine) program(name string) uint32 {
	create := newCampaign(name)
	create.CampaignType = wire.CampaignLoyaltyProgram

	return m.ok(create).Ordinal
}

func (m *machine) editRule(ordinal uint32, body []byte) {
	m.ok(&PutDocument{Project: 1, Kind: DocumentEarningRule, Document: ordinal, Basis: m.c.View().Document(ordinal).Version, Body: body})
}

// programAt encodes everything that a record with a catalog index earns by.
func programAt(t *testing.T, v View, ordinal uint32, index uint64) []byte {
	t.Helper()

	program, err := v.ProgramAt(v.Campaign(ordinal), index)
	if err != nil {
		t.Fatal(err)
	}

	rules, err := v.ProgramDocumentsAt(1, DocumentEarningRule, index)
	if err != nil {
		t.Fatal(err)
	}

	return append(encodeProgramSettings(program), mustMarshal(rules)...)
}

func TestEveryProgramVersionStaysReadable(t *testing.T) {
	m, rng := newShop(t), suite.Rand(t)
	m.version = Format8
	program := m.program("club")

	var views []View

	for step := range 200 {
		v := m.c.View()
		views = append(views, v)

		body := fmt.Appendf(nil, `{"a":%q}`, strings.Repeat("x", 500*rng.IntN(5)))
		rules := v.DocumentsOfCampaign(program)

		switch choice := rng.IntN(6); {
		case len(rules) == 0, choice == 0:
			m.ok(&PutDocument{Project: 1, Kind: DocumentEarningRule, Campaign: program, Body: body})
		case choice == 1:
			m.ok(&DeleteDocument{Project: 1, Kind: DocumentEarningRule, Document: rules[rng.IntN(len(rules))].Ordinal})
		case choice == 2:
			m.ok(&SetCampaignEnabled{Project: 1, Campaign: program, Enabled: !v.Campaign(program).Active})
		case choice == 3:
			m.ok(&UpdateCampaign{Project: 1, Campaign: program, Start: Set(int64(step + 1))})
		default:
			m.editRule(rules[rng.IntN(len(rules))].Ordinal, body)
		}
	}

	now := restored(t, m.c).View()

	for _, then := range views {
		if index := then.Index(); !bytes.Equal(programAt(t, now, program, index), programAt(t, then, program, index)) {
			t.Fatalf("the program at entry %d differs from what it was", index)
		}
	}
}

func TestProgramVersionsNeedFormat8(t *testing.T) {
	for format, isRetained := range map[uint32]bool{Format7: false, Format8: true} {
		m := newShop(t)
		m.version = format
		program := m.program("club")
		rule := m.ok(&PutDocument{Project: 1, Kind: DocumentEarningRule, Campaign: program, Body: []byte(`{}`)}).Ordinal

		for _, change := range []func(){
			func() { m.ok(&UpdateCampaign{Project: 1, Campaign: program, Start: Set[int64](1)}) },
			func() { m.editRule(rule, []byte(`{"off":true}`)) },
		} {
			before := m.c.View()
			change()

			after := m.c.View()
			fence, _ := after.SoftFence(1)
			retains, fences := after.RetainedBytes() > before.RetainedBytes(), fence == after.Index()

			if retains != isRetained || fences != isRetained {
				t.Errorf("format %d: retained = %v and fenced = %v, want %v", format, retains, fences, isRetained)
			}
		}
	}
}

func TestOldestProgramVersionsAreDropped(t *testing.T) {
	m := newShop(t)
	m.version = Format8

	pageOf := func(n int) []byte {
		return fmt.Appendf(nil, `{"%04d":%q}`, n, strings.Repeat("x", retainedPageBytes-len(`{"0000":""}`)))
	}
	rule := m.ok(&PutDocument{Project: 1, Kind: DocumentEarningRule, Campaign: m.program("club"), Body: pageOf(0)}).Ordinal

	var indexes []uint64
	for n := range programPagesMax + 1 {
		indexes = append(indexes, m.c.View().Index())
		m.editRule(rule, pageOf(n+1))
	}

	v := m.c.View()
	if got, want := v.RetainedBytes(), restored(t, m.c).View().RetainedBytes(); got != want {
		t.Errorf("retained bytes = %d, want %d", got, want)
	}

	for _, index := range indexes[:2] { // the second version replaces the first
		rules, err := v.ProgramDocumentsAt(1, DocumentEarningRule, index)
		if err != nil || len(rules) != 1 || !bytes.Equal(rules[0].Body, pageOf(1)) {
			t.Errorf("entry %d has %d rules and the error %v, want the second version", index, len(rules), err)
		}
	}
}
