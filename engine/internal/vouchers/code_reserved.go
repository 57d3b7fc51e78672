package vouchers

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/codepool"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// reservedExportsMax and purposeCharsMax bound the document's size.
const reservedExportsMax, purposeCharsMax = 20, 100

// FreeSpans returns the issue times of its existing unreserved codes.
func (svc *Service) FreeSpans(v catalog.View, m *catalog.Campaign) (free shard.Spans) {
	reserved, after, now := svc.domain.ReservedSpans(v, m), int64(0), int64(0)
	slices.SortFunc(reserved, func(a, b shard.Span) int { return cmp.Compare(a.After, b.After) })
	for _, g := range svc.core.Shards {
		now = max(now, g.State.Now())
	}
	for _, s := range append(reserved, shard.Span{After: now}) {
		if s.After > after {
			free = append(free, shard.Span{After: after, Until: s.After})
		}
		after = s.Until
	}
	return free
}

// countFree counts a campaign's unassigned codes issued within the spans.
func (svc *Service) countFree(m *catalog.Campaign, in shard.Spans) (n int64, err error) {
	var found []journal.CodePlace
	for _, g := range svc.core.Shards {
		search := shard.FreeCodes{Campaign: m.Ordinal, Shared: domain.IsShared(m), Among: in.Has}
		for done := false; !done; n += int64(len(found)) {
			found, done = search.Find(g.State, found[:0], codepool.CodesMax)
		}
		if search.Err != nil {
			return 0, search.Err
		}
	}
	return n, nil
}

// CountForExport is countFree, excluding multi-use codes if singleUse is set.
func (svc *Service) CountForExport(v catalog.View, m *catalog.Campaign, in shard.Spans, singleUse bool) (int64, error) {
	n, err := svc.countFree(m, in)
	if err != nil || !singleUse || m.Voucher.Type != wire.VoucherDiscount {
		return n, err
	}

	value, err := svc.valueOf(v, v.Project(m.Project), m, n, &in)

	return max(0, n-value.multiUse), err
}

// IsSingleUse reports whether a campaign's codes are single-use by default.
func IsSingleUse(m *catalog.Campaign) bool {
	return m.Voucher.Type == wire.VoucherDiscount && m.Voucher.Quantity == 1 && !domain.IsShared(m)
}

// IsFreeIn reports whether countFree counts a code.
func (svc *Service) IsFreeIn(m *catalog.Campaign, in shard.Spans, id string) (bool, error) {
	var l shard.Look
	r := svc.domain.Resolve(svc.core.Catalog.View().Project(m.Project), id, nil)

	if err := r.Lookup(&l); err != nil || !l.View.Found || !in.Has(l.View.Created) {
		return false, err
	}

	return r.Group.State.CheckFree(journal.CodePlace{Slot: l.View.Slot, Ordinal: l.View.Ordinal}, domain.IsShared(m))
}

// CheckReservable rejects a campaign with a shared code.
func CheckReservable(c *core.Call, m *catalog.Campaign) error {
	if domain.IsShared(m) {
		return core.Field(c, wire.KeyInvalidPayload, "keep_codes", "is only for codes assigned to a single customer, but this code is public")
	}
	return nil
}

// ReserveForExport reserves a campaign's free codes and returns their issue times. It is idempotent.
func (svc *Service) ReserveForExport(ctx context.Context, c *core.Call, m *catalog.Campaign, purpose string, singleUse bool) (id string, issued shard.Spans, err error) {
	if err := CheckReservable(c, m); err != nil {
		return "", nil, err
	}
	key := svc.core.Identify(c, core.OpReservedCodes, 0).Key
	id = fmt.Sprintf("file_%016x", key.Hi)
	err = svc.editReservedExports(ctx, c, m, func(v catalog.View, files []domain.ReservedExport) ([]domain.ReservedExport, error) {
		if i := slices.IndexFunc(files, func(f domain.ReservedExport) bool { return f.ID == id }); i >= 0 {
			issued = files[i].Issued
			return files, nil
		}
		if len(files) >= reservedExportsMax {
			return nil, core.Field(c, wire.KeyInvalidPayload, "keep_codes", fmt.Sprintf("is limited to %d exports per campaign", reservedExportsMax))
		}
		issued = svc.FreeSpans(v, m)
		codes, err := svc.CountForExport(v, m, issued, singleUse)
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		if codes == 0 {
			return nil, ErrNoFreeCodes(c)
		}
		return append(files, domain.ReservedExport{ID: id, Purpose: string([]rune(purpose)[:min(utf8.RuneCountInString(purpose), purposeCharsMax)]),
			By: svc.core.ShardActor(c), At: svc.core.ExpiryTime(v), Issued: issued, Codes: codes, SingleUse: singleUse}), nil
	})
	return id, issued, err
}

