package domain

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A card's loyalty tier is derived from its ledger instead of stored, so it is the same on every
// node, after a restore, and for past orders.

// LoyaltyTierContent is a stored loyalty tier.
type LoyaltyTierContent struct {
	Name   string          `json:"name"`
	Points wire.TierPoints `json:"points"`
	// EarningRules and Rewards are keyed by ID.
	EarningRules map[string]wire.TierMapping `json:"earning_rules,omitempty"`
	Rewards      map[string]wire.TierMapping `json:"rewards,omitempty"`
	Metadata     wire.Raw                    `json:"metadata,omitempty"`
}

// LoyaltyTier is a decoded tier. A nil tier applies the program's defaults.
type LoyaltyTier struct {
	*catalog.Document
	*LoyaltyTierContent
}

// Has reports whether points is in the tier's range.
func (t *LoyaltyTierContent) Has(points int64) bool {
	return t.Points.From.Value <= points && points <= t.Points.To.Or(money.IntMax)
}

// Earns applies the tier's mapping to a rule's points, rounding down.
func (t *LoyaltyTier) Earns(rule *catalog.Document, points int64) int64 {
	if t == nil || points == 0 {
		return points
	}
	return applyTierMapping(t.EarningRules[rule.ID], points)
}

// Costs applies the tier's mapping to a reward's price. A paid reward costs at least one point.
func (t *LoyaltyTier) Costs(v catalog.View, assignment *catalog.Document, price int64) int64 {
	reward := v.Document(assignment.Parent)
	if t == nil || reward == nil || price == 0 {
		return price
	}
	return max(applyTierMapping(cmp.Or(t.Rewards[assignment.ID], t.Rewards[reward.ID]), price), 1)
}

func applyTierMapping(m wire.TierMapping, points int64) int64 {
	switch m.Type {
	case wire.MappingCustom:
		return m.Points.Value
	case wire.MappingMultiply:
		n, _ := ledger.MulDiv(points, int64(m.Multiplier.Value), 100)
		return n
	}
	return points
}

// LoyaltyTiersOf returns a program's tiers, highest first.
func (svc *Service) LoyaltyTiersOf(v catalog.View, program uint32) (tiers []*LoyaltyTier) {
	return svc.tiersAmong(v, v.DocumentsOfCampaign(program), program)
}

// LoyaltyTiersAt returns the tiers that a card's program had at cause, or has now if cause is nil.
func (svc *Service) LoyaltyTiersAt(v catalog.View, card *tables.CodeView, cause *journal.Record) ([]*LoyaltyTier, error) {
	if cause == nil {
		return svc.LoyaltyTiersOf(v, card.Campaign), nil
	}

	documents, err := v.ProgramDocumentsAt(card.Project, catalog.DocumentLoyaltyTier, cause.CatalogIndex)
	documents = slices.DeleteFunc(documents, func(d *catalog.Document) bool { return d.Created > cause.Stamp })

	return svc.tiersAmong(v, documents, card.Campaign), err
}

func (svc *Service) tiersAmong(v catalog.View, documents []*catalog.Document, program uint32) (tiers []*LoyaltyTier) {
	for _, d := range documents {
		if d.Kind != catalog.DocumentLoyaltyTier || d.Campaign != program {
			continue
		}
		if content, ok := DecodeVersion(v, &svc.LoyaltyTiers, d); ok {
			tiers = append(tiers, &LoyaltyTier{d, content})
		}
	}
	slices.SortStableFunc(tiers, func(a, b *LoyaltyTier) int { return cmp.Compare(b.Points.From.Value, a.Points.From.Value) })
	return tiers
}

// TierOfCard returns a card's current tier, or its tier just before cause. The latter requires
// up-to-date views.
func (svc *Service) TierOfCard(c *core.Call, v catalog.View, card *tables.CodeView, cause *journal.Record) (*LoyaltyTier, error) {
	ladder, err := svc.LadderOf(c, v, card, cause)
	return ladder.After(0), err
}

// CurrentTier is TierOfCard for a price. If the tier depends on the card's ledger, it waits until
// the views have all of it.
func (svc *Service) CurrentTier(ctx context.Context, c *core.Call, v catalog.View, card *tables.CodeView) (*LoyaltyTier, error) {
	program := v.Campaign(card.Campaign)

	if program != nil && svc.tierClockOf(v, program) != nil {
		g := svc.core.ShardOf(card.Slot)
		if err := svc.Views.WaitFor(ctx, g.Index, g.State.LastSeq()); err != nil {
			return nil, ViewError(c, err)
		}
	}

	return svc.TierOfCard(c, v, card, nil)
}

// Ladder is a card's position among its program's tiers. It is nil if there are none.
type Ladder struct {
	tiers []*LoyaltyTier // highest first
	// qualifying grows as the member earns. The next field holds earlier totals whose tiers have not
	// expired.
	qualifying int64
	retained   []int64
}

// After returns the card's tier after earning more points.
func (l *Ladder) After(more int64) *LoyaltyTier {
	if l == nil {
		return nil
	}
	for _, t := range l.tiers {
		if t.Has(l.qualifying+more) || slices.ContainsFunc(l.retained, t.Has) {
			return t
		}
	}
	return nil
}

