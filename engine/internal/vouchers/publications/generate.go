package publications

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// AUTO_UPDATE campaigns generate codes on demand.

// generate draws the missing codes.
func (pub *Request) generate(missing int) error {
	pattern, err := pub.Service.vouchers.Pattern(pub.Call, pub.Project, pub.campaign, nil)
	if err != nil {
		return err
	}
	random := vouchers.NewCodeRand(pub.Service.core.Secret, coupon.Hash{}, false)
	for range vouchers.GenerateAttempts * missing {
		text, err := pattern.Draw(random, nil)
		if err != nil {
			return core.AsWire(pub.Call, err)
		}
		code, err := domain.RulesOf(pub.Project).ParseNew(string(text))
		if err != nil {
			continue // a reserved word
		}
		h := pub.Service.core.Secret.Hash(pub.Project.ID, coupon.DomainCode, []byte(code.Folded))
		if pub.has(h) {
			continue
		}
		pub.body.New = append(pub.body.New, tables.NewCode{Hash: h, Issued: []byte(code.Issued), Spec: pub.spec})
		if len(pub.body.New) == missing {
			return nil
		}
	}
	return pub.patternExhaustedError()
}

func (pub *Request) patternExhaustedError() error {
	return core.Field(pub.Call, wire.KeyInvalidCodeConfig, "code_config", "The code pattern is nearly exhausted")
}

func (pub *Request) has(h coupon.Hash) bool {
	for i := range pub.body.New {
		if pub.body.New[i].Hash == h {
			return true
		}
	}
	return false
}
