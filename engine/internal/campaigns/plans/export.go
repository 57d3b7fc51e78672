package plans

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// exportBatch is the number of promotions whose results are read at once.
const exportBatch = 500

// ExportPromotions writes the automatic promotions that are valid at some time between two instants or
// days, with their results. after defaults to now, and before to no bound. Drafts are omitted.
func (svc *Service) ExportPromotions(ctx context.Context, c core.Call, after, before wire.Time, w io.Writer) error {
	v, project, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return err
	}

	s, err := svc.shopOf(&c, v)
	if err != nil {
		return err
	}

	out := csvout.NewWriter(w)
	if err := out.Write(slices.Concat(planfile.Columns(), planfile.ResultColumns())); err != nil {
		return core.AsWire(&c, err)
	}

	zone := svc.domain.ZoneOf(project, new(catalog.Campaign))

	for batch := range slices.Chunk(s.validBetween(int64(after.In(zone, false)), int64(before.In(zone, true))), exportBatch) {
		results, err := svc.reports.ResultsOf(ctx, &c, project, batch)
		if err != nil {
			return err
		}

		for i, m := range batch {
			if err := out.Write(s.exportRow(m, &results[i])); err != nil {
				return core.AsWire(&c, err)
			}
		}
	}

	out.Flush()

	return domain.WireError(&c, out.Error())
}

// validBetween returns the promotions of an export, oldest first.
func (s *shop) validBetween(after, before int64) (found []*catalog.Campaign) {
	if after == 0 {
		found = slices.Collect(s.view.At(s.core.Clock.UnixMilli()).LiveCampaigns(s.project.Ordinal))
	} else {
		for outline := range s.lists.CampaignOutlines(s.view, s.project.Ordinal).NewestFirst() {
			if outline.End == 0 || outline.End > after {
				found = append(found, s.view.Campaign(outline.Ordinal))
			}
		}

		slices.Reverse(found)
	}

	return slices.DeleteFunc(found, func(m *catalog.Campaign) bool {
		startsLater := before != 0 && cmp.Or(m.Start, m.Created) >= before

		return !m.Automatic || m.Draft || startsLater
	})
}

func (s *shop) exportRow(m *catalog.Campaign, results *wire.PromotionResults) (row []string) {
	p := s.promotionOf(m)
	cells := s.exportedCells(p)

	for _, column := range planfile.Columns() {
		row = append(row, cells[column])
	}

	own := results.Currencies[0] // the project's

	return append(row, strconv.FormatInt(own.Uses, 10), strconv.FormatInt(own.Units, 10), s.currency.Decimal(own.ItemSalesAmount), s.currency.Decimal(own.CostAmount))
}