// PriceAhead returns the fewest points that a member must earn to afford a reward, or nil if its
// price would be unchanged by then.
func (l *Ladder) PriceAhead(v catalog.View, assignment *catalog.Document, price, has int64) *wire.WalletTierPrice {
	if l == nil {
		return nil
	}
	today := l.After(0).Costs(v, assignment, price)
	steps := []int64{0, price - has}
	for _, t := range l.tiers {
		steps = append(steps, t.Points.From.Value-l.qualifying, t.Costs(v, assignment, price)-has)
	}
	slices.Sort(steps)
	for _, more := range steps {
		t := l.After(more)
		switch costs := t.Costs(v, assignment, price); {
		case more < 0 || costs > has+more:
		case t == nil || costs == today:
			return nil
		default:
			return &wire.WalletTierPrice{Tier: t.Name, Points: costs, ToTier: t.Points.From.Value - l.qualifying, Missing: more}
		}
	}
	return nil
}

// LadderOf returns a card's current position, or its position just before cause.
func (svc *Service) LadderOf(c *core.Call, v catalog.View, card *tables.CodeView, cause *journal.Record) (*Ladder, error) {
	program := v.Campaign(card.Campaign)
	if program == nil {
		return nil, nil
	}
	tiers, err := svc.LoyaltyTiersAt(v, card, cause)
	if len(tiers) == 0 || err != nil {
		return nil, err
	}
	if cause != nil {
		if program, err = ProgramAt(v, program.Ordinal, cause.CatalogIndex); program == nil {
			return nil, err
		}
	}
	s := &tierHistory{clock: svc.tierClockOf(v, program), cause: cause, at: max(svc.core.Clock.UnixMilli(), v.Time()), balance: card.Balance}
	if cause != nil {
		s.at = cause.Stamp
	}
	if s.clock != nil || cause != nil {
		if err := svc.loadTierHistory(c, card, s); err != nil {
			return nil, err
		}
	}
	counts, retained := s.points()
	return &Ladder{tiers, counts, retained}, nil
}

// tierHistory holds the ledger totals that determine a card's tier at a given time.
type tierHistory struct {
	clock    *tierClock
	cause    *journal.Record
	at       int64
	balance  int64
	retained []int64         // earlier balances whose tiers have not expired
	sums     map[int64]int64 // points earned per period whose tier has not expired
}

// points returns the current and the retained qualifying totals.
func (s *tierHistory) points() (counts int64, retained []int64) {
	if s.clock == nil || s.clock.months == 0 {
		return s.balance, s.retained
	}
	retained = []int64{0}
	for _, sum := range s.sums {
		retained = append(retained, sum)
	}
	return s.sums[s.clock.periodOf(s.at)], retained
}

// loadTierHistory scans the ledger backward as far as it affects the tier.
func (svc *Service) loadTierHistory(c *core.Call, card *tables.CodeView, s *tierHistory) error {
	page, err := svc.Views.List(views.ListQuery{Kind: views.Transactions, Project: card.Project, Descending: true, Limit: LedgerScanMax,
		Code: &views.Place{Slot: card.Slot, Ordinal: card.Ordinal}})
	if err != nil {
		return ViewError(c, err)
	}
	s.sums = map[int64]int64{}
	for i, ref := range page.Refs {
		var rec journal.Record
		if ok, err := Record(svc.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
			return HistoryError(c, err)
		}
		if rec.Kind == journal.KindImport || rec.Kind == journal.KindCreate { // the initial balance counts from the start
			break
		}
		if i == 0 && s.cause != nil { // the card may be ahead of the views
			s.balance = rec.Balance
		}
		switch later, err := svc.isLater(&rec, s.cause); {
		case err != nil:
			return HistoryError(c, err)
		case later:
			s.balance -= CreditsOf(&rec)
		case !s.add(&rec):
			return nil
		}
	}
	s.balance = max(s.balance, 0)
	return nil
}

// isLater reports whether entry belongs to cause or follows it. Points of an earlier order do not,
// even if they were written later.
func (svc *Service) isLater(entry, cause *journal.Record) (bool, error) {
	if cause == nil {
		return false, nil
	}
	if earned, ok := entry.Earned(); ok && ledger.MomentOf(cause).IsBefore(entry) {
		var by journal.Record
		if ok, err := Event(svc.core.ShardOf(earned.Cause.Slot), earned.Cause, &by); !ok {
			return true, err
		}
		return !ledger.MomentOf(&by).IsBefore(cause), nil
	}
	return entry.ID == cause.ID || entry.Ref == cause.ID || ledger.MomentOf(cause).IsBefore(entry), nil
}

// add accumulates an entry and reports whether older ones may matter.
func (s *tierHistory) add(rec *journal.Record) bool {
	_, debt := rec.Debt()
	switch entry, earned := rec.Earned(); {
	case s.clock == nil:
		return rec.Stamp >= s.at
	case s.clock.until(rec.Stamp) <= s.at:
		return false
	case IsRepayment(rec): // the balance before it was never available
	case s.clock.months == 0:
		s.retained = append(s.retained, max(rec.Balance-debt, 0), rec.Balance-CreditsOf(rec))
	case earned && entry.Rule == 0: // a charge for a reward is spending
	case rec.Kind == journal.KindPending, rec.Kind == journal.KindBalance && !rec.IsTransfer() && (earned || rec.Gift > 0):
		s.sums[s.clock.periodOf(min(rec.Stamp, s.at))] += NetCredit(rec)
	}
	return true
}
