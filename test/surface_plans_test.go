//go:build e2e

package test

import (
	"strings"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

func tellPlans(s *surface) {
	const file = "id,name,type,value,products\nW-1,Spade week,percent_off,20,spade\nW-2,Spade price,amount_off,1.00,spade\n"

	s.send("POST", "/v1/products", "application/json", `{"source_id":"spade","price":1000}`)
	defer s.send("DELETE", "/v1/products/spade", "", "")

	preview, err := s.c.PreviewPromotions(s.ctx, strings.NewReader(file), wire.PlanImport{})
	s.ok(err)

	applied, err := s.c.ImportPromotions(s.ctx, strings.NewReader(file), wire.PlanImport{Selection: preview.Selection})
	s.ok(err)

	job, err := s.c.Wait(s.ctx, applied.AsyncActionID, nil)
	s.ok(err)

	stored, err := s.c.PromotionPlan(s.ctx, job.ID)
	s.ok(err)

	_, err = s.c.PromotionPlanResults(s.ctx, stored.ID)
	s.ok(err)

	again, err := s.c.ApplyPromotionPlan(s.ctx, stored.ID)
	s.ok(err)

	if !job.PromotionPlan || !job.CanUndo || len(stored.NeverWins) != 1 || again.AsyncActionID != job.ID {
		s.Errorf("job = %+v, plan = %+v, second job = %s", job, stored, again.AsyncActionID)
	}

	end := &wire.PromotionsChange{Action: wire.PromotionsEnd, IDs: []string{"W-1", "W-2"}}
	preview, err = s.c.PreviewPromotionsChange(s.ctx, end)
	s.ok(err)

	end.Selection = preview.Selection
	ended, err := s.c.ChangePromotions(s.ctx, end)
	s.ok(err)

	var export strings.Builder
	s.ok(s.c.ExportPromotions(s.ctx, wire.Day(2020, time.January, 1), 0, &export))

	if !strings.Contains(export.String(), "W-1,Spade week,percent_off,20,,spade,") {
		s.Errorf("export = %s, want the ended promotion", &export)
	}

	_, err = s.c.UndoPromotionPlan(s.ctx, ended.AsyncActionID)
	s.ok(err)

	for _, change := range preview.Changes {
		_, err := s.c.DeleteCampaign(s.ctx, change.CampaignID)
		s.ok(err)
	}
}