// ErrNoFreeCodes returns the error for an export that would be empty.
func ErrNoFreeCodes(c *core.Call) error {
	return core.Fail(c, wire.KeyNoVoucherSuitableForPublishing, "The campaign has no unassigned codes")
}

// ReservedForExport returns the issue times of an export's codes, and whether it has only single-use ones.
func (svc *Service) ReservedForExport(c *core.Call, m *catalog.Campaign, id string) (issued shard.Spans, singleUse bool, err error) {
	if f, ok := svc.reservedExportByID(svc.core.Catalog.View(), m, id); ok {
		return f.Issued, f.SingleUse, nil
	}
	return nil, false, core.Missing(c, domain.ReservedCodesKind.Name, id)
}

// ExportPurpose returns an export's purpose and whether its codes are still reserved.
func (svc *Service) ExportPurpose(v catalog.View, m *catalog.Campaign, id string) (purpose string, reserved bool) {
	f, reserved := svc.reservedExportByID(v, m, id)
	return f.Purpose, reserved
}

func (svc *Service) reservedExportByID(v catalog.View, m *catalog.Campaign, id string) (domain.ReservedExport, bool) {
	_, files := svc.domain.ReservedExports(v, m)
	if i := slices.IndexFunc(files, func(f domain.ReservedExport) bool { return f.ID == id }); i >= 0 {
		return files[i], true
	}
	return domain.ReservedExport{}, false
}

// FreeKeptCodes makes codes reserved for an export assignable again.
func (svc *Service) FreeKeptCodes(ctx context.Context, c core.Call, campaign, id string) error {
	m, err := svc.domain.FindCampaign(ctx, &c, campaign, core.RoleUser)
	if err != nil {
		return err
	}
	if _, _, err := svc.ReservedForExport(&c, m, id); err != nil {
		return err
	}
	return svc.editReservedExports(ctx, &c, m, func(_ catalog.View, files []domain.ReservedExport) ([]domain.ReservedExport, error) {
		return slices.DeleteFunc(files, func(f domain.ReservedExport) bool { return f.ID == id }), nil
	})
}

// editReservedExports edits a campaign's exports, retrying on conflict.
func (svc *Service) editReservedExports(ctx context.Context, c *core.Call, m *catalog.Campaign, edit func(catalog.View, []domain.ReservedExport) ([]domain.ReservedExport, error)) error {
	keyless := *c
	keyless.Key = ""
	for range core.EditAttemptsMax {
		v := svc.core.Catalog.View()
		old, files := svc.domain.ReservedExports(v, m)
		files, err := edit(v, slices.Clone(files))
		if err != nil {
			return err
		}
		put := &catalog.PutDocument{Key: m.ID, Campaign: m.Ordinal, Body: json.RawMessage(domain.MustJSON(&domain.ReservedCodesContent{Files: files}))}
		if old != nil {
			put.Document, put.Basis = old.Ordinal, old.Version
		}
		if _, err := svc.core.PutDocument(ctx, &keyless, domain.ReservedCodesKind, put.Body, put); !core.IsWriteConflict(err) {
			return err
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "The campaign's exports were modified concurrently; try again")
}

// KeptCodes reports a campaign's available codes, their potential cost, and the codes reserved for
// exports.
func (svc *Service) KeptCodes(ctx context.Context, c core.Call, campaign string) (*wire.KeptCodes, error) {
	m, err := svc.domain.FindCampaign(ctx, &c, campaign, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	p, free := domain.ProjectOf(&c, v), svc.FreeSpans(v, m)
	out := &wire.KeptCodes{Object: "kept_codes", Files: []wire.KeptFile{}}
	if out.Free, err = svc.countFree(m, free); err != nil {
		return nil, core.AsWire(&c, err)
	}
	w, err := svc.valueOf(v, p, m, out.Free, &free)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	out.FreeMost, out.FreeOfManyUses, out.OfManyUses = svc.withinLimits(p, m, w).Most, w.multiUse, w.named
	if out.SingleUse = IsSingleUse(m); out.SingleUse {
		out.SingleUseMost = svc.withinLimits(p, m, w.singleUse).Most
	}
	_, files := svc.domain.ReservedExports(v, m)
	for _, f := range slices.Backward(files) {
		file := wire.KeptFile{ID: f.ID, Purpose: f.Purpose, First: f.Codes, SingleUse: f.SingleUse,
			By: svc.domain.RenderActor(&c, v, f.By), CreatedAt: wire.Time(f.At)}
		if file.Codes, err = svc.CountForExport(v, m, f.Issued, f.SingleUse); err != nil {
			return nil, core.AsWire(&c, err)
		}
		for _, s := range f.Issued {
			file.Made = append(file.Made, wire.KeptSpan{After: wire.Time(s.After), Until: wire.Time(s.Until)})
		}
		out.Kept, out.Files = out.Kept+file.Codes, append(out.Files, file)
	}
	out.Taken = max(0, svc.domain.CountCodes(m)-out.Free-out.Kept)
	return out, nil
}
