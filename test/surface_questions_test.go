//go:build e2e

package test

import (
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellQuestions is a stock of cards of which some were never sold, and products whose price has a name of its own.
func tellQuestions(s *surface) {
	const stock = "Card number,Balance,Sold\nQ-SOLD,12.50,yes\nQ-STOCK,50.00,no\n"
	report, err := s.c.TryImport(s.ctx, "", strings.NewReader(stock), wire.ImportHints{})
	if s.ok(err); len(report.Questions) != 1 || report.Questions[0].Answers[1].Money == "" {
		s.Fatalf("%+v", report.Questions)
	}
	job, err := s.c.ImportFile(s.ctx, "", strings.NewReader(stock), wire.ImportHints{Answers: report.Questions[0].ID + "b"})
	s.ok(err)
	_, err = s.c.Wait(s.ctx, job.AsyncActionID, nil)
	s.ok(err)
	for code, works := range map[string]bool{"Q-SOLD": true, "Q-STOCK": false} {
		if v, err := s.c.Voucher(s.ctx, code); err != nil || v.Active != works {
			s.Errorf("%s: %+v, %v", code, v, err)
		}
	}

	const goods = "source_id,Hinta\nQ-tea,4.50\n"
	report, err = s.c.TryList(s.ctx, "products", strings.NewReader(goods), "")
	if s.ok(err); len(report.Questions) != 1 {
		s.Fatalf("%+v", report.Questions)
	}
	how := wire.ImportHints{Map: []string{"source_id=source_id", "Hinta=price"}}
	mapped, err := s.c.TryListWith(s.ctx, "products", strings.NewReader(goods), how)
	if s.ok(err); len(mapped.Preview) != 1 || !strings.HasPrefix(mapped.Preview[0].Money, "4.50 ") {
		s.Errorf("preview: %+v", mapped.Preview)
	}
	job, err = s.c.ImportList(s.ctx, "products", strings.NewReader(goods), report.Questions[0].ID+"a")
	s.ok(err)
	_, err = s.c.Wait(s.ctx, job.AsyncActionID, nil)
	s.ok(err)
	if tea, err := s.c.Product(s.ctx, "Q-tea"); err != nil || tea.Price.Value != 450 {
		s.Errorf("%+v, %v", tea, err)
	}

	kept, err := s.c.ImportAnswers(s.ctx, client.Page{})
	if s.ok(err); len(kept.Data) != 2 {
		s.Fatalf("%+v", kept.Data)
	}
	for _, answer := range kept.Data {
		s.ok(s.c.DeleteImportAnswer(s.ctx, answer.ID))
	}
	kept, err = s.c.ImportAnswers(s.ctx, client.Page{})
	if s.ok(err); len(kept.Data) != 0 {
		s.Errorf("not forgotten: %+v", kept.Data)
	}
}
