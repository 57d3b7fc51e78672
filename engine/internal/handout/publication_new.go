package handout

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// AUTO_UPDATE campaigns generate codes on demand.

// draw generates codes that hash to the customer's shard.
func (n *Publishing) draw(missing int) error {
	pattern, err := n.E.offers.Pattern(n.C, n.P, n.campaign, nil)
	if err != nil {
		return err
	}
	random := offers.NewDraw(n.E.core.Secret, coupon.Hash{}, false)
	for range offers.DrawAttempts * missing * len(n.E.core.Shards) {
		text, err := pattern.Draw(random, nil)
		if err != nil {
			return core.AsWire(n.C, err)
		}
		code, err := offers.RulesOf(n.P).ParseNew(string(text))
		if err != nil {
			continue // a reserved word
		}
		h := n.E.core.Secret.Hash(n.P.ID, coupon.DomainCode, []byte(code.Folded))
		if n.E.core.ShardOf(h.Slot()) != n.Group || n.has(h) {
			continue
		}
		n.body.New = append(n.body.New, shard.NewCode{Hash: h, Issued: []byte(code.Issued), Spec: n.spec})
		if len(n.body.New) == missing {
			return nil
		}
	}
	return n.noTexts()
}

func (n *Publishing) noTexts() error {
	return core.Field(n.C, wire.KeyInvalidCodeConfig, "code_config", "The code pattern is nearly exhausted")
}

func (n *Publishing) has(h coupon.Hash) bool {
	for i := range n.body.New {
		if n.body.New[i].Hash == h {
			return true
		}
	}
	return false
}
