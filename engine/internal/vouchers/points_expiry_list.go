package vouchers

import (
	"context"
	"encoding/binary"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

func PointsBucketShape() *lists.Shape {
	return lists.ShapeOf[wire.PointsBucket]("bucket of points", wire.ListData).WithAliases(map[string]string{"points": "bucket.total_points"})
}

// PointsExpiration lists a card's points by expiration, earliest first.
func (svc *Service) PointsExpiration(ctx context.Context, c core.Call, program, ref string, p queries.Page) (*wire.List[wire.PointsBucket], error) {
	l, err := svc.FindMember(ctx, &c, program, ref)
	if err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	w, err := svc.lists.ReadFilters(&c, domain.ProjectOf(&c, v), PointsBucketShape(), p.Filters)
	if err != nil {
		return nil, err
	}
	if p.Order == "" {
		p.Order = "created_at" // the stored order, which is by expiration
	}
	return lists.SelectPage(svc.lists, &c, p, &lists.Listing[wire.PointsBucket]{Shape: PointsBucketShape(), Cursor: lists.CursorPoints, Filter: w,
		Encode: func(dst []byte, o *wire.PointsBucket) ([]byte, error) { return wire.AppendObject(dst, o) },
		Read: func(views.Position, int, bool) (found []lists.Entry[wire.PointsBucket], info views.PageInfo, _ error) {
			l.View.EachEnd(func(until, points int64) {
				var at views.Position
				binary.BigEndian.PutUint64(at[:], uint64(until))
				found = append(found, lists.Entry[wire.PointsBucket]{At: at, Object: svc.bucketOf(v, &l.View, until, points)})
			})
			info.Total = int64(len(found))
			return found, info, nil
		}})
}

func (svc *Service) bucketOf(v catalog.View, card *tables.CodeView, until, points int64) wire.PointsBucket {
	out := wire.PointsBucket{VoucherID: svc.domain.VoucherID(card.Slot, card.Ordinal), Bucket: wire.BucketPoints{Total: points}, Status: wire.BucketActive,
		ExpiresAt: domain.LastDay(until, svc.domain.ZoneOfCode(v, card)), EndsAt: wire.Time(until), Object: "loyalty_points_bucket"}
	out.ID = svc.core.Secret.FormatID(coupon.PrefixPointsBucket, card.ID) + "_" + strconv.FormatInt(until, 36)
	if campaign := v.Campaign(card.Campaign); campaign != nil {
		out.CampaignID = wire.Nullable(campaign.ID)
	}
	return out
}

// EachBucket visits the expired and active point buckets of a page of cards.
func (svc *Service) EachBucket(ctx context.Context, c core.Call, p queries.Page, campaign string, see func([]byte) error) (next string, err error) {
	v := svc.core.Catalog.View()
	w, err := svc.lists.ReadFilters(&c, domain.ProjectOf(&c, v), PointsBucketShape(), p.Filters)
	if err != nil {
		return "", err
	}
	cards := queries.VoucherQuery{Page: queries.Page{Limit: p.Limit, Cursor: p.Cursor}, Campaign: campaign}
	if only := w.Only("campaign_id"); only != "" {
		cards.Campaign = only
	}
	if voucherID := w.Only("voucher_id"); voucherID != "" {
		cards.Code = voucherID
	}
	l, err := svc.Vouchers(ctx, c, cards)
	if err != nil {
		return "", err
	}
	var object []byte
	for i := range l.Data {
		if l.Data[i].LoyaltyCard == nil {
			continue
		}
		var card shard.Look
		r := svc.domain.Resolve(domain.ProjectOf(&c, v), l.Data[i].ID, nil)
		if err := svc.domain.LookupNow(&r, &card); err != nil {
			return "", core.Replication(&c, err)
		}
		buckets, err := svc.expiredBuckets(&c, v, &card.View)
		if err != nil {
			return "", err
		}
		card.View.EachEnd(func(until, points int64) { buckets = append(buckets, svc.bucketOf(v, &card.View, until, points)) })
		for k := range buckets {
			if object, err = wire.AppendObject(object[:0], &buckets[k]); err == nil && w.Matches(object) {
				err = see(object)
			}
			if err != nil {
				return "", err
			}
		}
	}
	if !l.HasMore {
		return "", nil
	}
	return l.NextCursor, nil
}

// expiredBuckets reads a card's expired points from its ledger.
func (svc *Service) expiredBuckets(c *core.Call, v catalog.View, card *tables.CodeView) (out []wire.PointsBucket, err error) {
	q := views.ListQuery{Kind: views.Transactions, Project: card.Project, Code: &views.Place{Slot: card.Slot, Ordinal: card.Ordinal}, Limit: lists.ExportPage}
	for more := card.Found; more; {
		page, err := svc.domain.Views.List(q)
		if err != nil {
			return nil, domain.ViewError(c, err)
		}
		for _, ref := range page.Refs {
			var rec journal.Record
			if ok, err := domain.Record(svc.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
				return nil, domain.HistoryError(c, err)
			}
			if rec.Kind == journal.KindExpire {
				journal.EachLot(&rec, func(until, points int64) {
					bucket := svc.bucketOf(v, card, until, points)
					bucket.Status = wire.BucketExpired
					out = append(out, bucket)
				})
			}
		}
		more, q.After = page.More, page.Next
	}
	return out, nil
}
