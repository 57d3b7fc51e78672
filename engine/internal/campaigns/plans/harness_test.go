package plans

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	m.Run()
}

// The clock starts on 2027-01-15 at 08:00 UTC.
const (
	columns = "id,name,type,value,quantity,products,collections,start_date,expiration_date\n"
	teaWeek = columns +
		"P-101,Tea week,percent_off,20,,TEA|MINT,,2027-01-05,2027-01-31\n" +
		"P-102,Mug price,unit_price,6.00,,MUG,,2027-01-05,2027-01-31\n" +
		"P-103,Three for 10,bundle_price,10.00,3,TEA|BISCUIT,,2027-01-05,2027-01-31\n"
)

// teaShop has four products, and a collection of its two drinks. It runs no jobs.
type teaShop struct {
	*bootstraptest.World
	plans *Service
}

func newTeaShop(t *testing.T, change ...func(*bootstrap.Config)) *teaShop {
	t.Helper()

	w := bootstraptest.New(t, 1, change...)
	w.Product(`{"source_id":"TEA","price":500,"metadata":{"kind":"drink"}}`)
	w.Product(`{"source_id":"MINT","price":400,"metadata":{"kind":"drink"}}`)
	w.Product(`{"source_id":"MUG","price":900}`)
	w.Product(`{"source_id":"BISCUIT","price":400}`)

	_, err := w.Collection(`{"name":"Drinks","type":"AUTO_UPDATE","filter":{"metadata.kind":{"conditions":{"$is":["drink"]}}}}`)
	w.OK(err)

	return &teaShop{w, New(w.Base)}
}

func upload(file string, entries ...string) *Upload {
	return &Upload{PlanImport: wire.PlanImport{Map: entries}, File: strings.NewReader(file)}
}

func (s *teaShop) preview(file string, entries ...string) *wire.PromotionPlan {
	s.Helper()

	plan, err := s.plans.PreviewFile(s.Context(), &s.Call, upload(file, entries...))
	s.OK(err)

	return plan
}

// apply returns the job's ID.
func (s *teaShop) apply(file string, entries ...string) string {
	s.Helper()

	accepted, err := s.plans.ApplyFile(s.Context(), &s.Call, upload(file, entries...))
	s.OK(err)

	return accepted.AsyncActionID
}

func (s *teaShop) job(id string) *catalog.Job {
	job, _ := s.Core.Catalog.View().JobByID(s.Call.Caller.Project, id)

	return job
}

func (s *teaShop) undo(job string) *wire.PromotionPlan {
	s.Helper()

	accepted, err := s.plans.UndoPromotionPlan(s.Context(), s.Call, job)
	s.OK(err)

	plan, err := s.plans.PromotionPlan(s.Context(), s.Call, accepted.AsyncActionID)
	s.OK(err)

	return plan
}

func (s *teaShop) export() string {
	s.Helper()

	var file strings.Builder
	s.OK(s.plans.ExportPromotions(s.Context(), s.Call, 0, 0, &file))

	return file.String()
}

// cart has one line for each word.
func (s *teaShop) cart(order, products string) *wire.RedeemRequest {
	var lines []string
	for product := range strings.FieldsSeq(products) {
		lines = append(lines, fmt.Sprintf(`{"source_id":%q,"quantity":1}`, product))
	}

	const body = `{"options":{"automatic_promotions":true},"order":{"source_id":%q,"items":[%s]}}`

	return bootstraptest.Decode[wire.RedeemRequest](s, fmt.Sprintf(body, order, strings.Join(lines, ",")))
}

func (s *teaShop) wantTotal(products string, want int64) {
	s.Helper()

	var out wire.ValidationResponse
	s.OK(s.Redemption.Validate(s.Context(), s.Call, s.cart("browsing", products), &out))

	if got := out.Order.TotalAmount; got != want {
		s.Errorf("total of %s = %d, want %d", products, got, want)
	}
}

func (s *teaShop) sell(order, products string) {
	s.Helper()
	s.OK(s.Redemption.Redeem(s.Context(), s.Call, s.cart(order, products), new(wire.RedeemResponse)))
}

func (s *teaShop) wantCounts(plan *wire.PromotionPlan, want wire.PlanCounts) {
	s.Helper()

	want.Overlaps = plan.Counts.Overlaps
	if plan.Counts != want || plan.Selection == "" {
		s.Errorf("counts = %+v, want %+v; changes %v, errors %v", plan.Counts, want, plan.Changes, plan.Errors)
	}
}

// promote creates an automatic promotion through the campaign API.
func (s *teaShop) promote(name, more string, discounts ...string) *wire.Campaign {
	s.Helper()

	var tiers []string
	for _, discount := range discounts {
		tiers = append(tiers, `{"name":"tier","action":{"discount":`+discount+`}}`)
	}

	return s.Campaign(fmt.Sprintf(`{"name":%q,"campaign_type":"PROMOTION","automatic":true,"promotion":{"tiers":[%s]}%s}`, name, strings.Join(tiers, ","), more))
}
