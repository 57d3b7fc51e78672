package engine

import (
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/internal/machine"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/shard"
)

// CapacityQuestion is what a server is asked to carry.
type CapacityQuestion struct {
	Rate      float64 // redemptions a second, sustained
	Codes     int64   // single-use codes of campaigns
	Cards     int64   // gift cards, and codes with a limit, dates or a holder of their own
	Customers int64
	Limits    int64   // sums of limits beyond the codes' own: customers, devices and days that used something
	Sessions  int64   // reservations at one time
	Hours     float64 // of redemptions in memory; at least 24, the memory of keys
	Days      float64 // of history on disk
	Lines     float64 // that an order has, with ids, a name and some metadata
}

// CapacityAnswer is what it takes, in bytes.
type CapacityAnswer struct {
	Codes     int64 `json:"codes_bytes"`
	Customers int64 `json:"customers_bytes"`
	Records   int64 `json:"records_bytes"` // of redemptions in memory
	Limits    int64 `json:"limits_bytes"`  // and of reservations
	// Budget is the --memory-budget that keeps Hours of redemptions in memory; Resident what the process takes.
	Budget   int64 `json:"memory_budget_bytes"`
	Resident int64 `json:"resident_bytes"`
	// MinBudget and MinResident suffice if redemptions are archived early instead of after Hours.
	MinBudget   int64 `json:"min_memory_budget_bytes"`
	MinResident int64 `json:"min_resident_bytes"`
	// Shards is how many data directories it takes: the budget of one is bounded.
	Shards int64 `json:"shards"`
	// HistoryDay and HistoryMemoryDay are what a day of history takes on disk, and in
	// memory for its filters.
	HistoryDay       int64 `json:"history_bytes_per_day"`
	HistoryMemoryDay int64 `json:"history_memory_bytes_per_day"`
	Disk             int64 `json:"disk_bytes"`
}

const (
	// historyWays is what a record takes on disk beside its bytes: frame, two entries
	// of indexes; historyTrace an entry and its filter for its key, and one for its order.
	historyWays, historyTrace = 8 + 2*12, 12 + historyFilter
	historyFilter             = 2
	// snapshotsOnDisk: two are kept beside the file that the next is written over, and the
	// log goes back to the older one, over twice what gathers until a snapshot is made.
	snapshotsOnDisk = 5
	secondsADay     = 86400
	// journalBytesMin holds several seconds of checkouts at full load while a segment is written.
	journalBytesMin = 64 << 20
	// lineBytes is a line of an order with ids, quantity, price, a name and some metadata.
	lineBytes = 380
	// packedFrom is where lines are packed, to packedPart of their size or less.
	packedFrom, packedPart = 1 << 10, 4
)

// linesBytes is what a record keeps of so many lines, on average.
func linesBytes(lines float64) int {
	all := int(lines * lineBytes)
	return min(all, max(packedFrom, all/packedPart))
}

// Capacity is the one formula of what a server needs; docs/operations/capacity.md explains it.
func Capacity(q CapacityQuestion) (a CapacityAnswer) {
	record := shard.AverageRecordBytes + linesBytes(q.Lines)
	l := shard.Load{Codes: q.Codes, Cards: q.Cards, Customers: q.Customers, CodeBytes: shard.AverageCodeBytes,
		ProfileBytes: shard.AverageProfileBytes, RecordBytes: record, Limits: q.Limits, Sessions: q.Sessions}
	l.Records = int64(q.Rate * max(q.Hours, 24) * 3600)
	if all := q.Codes + q.Cards; all > 0 {
		l.KeyedCards = int64(float64(l.Records) * float64(q.Cards) / float64(all))
	}
	need := shard.Estimate(&l)
	a.Codes, a.Customers, a.Records, a.Limits = need.Codes, need.Customers, need.Records, need.Limits
	// Permanent state stays below the alert at 80%, and records fill half of the rest at most.
	permanent := need.Total() - need.Records
	a.Budget = max((permanent+2*need.Records)/63*64, permanent/3*4)
	a.MinBudget = min(a.Budget, max(permanent+journalBytesMin, permanent/3*4))
	a.Shards = 1 + (a.MinBudget-1)/shard.BudgetBytesMax
	a.HistoryDay = int64(q.Rate * secondsADay * float64(record+historyWays+2*historyTrace))
	a.HistoryMemoryDay = int64(q.Rate * secondsADay * 2 * historyFilter)
	a.Resident = a.Budget + machine.ProcessBytes + min(int64(float64(a.HistoryMemoryDay)*q.Days), offers.HistoryFiltersMax)
	a.MinResident = a.Resident - a.Budget + a.MinBudget + a.HistoryMemoryDay // summaries of the last day
	a.Disk = snapshotsOnDisk*need.Total() + int64(float64(a.HistoryDay)*q.Days) + jobs.RejectsBytesMax
	return a
}
