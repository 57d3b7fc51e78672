package engine

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/campaigns/plans"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/sys/machine"
	"github.com/scrip-engine/scrip/shard/tables"
)

// CapacityQuestion describes a workload for Capacity.
type CapacityQuestion struct {
	Rate      float64 // sustained redemptions per second
	Codes     int64   // single-use codes of campaigns
	Cards     int64   // gift cards, and codes with a limit, dates or a holder of their own
	Customers int64
	Limits    int64   // limit counters per customer, device or day
	Sessions  int64   // concurrent reservations
	Hours     float64 // of redemptions in memory; at least 24, for idempotency
	Days      float64 // of history on disk
	Lines     float64 // line items per order
	LineBytes int     // JSON size of a line item; 0 means one with an ID, quantity and price

	Products           int64   // products and SKUs
	LivePromotions     int64   // running or scheduled
	EndedPromotions    int64   // after Days, including deleted ones
	MatchingPromotions float64 // automatic promotions per checkout, whether or not they win
	PriceListRows      int64   // of the largest upload; LivePromotions includes its rows

	// RetiredCodes have expired, or are used up or deleted, after Days. Codes and Cards count only the others.
	RetiredCodes int64

	// AssignedCodes and RetiredAssignedCodes are those of Codes and RetiredCodes that a publication has assigned.
	AssignedCodes, RetiredAssignedCodes int64
	// Members are those of Customers who have a loyalty card. Cards does not count theirs.
	Members int64

	// CopyRate is the cluster's copy rate, and RestoreRate the speed of reading a backup, in bytes per
	// second. 0 means a cluster's default, and a link of 1 Gbit/s.
	CopyRate, RestoreRate int64
}

// CapacityAnswer lists a workload's resource requirements in bytes, and its recovery times.
type CapacityAnswer struct {
	Codes     int64 `json:"codes_bytes"`
	Customers int64 `json:"customers_bytes"`
	Records   int64 `json:"records_bytes"` // of redemptions in memory
	Limits    int64 `json:"limits_bytes"`  // including reservations
	// Budget is the --memory-budget that keeps Hours of redemptions in memory; Resident the process's peak.
	Budget   int64 `json:"memory_budget_bytes"`
	Resident int64 `json:"resident_bytes"`
	// MinBudget and MinResident suffice if redemptions are archived early instead of after Hours.
	MinBudget   int64 `json:"min_memory_budget_bytes"`
	MinResident int64 `json:"min_resident_bytes"`
	// Shards is the number of data directories needed, since each has a maximum budget.
	Shards int64 `json:"shards"`
	// HistoryDay and HistoryMemoryDay are the disk space and filter memory for one day of history.
	HistoryDay       int64 `json:"history_bytes_per_day"`
	HistoryMemoryDay int64 `json:"history_memory_bytes_per_day"`
	// ViewsDay is the daily growth of the lists and counts on disk.
	ViewsDay int64 `json:"views_bytes_per_day"`
	// DiskUsed is the size of the data directory after Days, with MinBudget.
	DiskUsed int64 `json:"disk_used_bytes"`
	// Disk is the volume size. It adds the larger snapshots of Budget, and the free space that jobs need.
	Disk int64 `json:"disk_bytes"`
	// Catalog is the memory of products, promotions and their indexes. It is outside the budget.
	Catalog int64 `json:"catalog_bytes,omitempty"`
	// PriceList is the memory that an upload takes for a few seconds. It is outside the budget.
	PriceList int64 `json:"price_list_bytes,omitempty"`
	// Retired is the memory of the retired codes' filters and index. It is outside the budget.
	Retired int64 `json:"retired_codes_bytes,omitempty"`

	// RestartSeconds is the time until a restarted node sells. All times are after Days, with MinBudget.
	RestartSeconds int64 `json:"restart_seconds"`
	// JoinSellsSeconds and JoinVotesSeconds are the times until an empty node sells, and until it votes.
	JoinSellsSeconds int64 `json:"join_sells_seconds"`
	JoinVotesSeconds int64 `json:"join_votes_seconds"`
	// RestoreSeconds covers a restore of all data, and the first start.
	RestoreSeconds int64 `json:"restore_seconds"`
	// RestoreOnDemandSeconds covers a restore that leaves the archive's records in the backup.
	RestoreOnDemandSeconds int64 `json:"restore_on_demand_seconds"`
	// CopyRate and RestoreRate are the rates that these times assume, within what a node can do.
	CopyRate    int64 `json:"copy_bytes_per_second"`
	RestoreRate int64 `json:"restore_bytes_per_second"`
}

