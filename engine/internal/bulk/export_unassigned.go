package bulk

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// An export can select, and optionally reserve, a campaign's unassigned codes.

func selectsUnassigned(req *wire.ExportCreate) bool {
	return req.FreeCodes || req.KeepCodes || req.KeptID != ""
}

// selectUnassigned records the selected codes in x and reserves them if requested.
func (b *Bulk) selectUnassigned(ctx context.Context, c *core.Call, x *exportContent) error {
	req := &x.Request
	switch {
	case req.ExportedObject != "voucher" || req.Parameters.CampaignID == "":
		return core.Field(c, wire.KeyInvalidPayload, "parameters.campaign_id", "is required to export unassigned codes, and exported_object must be voucher")
	case req.KeepCodes && (len(req.Parameters.Filters) > 0 || req.KeptID != ""):
		return core.Field(c, wire.KeyInvalidPayload, "keep_codes", "reserves all unassigned codes of the campaign and cannot be combined with filters or kept_id")
	}
	m, err := b.domain.FindCampaign(ctx, c, req.Parameters.CampaignID, core.RoleUser)
	if err != nil {
		return err
	}
	switch x.FreeOf = m.Ordinal; {
	case req.KeepCodes:
		x.Kept, x.Issued, err = b.vouchers.ReserveForExport(ctx, c, m, req.Purpose, req.SingleUse)
	case req.KeptID != "":
		x.Kept = req.KeptID
		if req.Purpose == "" {
			req.Purpose, _ = b.vouchers.ExportPurpose(b.core.Catalog.View(), m, req.KeptID)
		}
		x.Issued, req.SingleUse, err = b.vouchers.ReservedForExport(c, m, req.KeptID)
	default:
		x.Issued = b.vouchers.FreeSpans(b.core.Catalog.View(), m)
	}
	return err
}

// describeExport sets the export's campaign, purpose and reservation status.
func (b *Bulk) describeExport(out *wire.Export, project uint32, x *exportContent) {
	out.Purpose = x.Request.Purpose
	v := b.core.Catalog.View()
	m := v.Campaign(x.FreeOf)
	if ref := x.Request.Parameters.CampaignID; m == nil && ref != "" {
		m, _ = v.CampaignByRef(project, ref)
	}
	if m != nil && m.Deleted == 0 {
		out.Campaign = m.Name
		_, out.Kept = b.vouchers.ExportPurpose(v, m, x.Kept)
	}
}

func (b *Bulk) includesObject(x *exportContent, object []byte) (bool, error) {
	if x.FreeOf == 0 && !x.Request.SingleUse {
		return true, nil
	}
	var code struct {
		ID, Type   string
		Redemption struct{ Quantity *int64 }
	}
	if err := json.Unmarshal(object, &code); err != nil {
		return false, err
	}
	if uses := code.Redemption.Quantity; x.Request.SingleUse && code.Type == wire.VoucherDiscount && (uses == nil || *uses > 1) {
		return false, nil
	}
	if x.FreeOf == 0 {
		return true, nil
	}
	return b.vouchers.IsFreeIn(b.core.Catalog.View().Campaign(x.FreeOf), x.Issued, code.ID)
}
