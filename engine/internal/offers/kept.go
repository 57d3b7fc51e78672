package offers

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Codes reserved for an export are never published. An export covers all codes of its campaign that
// were free at the time, so one small document of issue time spans identifies them. The document
// raises the campaign's fence, so every later publication sees it (P7).

var keptKind = core.DocumentKind{Kind: catalog.DocumentKept, Name: "file", Op: core.OpKept, Invalid: wire.KeyInvalidPayload, Fence: catalog.CampaignFence}

// keptFilesMax and purposeCharsMax bound the document's size.
const keptFilesMax, purposeCharsMax = 20, 100

type keptContent struct {
	Files []keptFile `json:"files"`
}

type keptFile struct {
	ID      string      `json:"id"`
	Purpose string      `json:"purpose,omitempty"`
	By      uint32      `json:"by,omitempty"`
	At      int64       `json:"at"`
	Issued  shard.Spans `json:"issued"`
	// Codes is the initial count. SingleUse excludes multi-use codes.
	Codes     int64 `json:"codes,omitempty"`
	SingleUse bool  `json:"single_use,omitempty"`
}

// keptOf returns a campaign's exports. The document is nil if there never were any.
func (e *Offers) keptOf(v catalog.View, m *catalog.Campaign) (*catalog.Document, []keptFile) {
	d, _ := v.DocumentByRef(m.Project, keptKind.Kind, m.ID)
	if content, ok := e.kept.Of(d); ok {
		return d, content.Files
	}
	return d, nil
}

// KeptSpans returns the issue times of a campaign's reserved codes.
func (e *Offers) KeptSpans(v catalog.View, m *catalog.Campaign) (all shard.Spans) {
	_, files := e.keptOf(v, m)
	for i := range files {
		all = append(all, files[i].Issued...)
	}
	return all
}

// FreeSpans returns the issue times of its existing unreserved codes.
func (e *Offers) FreeSpans(v catalog.View, m *catalog.Campaign) (free shard.Spans) {
	kept, after, now := e.KeptSpans(v, m), int64(0), int64(0)
	slices.SortFunc(kept, func(a, b shard.Span) int { return cmp.Compare(a.After, b.After) })
	for _, g := range e.core.Shards {
		now = max(now, g.State.Now())
	}
	for _, s := range append(kept, shard.Span{After: now}) {
		if s.After > after {
			free = append(free, shard.Span{After: after, Until: s.After})
		}
		after = s.Until
	}
	return free
}

// countFree counts a campaign's unassigned codes issued within the spans.
func (e *Offers) countFree(m *catalog.Campaign, in shard.Spans) (n int64) {
	var found []shard.CodePlace
	for _, g := range e.core.Shards {
		search := shard.FreeCodes{Campaign: m.Ordinal, Shared: IsShared(m), Among: in.Has}
		for done := false; !done; n += int64(len(found)) {
			found, done = search.Find(g.State, found[:0], poolCodesMax)
		}
	}
	return n
}

// CountForFile is countFree, excluding multi-use codes if singleUse is set.
func (e *Offers) CountForFile(v catalog.View, m *catalog.Campaign, in shard.Spans, singleUse bool) int64 {
	n := e.countFree(m, in)
	if singleUse && m.Voucher.Type == wire.VoucherDiscount {
		n -= e.worthOf(v, v.Project(m.Project), m, n, &in).ofManyUses
	}
	return max(0, n)
}

// IsSingleUse reports whether a campaign's codes are single-use by default.
func IsSingleUse(m *catalog.Campaign) bool {
	return m.Voucher.Type == wire.VoucherDiscount && m.Voucher.Quantity == 1 && !IsShared(m)
}

// IsFreeIn reports whether countFree counts a code.
func (e *Offers) IsFreeIn(m *catalog.Campaign, in shard.Spans, id string) bool {
	var l shard.Look
	r := e.Resolve(e.core.Catalog.View().Project(m.Project), id, nil)
	r.Look(&l)
	return l.View.Found && in.Has(l.View.Created) && r.Group.State.IsFree(shard.CodePlace{Slot: l.View.Slot, Ordinal: l.View.Ordinal}, IsShared(m))
}

// CampaignOfFile finds a campaign and waits until all acknowledged codes are visible.
func (e *Offers) CampaignOfFile(ctx context.Context, c *core.Call, ref, role string) (*catalog.Campaign, error) {
	m, err := e.FindCampaign(ctx, c, ref, role)
	for i := 0; err == nil && i < len(e.core.Shards); i++ {
		err = e.core.Current(ctx, c, e.core.Shards[i].Log)
	}
	return m, err
}

// MayKeep rejects a campaign with a shared code.
func MayKeep(c *core.Call, m *catalog.Campaign) error {
	if IsShared(m) {
		return core.Field(c, wire.KeyInvalidPayload, "keep_codes", "is only for codes assigned to a single customer, but this code is public")
	}
	return nil
}

