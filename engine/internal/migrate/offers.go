package migrate

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// exampleBytesMax bounds the codes that a change names, so that they fit a value of the audit log.
const exampleBytesMax = 400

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
		if evaluation := discount.StoredEvaluation(m.Voucher.Discount); evaluation != wire.Evaluation3 {
			all = append(all, p.offerChange(m.ID, m.Name, evaluation))
		}
	}

	for d := range p.view.LiveTiers(p.Ordinal) {
		var tier offerterms.TierBody
		if err := json.Unmarshal(d.Body, &tier); err != nil {
			return nil, fmt.Errorf("tier %s: %w", d.ID, err)
		}

		if evaluation := discount.StoredEvaluation(tier.Discount); evaluation != wire.Evaluation3 {
			all = append(all, p.offerChange(d.ID, p.view.Campaign(d.Campaign).Name+": "+tier.Name, evaluation))
		}
	}

	for _, evaluation := range slices.Sorted(maps.Keys(p.olderCodes)) {
		if sample := p.olderCodes[evaluation]; sample.count > 0 {
			all = append(all, p.offerChange(p.ID, sample.String(), evaluation))
		}
	}

	return all, nil
}

// olderCodes are the usable codes of a project that have a discount of their own, by its older evaluation.
// An import can create millions, so they are listed together.
type olderCodes map[uint8]*codeSample

type codeSample struct {
	count    int
	examples []string
	bytes    int
}

func (s *codeSample) add(code []byte) {
	s.count++

	if s.bytes += len(code) + len(", "); s.bytes <= exampleBytesMax {
		s.examples = append(s.examples, string(code))
	}
}

func (s *codeSample) String() string {
	names := slices.Sorted(slices.Values(s.examples))
	if s.count > len(names) {
		names = append(names, "…")
	}

	return fmt.Sprintf("Codes with a discount of their own: %d (%s)", s.count, strings.Join(names, ", "))
}

// findOlderCodes returns them by project. A retired code is no longer usable.
func findOlderCodes(state *shard.Shard, v catalog.View) map[uint32]olderCodes {
	found := map[uint32]olderCodes{}

	state.EachResidentCode(func(code *tables.CodeView) {
		evaluation := discount.StoredEvaluation(code.Discount)
		if evaluation == wire.Evaluation3 || !isUsable(code, v) {
			return
		}

		if found[code.Project] == nil {
			found[code.Project] = olderCodes{1: {}, 2: {}}
		}

		found[code.Project][evaluation].add(code.Code)
	})

	return found
}

// isUsable includes a disabled code, which can be enabled again.
func isUsable(code *tables.CodeView, v catalog.View) bool {
	hasUses := code.Limit == tables.Unlimited || code.Used < code.Limit
	hasCampaignEnded := code.Campaign != 0 && !v.IsLive(v.Campaign(code.Campaign))

	return hasUses && !code.Deleted && code.Until > v.Time() && !hasCampaignEnded
}
