package events

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// touched is the set of objects affected by a range of records.
type touched struct {
	isComplete bool // the scan reached the end of every journal

	until int64 // time of the newest record

	campaigns   map[uint32]bool
	codes       map[journal.CodePlace]bool
	customers   map[coupon.ID]bool
	merged      map[coupon.ID]coupon.ID // to the surviving customer
	erased      map[coupon.ID]bool
	orders      map[coupon.ID]bool // by record ID
	redemptions map[coupon.ID]*journal.Record
	moved       []ledgerRecord
}

// ledgerRecord is a record that changed a card's balance.
type ledgerRecord struct {
	g   *core.ShardGroup
	rec *journal.Record
	// issued identifies the card within an import record.
	issued *journal.CodePlace
}

func (t *touched) rows() int {
	return len(t.campaigns) + len(t.codes) + len(t.customers) + len(t.merged) + len(t.orders) + len(t.redemptions) + len(t.moved)
}

// touchedAfter scans the journals after a cursor and returns the affected objects and the next
// cursor.
func (e *Events) touchedAfter(project uint32, from reports.EventCursor) (*touched, reports.EventCursor, error) {
	t := &touched{campaigns: map[uint32]bool{}, codes: map[journal.CodePlace]bool{}, customers: map[coupon.ID]bool{}, merged: map[coupon.ID]coupon.ID{},
		erased: map[coupon.ID]bool{}, orders: map[coupon.ID]bool{}, redemptions: map[coupon.ID]*journal.Record{}}
	at := append(reports.EventCursor(nil), from...)
	v := e.core.Catalog.View()
	records, _ := v.JournalAfter(at[0].Seq, tableRows)
	for _, r := range records {
		if at[0].Seq = r.Seq; r.Project == project {
			t.catalog(v, r)
		}
	}
	for scanned := 0; t.rows() < tableRows && scanned < eventScanMax; {
		read := 0
		for i, g := range e.core.Shards {
			rec := new(journal.Record)
			ok, err := domain.StoredRecord(g, at[i+1].Seq+1, rec) // no row has the metadata of these records
			if err != nil {
				return nil, nil, err
			}
			if !ok {
				continue
			}
			at[i+1] = reports.EventPosition{Seq: rec.Seq}
			read++
			if rec.Project == project {
				if err := e.touch(t, g, rec); err != nil {
					return nil, nil, err
				}
			}
		}
		if scanned += read; read == 0 {
			t.isComplete = len(records) < tableRows
			break
		}
	}
	return t, at, nil
}

func (t *touched) catalog(v catalog.View, r *catalog.Record) {
	t.until = max(t.until, r.Stamp)
	if m, ok := v.CampaignByRef(r.Project, r.Object); ok {
		t.campaigns[m.Ordinal] = true
	}
}

// touch adds the objects affected by rec to t.
func (e *Events) touch(t *touched, g *core.ShardGroup, rec *journal.Record) error {
	t.until = max(t.until, rec.Stamp)
	if rec.Campaign != 0 {
		t.campaigns[rec.Campaign] = true
	}
	place := journal.CodePlace{Slot: rec.ID.Slot, Ordinal: rec.Ordinal}
	switch rec.Kind {
	case journal.KindRedeem:
		t.redemptions[rec.ID], t.orders[rec.OrderID()] = rec, true
	case journal.KindOrder:
		t.orders[rec.ID] = true
		return nil
	case journal.KindRollback, journal.KindOrderRollback, journal.KindReturn:
		red := new(journal.Record)
		if ok, err := domain.Event(g, rec.Ref, red); !ok {
			return err
		}
		if t.orders[red.OrderID()] = true; red.Kind != journal.KindRedeem || rec.Kind != journal.KindRollback {
			return nil
		}
		t.redemptions[red.ID] = red
	case journal.KindSale:
		t.orders[rec.OrderID()] = true
		return nil
	case journal.KindCustomer:
		t.customer(rec)
		return nil
	case journal.KindForget:
		t.erased[rec.Customer] = true
		return nil
	case journal.KindPublish:
		for _, code := range journal.Published(nil, rec) {
			t.codes[code] = true
		}
		return nil
	case journal.KindImport:
		return t.imported(g, rec)
	case journal.KindCreate, journal.KindEnable, journal.KindUpdate, journal.KindDelete, journal.KindBalance, journal.KindExpire, journal.KindPending:
	default:
		return nil
	}
	if journal.HasField(rec.Details, journal.TagTier) || offerterms.IsPromotion(e.core.Catalog.View().Campaign(rec.Campaign)) {
		return nil // promotion tiers are not codes
	}
	t.codes[place] = true
	if rec.Flags&journal.RecordIsGift != 0 || rec.Kind == journal.KindBalance || rec.Kind == journal.KindExpire {
		t.moved = append(t.moved, ledgerRecord{g: g, rec: rec})
	}
	return nil
}

func (t *touched) customer(rec *journal.Record) {
	customer := rec.Customer
	if rec.Flags&journal.RecordCreated != 0 {
		customer = rec.ID
	}
	t.customers[customer] = true
	for _, id := range journal.MergedInto(nil, rec) {
		t.merged[id] = customer
	}
}

func (t *touched) imported(g *core.ShardGroup, rec *journal.Record) error {
	for i := range uint32(rec.Uses) {
		place, err := g.State.Locate(rec.Ordinal + i)
		if err != nil {
			return err
		}

		t.codes[place] = true
		t.moved = append(t.moved, ledgerRecord{g: g, rec: rec, issued: &place})
	}

	return nil
}
