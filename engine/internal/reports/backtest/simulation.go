package backtest

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// customerBytes is the estimated memory of a customer and their map entry.
	customerBytes = 128
	// ordersPerMeasurement amortizes measuring the shards, which takes under a millisecond.
	ordersPerMeasurement = 8192
)

// simulation replays chronological orders in each scenario.
type simulation struct {
	*run
	// scenarios has the shop with the tested campaign and, if it has competitors, the shop without.
	scenarios []*scenario
	customers map[coupon.ID]*customer
	tally     *tally
	rows      *resultsWriter

	count, latest int64 // orders so far, and the time of the last
	profile       wire.Customer
	seed          []byte   // "<seed>:", with room for an order's source ID
	names         []string // a buffer of competitorsOfOrder
}

type customer struct {
	history [2]history // by scenario
	counted bool       // has used the tested campaign
}

type history struct{ orders, spent, redemptions int64 }

// add counts an order as the views do: once it is paid or has a redemption.
func (h *history) add(o *order, spent, redemptions int64) {
	h.redemptions += redemptions
	if o.Status != wire.OrderCreated || o.Redemptions+redemptions > 0 {
		h.orders++
		h.spent += spent
	}
}

func newSimulation(r *run, results *bufio.Writer) *simulation {
	rows := &resultsWriter{w: results, currency: r.project.Currency, namesCompetitors: r.namesCompetitors}

	return &simulation{run: r, customers: map[coupon.ID]*customer{}, tally: newTally(r), rows: rows,
		seed: fmt.Appendf(make([]byte, 0, 2*orderNumberBytesMax), "%d:", r.job.Request.Seed.Value)}
}

func (s *simulation) open() error {
	for first := range min(len(s.campaigns), 2) {
		shop := &scenario{ledger: newLedger()}
		s.scenarios = append(s.scenarios, shop)
		if err := shop.open(s.run, s.campaigns[first:]); err != nil {
			return err
		}
	}
	return s.rows.writeHeader()
}

func (s *simulation) close() {
	for _, shop := range s.scenarios {
		shop.ledger.Close()
	}
}

// add replays an order, or counts it as history.
func (s *simulation) add(o *order) error {
	if o.At < s.latest {
		return errUnsorted
	}
	if s.count%ordersPerMeasurement == 0 {
		if err := s.measureMemory(); err != nil {
			return err
		}
	}
	s.count, s.latest = s.count+1, o.At
	coverage, inPeriod := &s.tally.report.Coverage, o.At >= int64(s.job.Request.From)
	if o.Status == wire.OrderCanceled {
		if inPeriod {
			coverage.Cancelled++
		}
		return nil
	}
	who, err := s.customerOf(o)
	if err != nil {
		return err
	}
	spent := o.Amount.Value
	if o.Currency != s.project.Currency {
		spent = 0
	}
	switch {
	case !inPeriod:
		coverage.History++
	case o.Currency != s.project.Currency:
		coverage.Foreign++
	default:
		return s.checkout(o, who)
	}
	for i := range who.history {
		who.history[i].add(o, spent, o.Redemptions)
	}
	return nil
}

// customerOf returns the state of an order's customer. Guests share one that is never evaluated.
func (s *simulation) customerOf(o *order) (who *customer, err error) {
	if who = s.customers[o.Customer]; who != nil {
		return who, nil
	}
	isGuest := o.Customer == coupon.ID{}
	var earlier history
	if s.job.Upload.Name == "" && !isGuest {
		earlier, err = s.earlierOrders(o.Customer)
	}
	who = &customer{history: [2]history{earlier, earlier}, counted: isGuest}
	s.customers[o.Customer] = who
	return who, err
}

func (s *simulation) checkout(o *order, who *customer) error {
	s.profile.SourceID, s.profile.Email, s.profile.Phone = o.person.SourceID, o.person.Email, o.person.Phone
	entersCode := s.entersCode(o)
	var discounts [2]int64
	for i, shop := range s.scenarios {
		h := &who.history[i]
		past := discount.Past{Nobody: o.Customer == coupon.ID{}, Orders: h.orders, Spent: h.spent, Redemptions: h.redemptions}
		shop.ledger.now = o.At
		shop.evaluator.SetOrder(&o.Order, o.At, o.Customer, &s.profile, past)
		discount, redemptions, err := shop.checkout(entersCode)
		if err != nil {
			return err
		}
		discounts[i] = discount
		h.add(o, o.Amount.Value, redemptions)
	}
	result, net := &s.scenarios[0].entrants[0].outcome, discounts[0]-discounts[1]
	if result.Applied && !who.counted {
		who.counted = true
		s.tally.report.Customers++
	}
	return cmp.Or(s.tally.add(o, entersCode, result, net), s.rows.write(o, result, net, s.competitorsOfOrder()))
}

// competitorsOfOrder names the other campaigns that discount the last order, with or without the tested one.
func (s *simulation) competitorsOfOrder() []string {
	s.names = s.names[:0]
	tested := s.campaigns[0]

	for _, shop := range s.scenarios {
		for _, c := range shop.applied {
			if c != tested {
				s.names = append(s.names, c.Name)
			}
		}
	}

	slices.Sort(s.names)

	return slices.Compact(s.names)
}

// entersCode decides by a hash, so that the same orders enter a code in every run with that seed.
func (s *simulation) entersCode(o *order) bool {
	uptake := s.job.Request.UptakePercent.Value
	if uptake == fullUptake {
		return true
	}
	sum := sha256.Sum256(append(s.seed, o.SourceID...))
	return binary.BigEndian.Uint64(sum[:])%uint64(fullUptake) < uint64(uptake)
}

func (s *simulation) measureMemory() error {
	bytes := int64(len(s.customers)) * customerBytes
	for _, shop := range s.scenarios {
		bytes += shop.ledger.Memory().Live
	}
	s.replayBytes.Store(bytes)
	return s.checkMemory()
}

func (s *simulation) finish() (*wire.BacktestReport, error) {
	report, err := s.tally.finish()
	if err != nil {
		return nil, err
	}

	if len(s.scenarios) > 1 {
		with, without := s.scenarios[0], s.scenarios[1]
		report.Competitors = append(report.Competitors, compareCosts(with.entrants[1:], without.entrants)...)
		report.Competitors = append(report.Competitors, mostAffected(compareCosts(with.live, without.live))...)
	}

	return report, nil
}

// compareCosts pairs the same campaigns in the two scenarios.
func compareCosts(with, without []*entrant) (costs []wire.BacktestCompetitor) {
	for i, e := range with {
		costs = append(costs, wire.BacktestCompetitor{CampaignID: e.ID, Name: e.Name, CostWith: e.cost, CostWithout: without[i].cost})
	}

	return costs
}
