package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// retirer moves codes, their publications and pages of the creation log to the journal, and packs issues. It
// ignores the budget, so that it can relieve a full shard.
type retirer struct {
	gate      *gate
	recorder  *recorder
	residence *residenceRules

	codes  *tables.Codes
	meters *tables.Meters

	body Retire
	view tables.CodeView
}

func (rt *retirer) applyRetire(h *Header, body []byte, r *Reply) error {
	q := &rt.body
	q.KeepsGroupings = false

	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	if rt.gate.isLate(h) {
		r.Outcome = coupon.TooLate
		return nil
	}

	recorded := rt.residence.recordedCodes(h.Slot)

	ordinals := slices.DeleteFunc(q.Ordinals, func(ordinal uint32) bool {
		code := rt.codes.At(h.Slot, ordinal)
		if !code.Exists() || recorded[ordinal] {
			return true
		}

		code.Read(&rt.view)

		return rt.residence.mustStay(code, &rt.view)
	})

	if q.KeepsGroupings {
		for _, ordinal := range ordinals {
			rt.codes.KeepGrouping(rt.codes.At(h.Slot, ordinal))
		}
	}

	if len(ordinals) > 0 {
		batch, codes := rt.codes.Retire(h.Slot, ordinals)
		rt.record(h, batch, codes, r)
	}

	return nil
}

func (rt *retirer) applyTrimCreations(h *Header, body []byte, r *Reply) error {
	var q TrimCreations
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	switch {
	case rt.gate.isLate(h):
		r.Outcome = coupon.TooLate
	case rt.codes.CanTrim(q.Page):
		rt.record(h, rt.codes.Trim(q.Page), 0, r)
	}

	return nil
}

func (rt *retirer) applyRetirePublications(h *Header, body []byte, r *Reply) error {
	q := &rt.body
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	if rt.gate.isLate(h) {
		r.Outcome = coupon.TooLate
		return nil
	}

	rows := slices.DeleteFunc(q.Ordinals, func(row uint32) bool { return !rt.meters.CanRetire(h.Slot, row) })
	if len(rows) > 0 {
		rt.record(h, rt.meters.Retire(h.Slot, rows), 0, r)
	}

	return nil
}

func (rt *retirer) applyPackIssues(h *Header, body []byte, r *Reply) error {
	var q PackIssues
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	from, to := rt.codes.UnpackedIssuePages()
	isNext := q.Page == from && from < to

	switch {
	case rt.gate.isLate(h):
		r.Outcome = coupon.TooLate
	case isNext && rt.codes.LastRetirement() != 0:
		rt.codes.PackIssues()
	}

	return nil
}

func (rt *retirer) record(h *Header, batch []byte, codes int, r *Reply) {
	rec := rt.recorder.begin(&Header{Kind: journal.KindRetire})
	rec.Ordinal, rec.Uses, rec.Details = journal.NoCode, int64(codes), journal.AppendDetail(nil, journal.TagRetired, batch)

	rt.recorder.append(h.Slot, rec)
	r.fill(rec)
}
