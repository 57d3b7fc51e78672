package migrate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// namedCodesMax bounds the examples of codes that have a discount of their own.
const namedCodesMax = 3

// evaluationEffects describes what changes for a discount, by its stored evaluation.
var evaluationEffects = map[uint8]string{
	1: "Shipping, fees and free items are no longer discounted, and no longer count toward a minimum. " + effectOfEvaluation2,
	2: effectOfEvaluation2,
}

const effectOfEvaluation2 = "Item amounts and caps apply per product instead of per line. Units that are discounted to zero " +
	"do not count toward a minimum. Free shipping covers every parcel. Past sales keep their prices."

func (p *oldProject) offerChange(id, name string, evaluation uint8) Change {
	return Change{Project: p.Name, Object: "offer", ID: id, Name: name, Setting: "discount.evaluation", Was: fmt.Sprint(evaluation),
		Effect: evaluationEffects[evaluation], Action: "Try the offer on a typical cart, and adjust its amount or minimum if you need to."}
}

// offerChanges lists the running and scheduled offers that have an older evaluation.
func (p *oldProject) offerChanges() (all []Change, err error) {
	for m := range p.view.LiveCampaigns(p.Ordinal) {
		if evaluation := promo.StoredEvaluation(m.Voucher.Discount); evaluation != wire.Evaluation3 {
			all = append(all, p.offerChange(m.ID, m.Name, evaluation))
		}
	}

	for d := range p.view.LiveTiers(p.Ordinal) {
		var tier offerterms.TierBody
		if err := json.Unmarshal(d.Body, &tier); err != nil {
			return nil, fmt.Errorf("tier %s: %w", d.ID, err)
		}

		if evaluation := promo.StoredEvaluation(tier.Discount); evaluation != wire.Evaluation3 {
			all = append(all, p.offerChange(d.ID, p.view.Campaign(d.Campaign).Name+": "+tier.Name, evaluation))
		}
	}

	if codes := p.olderCodes; codes.count > 0 {
		name := fmt.Sprintf("Codes with a discount of their own: %d, such as %s", codes.count, strings.Join(codes.examples, ", "))
		all = append(all, p.offerChange(p.ID, name, codes.oldest))
	}

	return all, nil
}

// olderCodes are the usable codes of a project that have a discount of their own with an older evaluation.
// An import can create millions, so they are listed together.
type olderCodes struct {
	count    int
	examples []string
	oldest   uint8
}

// findOlderCodes returns them by project. A retired code is no longer usable.
func findOlderCodes(state *shard.Shard, v catalog.View) map[uint32]olderCodes {
	found := map[uint32]olderCodes{}

	state.EachResidentCode(func(code *shard.CodeView) {
		evaluation := promo.StoredEvaluation(code.Discount)
		if evaluation == wire.Evaluation3 || !isUsable(code, v) {
			return
		}

		codes := found[code.Project]
		if codes.count++; codes.count <= namedCodesMax {
			codes.examples = append(codes.examples, string(code.Code))
		}

		codes.oldest = min(cmp.Or(codes.oldest, evaluation), evaluation)
		found[code.Project] = codes
	})

	return found
}

// isUsable includes a disabled code, which can be enabled again.
func isUsable(code *shard.CodeView, v catalog.View) bool {
	hasUses := code.Limit == shard.Unlimited || code.Used < code.Limit
	hasCampaignEnded := code.Campaign != 0 && !v.IsLive(v.Campaign(code.Campaign))

	return hasUses && !code.Deleted && code.Until > v.Time() && !hasCampaignEnded
}
