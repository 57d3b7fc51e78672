package qualification_test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	m.Run()
}

// shop is a new project, driven with request bodies.
type shop struct{ *bootstraptest.World }

func newShop(t testing.TB) shop {
	t.Helper()

	return shop{bootstraptest.New(t, 1)}
}

// change commits a catalog command without raising its fence.
func (s shop) change(body catalog.Body) catalog.Reply {
	s.Helper()

	reply, err := s.Core.ChangeCatalog(s.Context(), &s.Call, core.OpUpdate, "test", body)
	s.OK(err)

	return reply
}

func (s shop) rule(body string) string {
	s.Helper()

	rule, err := s.Campaigns.CreateValidationRule(s.Context(), s.Call, bootstraptest.Decode[wire.ValidationRuleCreate](s, body))
	s.OK(err)

	return rule.ID
}

func (s shop) tier(campaign, body string) string {
	s.Helper()

	tier, err := s.Campaigns.CreatePromotionTier(s.Context(), s.Call, campaign, bootstraptest.Decode[wire.PromotionTierCreate](s, body))
	s.OK(err)

	return tier.ID
}

func (s shop) collection(body string) {
	s.Helper()

	_, err := s.Collection(body)
	s.OK(err)
}

func (s shop) request(body string) *wire.QualificationRequest {
	s.Helper()

	req := new(wire.QualificationRequest)
	s.OK(req.Decode([]byte(body)))

	return req
}

func (s shop) qualify(req *wire.QualificationRequest) *wire.Qualification {
	s.Helper()

	out, err := s.Qualification.Qualify(s.Context(), s.Call, req)
	s.OK(err)

	return out
}

// qualifier returns a qualifier that the caller must release.
func (s shop) qualifier(cart *wire.RedeemRequest) qualification.Qualifier {
	s.Helper()

	q, err := s.Qualification.NewQualifier(s.Context(), &s.Call, cart, pricing.Assumptions{})
	s.OK(err)

	return q
}
