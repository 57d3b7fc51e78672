package redemption

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// A report that redeems nothing is stored as an empty selection, so that its order can be returned and changed
// (docs/adr/0081). It has no code to anchor its key to, so the anchor is a digest of the report. Another report
// on the order then does not conflict with it.

// checkNoRedeemables rejects a request without redeemables, unless it is a report.
func (ld *loader) checkNoRedeemables() error {
	if !ld.req.Sold {
		return core.NoRedeemablesError(ld.Call)
	}

	return nil
}

// emptyReportAnchor returns the anchor of a report that redeems nothing.
func (ld *loader) emptyReportAnchor() anchor {
	text := fmt.Appendf(nil, "scrip/1/report %d %d", ld.Project.Ordinal, ld.orderFingerprint())
	for i := range ld.req.Redeemables {
		entry := &ld.req.Redeemables[i]
		text = fmt.Appendf(text, " %q %d", pricing.FoldedCode(ld.Project, entry.ID), reportedAmount(entry))
	}

	name := ld.Service.core.Secret.KeyHash(text)

	return anchor{slot: name.Slot(), name: shard.NameOf(name), unissued: true}
}

// setEmptyReport moves the request's anchor, depending on whether it redeems nothing.
func (ld *loader) setEmptyReport(isEmpty bool) {
	wasEmpty := ld.isEmptyReport
	ld.isEmptyReport = isEmpty

	switch {
	case isEmpty && !ld.anchor.unissued: // otherwise it needs no code already
		ld.anchor = ld.emptyReportAnchor()
	case wasEmpty && !isEmpty:
		ld.anchor = anchor{}
		ld.resolveAnchor()
	}
}

// loadEmptyReport sets the receipt if the report has been stored as an empty selection that is not rolled back.
// The order's records have it for longer than the shard keeps a key.
func (ld *loader) loadEmptyReport() error {
	order := ld.priorOrder.order
	if !ld.req.Sold || ld.receipt != nil || order == nil {
		return nil
	}

	ld.endSpeculation()

	name := binary.LittleEndian.AppendUint64(nil, ld.emptyReportAnchor().name)

	for i := range slices.Backward(order.Redemptions) {
		on := &order.Redemptions[i]
		if !slices.Equal(journal.DetailOf(on.Rec.Details, journal.TagNamed), name) {
			continue
		}

		rolledBack, err := countRolledBack(on.Group, on.Rec.Members())
		if err == nil && rolledBack == 0 {
			ld.receipt = &on.Rec
			ld.setEmptyReport(true)
		}

		return domain.WireError(ld.Call, err)
	}

	return nil
}

// concludeEmptyReport prepares the command of a report that redeems nothing, but adds to its order.
func (ld *loader) concludeEmptyReport() error {
	if ld.priorOrder.partial { // it may repeat an earlier report
		return errOrderIndexBehind(ld.Call)
	}

	ld.setEmptyReport(true)

	return nil
}

// isSaleWithoutCodes reports whether the request is an empty selection even if its order has no promotions.
func (co *checkout) isSaleWithoutCodes() bool {
	if co.replaces == nil || len(co.result.Applied) > 0 {
		return co.isEmptyReport
	}

	return co.replaces.KeepsSale || len(co.result.OverLimit()) > 0
}
