package lists

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Synthetic paths select values that an object's JSON has in several places, or only refers to.
const (
	// sourceOf prefixes the path of a customer ID to select that customer's source ID.
	sourceOf = "$source_of "

	// The campaign of a redemption's or rollback's voucher or promotion tier.
	campaignIDMember   = "$campaign_id"
	campaignNameMember = "$campaign"
)

// MemberReader returns the JSON at a path of an object.
type MemberReader func(m *wire.Members, path string) []byte

// MemberReader returns a reader that also resolves synthetic paths.
func (svc *Service) MemberReader(p *catalog.Project) MemberReader {
	return func(m *wire.Members, path string) []byte {
		if idPath, isSource := strings.CutPrefix(path, sourceOf); isSource {
			return svc.customerSourceID(p, m.At(idPath))
		}

		switch path {
		case campaignIDMember:
			return redeemedCampaignID(m)
		case campaignNameMember:
			return svc.redeemedCampaignName(p, m)
		default:
			return m.At(path)
		}
	}
}

func (svc *Service) customerSourceID(p *catalog.Project, quotedID []byte) []byte {
	id, ok := svc.core.Secret.ParseID(coupon.PrefixCustomer, unquoteID(quotedID))
	if !ok {
		return nil
	}

	source := svc.render.SimpleCustomer(p.Ordinal, id).SourceID
	if source == "" {
		return nil
	}

	return wire.AppendText(nil, source)
}

func redeemedCampaignID(m *wire.Members) []byte {
	if id := m.At("promotion_tier.campaign_id"); len(id) > 0 {
		return id
	}

	return m.At("voucher.campaign_id")
}

func (svc *Service) redeemedCampaignName(p *catalog.Project, m *wire.Members) []byte {
	campaign, found := svc.core.Catalog.View().CampaignByID(p.Ordinal, unquoteID(m.At("promotion_tier.campaign_id")))
	if !found {
		return m.At("voucher.campaign")
	}

	return wire.AppendText(nil, campaign.Name)
}

func unquoteID(quoted []byte) string { return strings.Trim(string(quoted), `"`) }