const (
	// busyHeapBytes is the live heap of an empty server, plus the views' memtables and caches when full.
	busyHeapBytes = 272 << 20
	// historyFilter is the memory of a filter entry, needed once for the key and once for the order.
	historyFilter = 2
	secondsPerDay = 86400
	// journalBytesMin holds several seconds of checkouts at full load while a segment is written.
	journalBytesMin = 64 << 20
	// lineBytes is the size of a line item with an ID, quantity and price.
	lineBytes = 80
	// discountBytes is the discount that an order without lines stores instead.
	discountBytes = 16
	// promotionBytes is what a matching promotion adds to the records of a checkout.
	promotionBytes = 520
	// A retired code takes retiredCodeBytes of memory, and its index has caches of retiredIndexBytes.
	retiredCodeBytes, retiredIndexBytes = 3, 40 << 20
	// Line items above compressThreshold bytes are compressed by a factor of at least compressRatio.
	compressThreshold, compressRatio = 1 << 10, 4
)

// linesBytes estimates the stored size of an order's line items.
func linesBytes(lines float64, bytesEach int) int {
	all := int(lines * float64(cmp.Or(bytesEach, lineBytes)))
	return min(all, max(compressThreshold, all/compressRatio))
}

// Capacity estimates the memory, disk and recovery times of a workload. See docs/operations/capacity.md.
func Capacity(q CapacityQuestion) (a CapacityAnswer) {
	record := tables.AverageRecordBytes + max(linesBytes(q.Lines, q.LineBytes), discountBytes) + int(q.MatchingPromotions*promotionBytes)
	published := q.AssignedCodes + q.Members // each has a holder, and so the size of a card
	l := tables.Load{Codes: q.Codes - q.AssignedCodes, Cards: q.Cards + published, Customers: q.Customers, CodeBytes: tables.AverageCodeBytes,
		ProfileBytes: tables.AverageProfileBytes, RecordBytes: record, Limits: q.Limits, Sessions: q.Sessions,
		Publications: published, RetiredPublications: q.RetiredAssignedCodes}
	l.Records = int64(q.Rate * max(q.Hours, 24) * 3600)
	if all := l.Codes + l.Cards; all > 0 {
		l.KeyedCards = int64(float64(l.Records) * float64(l.Cards) / float64(all))
	}
	need := tables.Estimate(&l)
	a.Codes, a.Customers, a.Records, a.Limits = need.Codes, need.Customers, need.Records, need.Limits
	// Permanent state stays below the alert at 80%, and records fill half of the rest at most.
	permanent := need.Total() - need.Records
	a.Budget = max((permanent+2*need.Records)/63*64, permanent/3*4)
	a.MinBudget = min(a.Budget, max(permanent+journalBytesMin, permanent/3*4))
	a.Shards = 1 + (a.MinBudget-1)/tables.BudgetBytesMax
	a.HistoryDay = int64(q.Rate * secondsPerDay * archivedBytes(&q))
	a.HistoryMemoryDay = int64(q.Rate * secondsPerDay * 2 * historyFilter)

	a.estimateResident(&q)
	a.estimateDisk(&q, need)
	a.estimateRecovery(&q, need)

	return a
}

// estimateResident applies the server's own heap limit to an answer that has its budgets. Of the
// live heap, only the catalog has many pointers, so its garbage can take twice its size.
func (a *CapacityAnswer) estimateResident(q *CapacityQuestion) {
	a.Catalog = catalogBytes(q).heap
	if q.RetiredCodes > 0 {
		a.Retired = q.RetiredCodes*retiredCodeBytes + retiredIndexBytes
	}

	if q.PriceListRows > 0 {
		a.PriceList = plans.PriceListBytes(q.PriceListRows, q.LivePromotions)
	}

	live := busyHeapBytes + a.filterBytes(q) + a.Retired + a.Catalog + a.PriceList
	summaries := a.HistoryMemoryDay // of the last day, if it is archived early

	a.Resident = machine.PeakBytes(a.Budget, live, a.Catalog)
	a.MinResident = machine.PeakBytes(a.MinBudget, live+summaries, a.Catalog)
}

// filterBytes returns the size of the archive's filters that are in memory after Days.
func (a *CapacityAnswer) filterBytes(q *CapacityQuestion) int64 {
	return min(int64(float64(a.HistoryMemoryDay)*q.Days), domain.HistoryFiltersMax)
}
