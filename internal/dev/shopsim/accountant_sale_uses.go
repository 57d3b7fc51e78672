package shopsim

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// checkSaleUses compares the limits of an order's sales with the number of orders that have them. It uses no
// random numbers, so every seed keeps its workload.
func (a *Accountant) checkSaleUses(book *orderBook, x *exchange) {
	if !x.succeeded() {
		return
	}

	for _, campaign := range a.catalog.seasonal {
		isSale := a.catalog.sales[campaign] && !a.catalog.unmarked[campaign]
		if _, wasOnOrder := book.given[campaign]; !isSale || !wasOnOrder {
			continue
		}

		for _, limit := range a.catalog.limits[campaign] {
			// No report shows the counter of a customer.
			if limit.Redemptions > 0 && limit.Scope == wire.ScopePerCampaign {
				a.checkSaleLimit(book, campaign, limit)
			}
		}
	}
}

func (a *Accountant) checkSaleLimit(book *orderBook, campaign string, limit campaignLimit) {
	a.findings.hasCountedSales = true

	least, most := a.ordersCountedBy(campaign, limit)
	used := a.summaryOf(campaign).Limits[0].Used // a sale has one limit

	book.require(saleCountsOnce, least <= used && used <= most, "used limit of %s = %d, want %d to %d", campaign, used, least, most)
}

// ordersCountedBy bounds the orders with a campaign that count in the current period of its limit. One with
// requests in several periods can count in any of them.
func (a *Accountant) ordersCountedBy(campaign string, limit campaignLimit) (least, most int) {
	period := limit.periodOf(a.server.Now())
	isCurrent := func(x *exchange) bool { return limit.Period == "" || limit.periodOf(x.at) == period }

	for _, book := range a.books {
		if !slices.ContainsFunc(book.uses, func(u *use) bool { return u.active && u.code == campaign }) {
			continue
		}

		if isCurrent(book.exchanges[0]) {
			least++
		}

		if isCurrent(book.exchanges[len(book.exchanges)-1]) {
			most++
		}
	}

	return least, most
}