// Keep reserves a campaign's free codes and returns their issue times. It is idempotent.
func (e *Offers) Keep(ctx context.Context, c *core.Call, m *catalog.Campaign, purpose string, singleUse bool) (id string, issued shard.Spans, err error) {
	if err := MayKeep(c, m); err != nil {
		return "", nil, err
	}
	key := e.core.Identify(c, core.OpKept, 0).Key
	id = fmt.Sprintf("file_%016x", key.Hi)
	err = e.editKept(ctx, c, m, func(v catalog.View, files []keptFile) ([]keptFile, error) {
		if i := slices.IndexFunc(files, func(f keptFile) bool { return f.ID == id }); i >= 0 {
			issued = files[i].Issued
			return files, nil
		}
		if len(files) >= keptFilesMax {
			return nil, core.Field(c, wire.KeyInvalidPayload, "keep_codes", fmt.Sprintf("is limited to %d exports per campaign", keptFilesMax))
		}
		issued = e.FreeSpans(v, m)
		codes := e.CountForFile(v, m, issued, singleUse)
		if codes == 0 {
			return nil, NoneFree(c)
		}
		return append(files, keptFile{ID: id, Purpose: string([]rune(purpose)[:min(utf8.RuneCountInString(purpose), purposeCharsMax)]),
			By: e.core.Doer(c), At: e.core.DayOf(v), Issued: issued, Codes: codes, SingleUse: singleUse}), nil
	})
	return id, issued, err
}

// NoneFree returns the error for an export that would be empty.
func NoneFree(c *core.Call) error {
	return core.Fail(c, wire.KeyNoVoucherSuitableForPublishing, "The campaign has no unassigned codes")
}

// KeptFor returns the issue times of an export's codes, and whether it has only single-use ones.
func (e *Offers) KeptFor(c *core.Call, m *catalog.Campaign, id string) (issued shard.Spans, singleUse bool, err error) {
	if f, ok := e.keptByID(e.core.Catalog.View(), m, id); ok {
		return f.Issued, f.SingleUse, nil
	}
	return nil, false, core.Missing(c, keptKind.Name, id)
}

// PurposeOfKept returns an export's purpose and whether its codes are still reserved.
func (e *Offers) PurposeOfKept(v catalog.View, m *catalog.Campaign, id string) (purpose string, kept bool) {
	f, kept := e.keptByID(v, m, id)
	return f.Purpose, kept
}

func (e *Offers) keptByID(v catalog.View, m *catalog.Campaign, id string) (keptFile, bool) {
	_, files := e.keptOf(v, m)
	if i := slices.IndexFunc(files, func(f keptFile) bool { return f.ID == id }); i >= 0 {
		return files[i], true
	}
	return keptFile{}, false
}

// FreeKeptCodes releases the codes reserved for an export.
func (e *Offers) FreeKeptCodes(ctx context.Context, c core.Call, campaign, id string) error {
	m, err := e.FindCampaign(ctx, &c, campaign, core.RoleUser)
	if err != nil {
		return err
	}
	if _, _, err := e.KeptFor(&c, m, id); err != nil {
		return err
	}
	return e.editKept(ctx, &c, m, func(_ catalog.View, files []keptFile) ([]keptFile, error) {
		return slices.DeleteFunc(files, func(f keptFile) bool { return f.ID == id }), nil
	})
}

// editKept edits a campaign's exports, retrying on conflict.
func (e *Offers) editKept(ctx context.Context, c *core.Call, m *catalog.Campaign, edit func(catalog.View, []keptFile) ([]keptFile, error)) error {
	keyless := *c
	keyless.Key = ""
	for range core.EditAttemptsMax {
		v := e.core.Catalog.View()
		old, files := e.keptOf(v, m)
		files, err := edit(v, slices.Clone(files))
		if err != nil {
			return err
		}
		put := &catalog.PutDocument{Key: m.ID, Campaign: m.Ordinal, Body: json.RawMessage(textOf(&keptContent{Files: files}))}
		if old != nil {
			put.Document, put.Basis = old.Ordinal, old.Version
		}
		if _, err := e.core.PutDocument(ctx, &keyless, keptKind, put.Body, put); !core.IsOvertaken(err) {
			return err
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "The campaign's exports were modified concurrently; try again")
}

// KeptCodes reports a campaign's free codes, their maximum cost, and the exports that reserve
// others.
func (e *Offers) KeptCodes(ctx context.Context, c core.Call, campaign string) (*wire.KeptCodes, error) {
	m, err := e.CampaignOfFile(ctx, &c, campaign, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	p, free := ProjectOf(&c, v), e.FreeSpans(v, m)
	out := &wire.KeptCodes{Object: "kept_codes", Free: e.countFree(m, free), Files: []wire.KeptFile{}}
	w := e.worthOf(v, p, m, out.Free, &free)
	out.FreeMost, out.FreeOfManyUses, out.OfManyUses = e.withinLimits(p, m, w).Most, w.ofManyUses, w.named
	if out.SingleUse = IsSingleUse(m); out.SingleUse {
		out.SingleUseMost = e.withinLimits(p, m, w.once).Most
	}
	_, files := e.keptOf(v, m)
	for _, f := range slices.Backward(files) {
		one := wire.KeptFile{ID: f.ID, Purpose: f.Purpose, First: f.Codes, SingleUse: f.SingleUse,
			Codes: e.CountForFile(v, m, f.Issued, f.SingleUse), By: e.whoDid(&c, v, f.By), CreatedAt: wire.Time(f.At)}
		for _, s := range f.Issued {
			one.Made = append(one.Made, wire.KeptSpan{After: wire.Time(s.After), Until: wire.Time(s.Until)})
		}
		out.Kept, out.Files = out.Kept+one.Codes, append(out.Files, one)
	}
	out.Taken = max(0, e.CodesOf(m)-out.Free-out.Kept)
	return out, nil
}
